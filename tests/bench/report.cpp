#include "tests/bench/report.h"

#include <fmt/format.h>

#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <iomanip>
#include <sstream>
#include <stdexcept>

#ifndef __EMSCRIPTEN__
#include <sys/wait.h>
#include <unistd.h>
#endif

namespace netsplit::bench {
namespace {

using Bound = Report::Bound;

std::string target_text(const Report::Line& line) {
  switch (line.bound) {
    case Bound::none: return {};
    case Bound::at_least: return "at least " + figure_text(line.target);
    case Bound::at_most: return "at most " + figure_text(line.target);
    case Bound::exactly: return "exactly " + figure_text(line.target);
    case Bound::aim: return "aim for later: " + figure_text(line.target);
  }
  return {};
}

const char* json_key(Bound bound) {
  return bound == Bound::exactly ? "exactly" : bound == Bound::at_most ? "at_most" : "at_least";
}

#ifndef __EMSCRIPTEN__
[[noreturn]] void run_as_child(const std::function<void(Report&)>& work, bool quiet, std::FILE* results) {
  Report report;
  report.quiet = quiet;
  work(report);
  std::ostringstream text;
  text << std::setprecision(17);
  for (const Report::Line& line : report.lines())
    text << std::quoted(line.group) << std::quoted(line.name) << std::quoted(line.unit) << std::quoted(line.peer)
         << static_cast<int>(line.bound) << ' ' << line.target << ' ' << line.value << '\n';
  std::_Exit(std::fputs(text.str().c_str(), results) >= 0 && std::fflush(results) == 0 ? 0 : 1);
}

std::vector<Report::Line> read_lines_of_child(std::FILE* results) {
  std::stringstream text;
  if (std::fseek(results, 0, SEEK_SET) != 0) return {};
  for (int c = std::fgetc(results); c != EOF; c = std::fgetc(results)) text.put(static_cast<char>(c));
  std::vector<Report::Line> lines;
  Report::Line line;
  int bound = 0;
  std::string value;  // A stream reads no "inf" or "nan" into a double.
  while (text >> std::quoted(line.group) >> std::quoted(line.name) >> std::quoted(line.unit) >>
         std::quoted(line.peer) >> bound >> line.target >> value) {
    line.bound = static_cast<Bound>(bound);
    line.value = std::strtod(value.c_str(), nullptr);
    lines.push_back(line);
  }
  return lines;
}
#endif

}  // namespace

std::string figure_text(double value, const std::string& unit) {
  const bool whole = std::isfinite(value) && value >= 999.5;
  std::string text = whole ? fmt::format("{:.0f}", value) : fmt::format("{:.3g}", value);
  for (std::size_t at = text.size(); whole && at > 3; at -= 3) text.insert(at - 3, 1, ',');
  return unit.empty() ? text : text + ' ' + unit;
}

bool Report::Line::met() const {
  switch (bound) {
    case Bound::none:
    case Bound::aim: return true;
    case Bound::at_least: return value >= target;
    case Bound::at_most: return value <= target;
    case Bound::exactly: return value == target;
  }
  return false;
}

void Report::add(Line line) {
  if (!quiet) {
    const char* verdict = !line.has_target() ? "" : line.met() ? "ok " : "MISSED ";
    fmt::print("{:<10} {:<58} {:>12.4g} {:<14} {}{}\n", line.group, line.name, line.value, line.unit, verdict,
               target_text(line));
    std::fflush(stdout);
  }
  lines_.push_back(std::move(line));
}

void Report::compare(const std::string& group, const std::string& name, double measured, double expected,
                     double tolerance, const std::string& unit) {
  add(group, name + ": expected", expected, unit);
  add(group, name + ": measured", measured, unit);
  at_most(group, name + ": off by", std::abs(measured - expected), unit, tolerance,
          "published: " + figure_text(expected, unit));
}

void Report::in_new_process(const std::function<void(Report&)>& work) {
#ifdef __EMSCRIPTEN__
  work(*this);
#else
  std::FILE* results = std::tmpfile();
  if (!results) throw std::runtime_error("cannot make a temporary file");
  const pid_t child = fork();
  if (child == 0) run_as_child(work, quiet, results);
  int status = 0;
  const bool finished = child > 0 && waitpid(child, &status, 0) == child && status == 0;
  for (Line& line : read_lines_of_child(results)) lines_.push_back(std::move(line));
  std::fclose(results);
  if (!finished) throw std::runtime_error("the process of a measurement failed");
#endif
}

std::string Report::json() const {
  std::string text = "[\n";
  for (const Line& line : lines_) {
    text += fmt::format(R"(  {{"group": "{}", "name": "{}", "value": {:.10g}, "unit": "{}")", line.group, line.name,
                        line.value, line.unit);
    if (line.has_target())
      text += fmt::format(R"(, "{}": {:.10g}, "met": {})", json_key(line.bound), line.target, line.met());
    if (line.bound == Bound::aim) text += fmt::format(R"(, "aim": {:.10g})", line.target);
    text += &line == &lines_.back() ? "}\n" : "},\n";
  }
  return text + "]\n";
}

std::string Report::table() const {
  std::string text =
      "| group | figure | measured | peer or limit | target | met |\n| --- | --- | --- | --- | --- | --- |\n";
  for (const Line& line : lines_) {
    const bool shown = line.bound == Bound::exactly ? !line.met() : line.bound != Bound::none || !line.peer.empty();
    if (!shown) continue;
    const char* met = !line.has_target() ? "" : line.met() ? "yes" : "**no**";
    text += fmt::format("| `{}` | {} | {} | {} | {} | {} |\n", line.group, line.name,
                        figure_text(line.value, line.unit), line.peer, target_text(line), met);
  }
  return text;
}

}  // namespace netsplit::bench

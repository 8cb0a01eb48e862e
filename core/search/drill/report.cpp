#include "core/search/drill/report.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/text/json_text.h"

namespace netsplit::drill {
namespace {

void put_texts(JsonText& json, std::string_view name, const std::vector<std::string>& texts) {
  json.break_line().array(name);
  for (const std::string& text : texts) json.put({}, text);
  json.end();
}

void put_row(JsonText& json, const Row& row) {
  constexpr std::string_view kProofs[] = {"untested", "failed", "improved", "fixed"};
  json.break_line()
      .object()
      .put("id", row.id)
      .put("rule", row.rule)
      .put("text", row.sentence())
      .put("fault", row.fault);
  json.put("victim", row.victim).put("severity", row.severity).put("length_ns", row.length.count());
  json.put("ongoing", row.ongoing).put("harm", row.harm).put("cause", row.cause).put("seeds", row.seeds);
  if (!row.file.empty()) json.put("file", row.file).put("line", row.line);
  json.put("accepted", row.accepted);
  if (!row.page.empty()) json.put("page", row.page);
  json.object("fix").put("change", row.fix).put("costs", row.costs).put("text", row.fix_sentence());
  json.put("result", kProofs[static_cast<std::size_t>(row.proof)]).end();
  put_texts(json, "other_faults", row.other_faults);
  json.put("link", row.link).end();
}

}  // namespace

std::string Row::sentence() const { return fmt::format("{}: {}{}{}", fault, harm, cause.empty() ? "" : "; ", cause); }

std::string Row::fix_sentence() const {
  if (accepted) return "accepted" + (accepted_because.empty() ? "" : ": " + accepted_because);
  switch (proof) {
    case Proof::fixed: return fix + " (tested: the finding is gone)";
    case Proof::improved: return fmt::format("{} (tested: it helps, but {})", fix, after_fix);
    case Proof::failed:
      return fmt::format("none that works (tested, and left out of the diff: {}; with that, {})", fix, after_fix);
    default: return fix.empty() ? "none was found" : fix + " (not tested)";
  }
}

std::string Row::place() const { return advice::place_text({file, line}); }

std::size_t Report::findings() const {
  return static_cast<std::size_t>(
      std::count_if(rows.begin(), rows.end(), [](const Row& row) { return !row.accepted; }));
}

search::Assessment Report::assessment() const {
  return search::assess({.stopped = !complete,
                         .has_unsupported_input = !unknown.empty(),
                         .has_drill_finding = findings() > 0,
                         .input = &input});
}

std::vector<std::string> Report::assumed() const {
  std::vector<std::string> lines;
  for (const Assumption& assumption : input.assumptions) lines.push_back(assumption.line());
  lines.insert(lines.end(), notes.begin(), notes.end());
  return lines;
}

std::string Report::summary() const {
  const auto counted = [](std::size_t count, std::string_view noun) {
    return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
  };
  std::size_t faults = 0;
  for (const Tried& sort : tried) faults += sort.faults.size();
  const std::string scope =
      fmt::format("{}, each with {}", counted(faults, "fault"), counted(static_cast<std::size_t>(seeds), "seed"));
  const std::size_t accepted = rows.size() - findings();
  const std::string besides = accepted == 0 ? "" : fmt::format(" ({} accepted)", accepted);
  if (!complete) return fmt::format("Not finished: {} so far{}", counted(findings(), "finding"), besides);
  if (verdict() == search::Status::unknown)
    return fmt::format("Unknown: no finding{} in {}, but not everything could be checked", besides, scope);
  if (findings() > 0) return fmt::format("{}{} in {}", counted(findings(), "finding"), besides, scope);
  return fmt::format("No finding{} in {}{}", besides, scope, caveat.empty() ? "" : ", but only if " + caveat);
}

std::string report_json(const Report& report, ShownDiff shown) {
  constexpr std::string_view kVerdicts[] = {"clean", "unknown", "findings"};
  JsonText json;
  json.object().put("version", 1).put("verdict", kVerdicts[static_cast<std::size_t>(report.verdict())]);
  json.put("summary", report.summary()).put("complete", report.complete).put("seeds", report.seeds);
  json.put("runs", report.runs).array("findings");
  for (const Row& row : report.rows) put_row(json, row);
  json.end().array("tried");
  for (const Report::Tried& sort : report.tried) {
    put_texts(json.object().put("kind", sort.kind), "faults", sort.faults);
    json.end();
  }
  json.end();
  put_texts(json, "assumed", report.assumed());
  put_texts(json, "advice", advice::summary_lines(report.input.findings));
  json.break_line().put("assessment", report.assessment().json());
  put_texts(json, "unknown", report.unknown);
  put_texts(json, "warnings", report.warnings);
  json.break_line().put("diff", shown == ShownDiff::full ? report.diff : report.redacted_diff);
  return std::move(json.end()).take() + '\n';
}

}  // namespace netsplit::drill

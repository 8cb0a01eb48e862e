#include "core/cli/drill/drill_formats.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "core/search/why/service_plot.h"
#include "core/text/json_text.h"
#include "core/text/plain_text.h"

namespace netsplit::cli {
namespace {

using drill::Row;

std::string line_of(std::string_view text) { return one_line(text, std::string_view::npos); }
std::string xml_of(std::string_view text) { return search::html_text(line_of(text)); }

std::string markdown_of(std::string_view text) {
  std::string escaped;
  for (const char c : line_of(text)) {
    if (std::string_view("\\`*_[]<>|&~@#$!").find(c) != std::string_view::npos) escaped += '\\';
    escaped += c;
  }
  return escaped;
}

std::string first_few(const std::vector<std::string>& names, std::size_t most) {
  const std::size_t shown = std::min(names.size(), most);
  return fmt::format("{}{}", fmt::join(std::span(names).first(shown), ", "),
                     shown == names.size() ? "" : fmt::format(" and {} more", names.size() - shown));
}

std::string seeds_of(const Row& row, const drill::Report& report) {
  return fmt::format("in {} of {} seeds{}", row.seeds, report.seeds,
                     row.other_faults.empty() ? "" : "; also when " + first_few(row.other_faults, 3));
}

std::vector<std::string> tried_lines(const drill::Report& report) {
  std::vector<std::string> lines;
  for (const drill::Report::Tried& sort : report.tried)
    lines.push_back(fmt::format("{} ({}): {}", sort.kind, sort.faults.size(), first_few(sort.faults, 3)));
  return lines;
}

struct Section {
  std::string_view heading;
  std::vector<std::string> lines;
};
std::vector<Section> sections_of(const drill::Report& report) {
  std::vector<Section> sections{{"Could change the answer", report.unknown},
                                {"Warnings", report.warnings},
                                {"Advice on your files", advice::summary_lines(report.input.findings)},
                                {"Tried", tried_lines(report)},
                                {"Assumed", report.assumed()}};
  std::erase_if(sections, [](const Section& section) { return section.lines.empty(); });
  return sections;
}

/// The lines below a finding's sentence, without its link.
std::vector<std::pair<std::string_view, std::string>> details_of(const Row& row, const drill::Report& report) {
  std::vector<std::pair<std::string_view, std::string>> details{
      {"where", row.place()},      {"seen", seeds_of(row, report)},          {"alert", row.page},
      {"fix", row.fix_sentence()}, {"costs", row.accepted ? "" : row.costs}, {"id", row.id}};
  std::erase_if(details, [](const auto& detail) { return detail.second.empty(); });
  return details;
}

std::string junit_place(const FileLocation& place) {
  return place.file.empty() ? "" : fmt::format(R"( file="{}" line="{}")", xml_of(place.file), place.line);
}

std::string sarif_uri(std::string_view path) {
  std::string uri = path.starts_with('/') ? "file://" : "";
  for (const char c : path) {
    const bool is_plain = (c >= '-' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || c == '_';
    uri += is_plain ? std::string(1, c) : fmt::format("%{:02X}", static_cast<unsigned char>(c));
  }
  return uri;
}

void put_sarif_place(JsonText& json, std::string_view file, std::size_t line) {
  json.array("locations")
      .object()
      .object("physicalLocation")
      .object("artifactLocation")
      .put("uri", sarif_uri(file))
      .end();
  json.object("region").put("startLine", std::max<std::size_t>(line, 1)).end().end().end().end();
}

}  // namespace

std::string drill_text(const drill::Report& report, std::string_view page) {
  std::string text = report.summary() + '\n';
  std::vector<std::string_view> links;
  for (std::size_t i = 0; i < report.rows.size(); ++i) {
    const Row& row = report.rows[i];
    text += fmt::format("\n{:>2}. {}\n", i + 1, line_of(row.sentence()));
    for (const auto& [label, detail] : details_of(row, report))
      text += fmt::format("    {:<7} {}\n", label, line_of(detail));
    if (row.link.empty()) continue;
    const auto known = static_cast<std::size_t>(std::find(links.begin(), links.end(), row.link) - links.begin());
    if (known == links.size()) links.push_back(row.link);
    text += fmt::format("    replay  link {}\n", known + 1);
  }
  for (const Section& section : sections_of(report)) {
    text += fmt::format("\n{}\n", section.heading);
    for (const std::string& line : section.lines) text += fmt::format("  {}\n", line_of(line));
  }
  if (!links.empty()) text += "\nLinks, for the page or for netsplit why\n";
  for (std::size_t i = 0; i < links.size(); ++i) text += fmt::format("  {}: {}{}\n", i + 1, line_of(page), links[i]);
  return text;
}

std::string drill_markdown(const drill::Report& report, std::string_view page) {
  std::string text = fmt::format("## Drill: {}\n", report.summary());
  const bool has_pages =
      std::any_of(report.rows.begin(), report.rows.end(), [](const Row& row) { return !row.page.empty(); });
  if (!report.rows.empty())
    text +=
        fmt::format("\n| fault | who is hurt, and how | cause | where | fix |{}\n| --- | --- | --- | --- | --- |{}\n",
                    has_pages ? " alert |" : "", has_pages ? " --- |" : "");
  for (const Row& row : report.rows) {
    // Without the page's address, a link would lead nowhere.
    const std::string fault = page.empty() || row.link.empty()
                                  ? markdown_of(row.fault)
                                  : fmt::format("[{}](<{}{}>)", markdown_of(row.fault), line_of(page), row.link);
    text += fmt::format("| {} | {} | {} | {} | {} |{}\n", fault, markdown_of(row.harm), markdown_of(row.cause),
                        markdown_of(row.place()), markdown_of(row.fix_sentence()),
                        has_pages ? fmt::format(" {} |", markdown_of(row.page)) : "");
  }
  for (const Section& section : sections_of(report)) {
    text += fmt::format("\n### {}\n\n", section.heading);
    for (const std::string& line : section.lines) text += fmt::format("- {}\n", markdown_of(line));
  }
  return text;
}

std::string drill_junit(const drill::Report& report, std::string_view page) {
  std::string cases;
  std::size_t count = 0;
  const auto add = [&](std::string_view group, std::string_view name, const std::string& attributes,
                       const std::string& body) {
    ++count;
    cases += fmt::format("    <testcase classname=\"{}\" name=\"{}\"{}>{}</testcase>\n", xml_of(group), xml_of(name),
                         attributes, body);
  };
  for (const Row& row : report.rows) {
    std::string details;
    for (const auto& [label, detail] : details_of(row, report))
      details += fmt::format("{}: {}\n", label, xml_of(detail));
    if (!row.link.empty()) details += fmt::format("replay: {}{}\n", xml_of(page), row.link);
    add("findings", row.id, junit_place({row.file, row.line}),
        fmt::format(R"(<{0} message="{1}">{2}</{0}>)", row.accepted ? "skipped" : "failure", xml_of(row.sentence()),
                    details));
  }
  for (const advice::Finding& finding : report.input.findings)
    add("advice", finding.id(), junit_place(finding.place),
        fmt::format("<system-out>{}</system-out>", xml_of(finding.sentence())));
  std::vector<std::string> unknown = report.unknown;
  if (!report.complete) unknown.emplace_back("the drill was stopped");
  for (const std::string& line : unknown)
    add("unknown", line, "", fmt::format(R"(<error message="{}"/>)", xml_of(line)));
  for (const drill::Report::Tried& sort : report.tried)
    for (const std::string& fault : sort.faults) {
      const auto has_it = [&](const Row& row) {
        return row.fault == fault || std::count(row.other_faults.begin(), row.other_faults.end(), fault) > 0;
      };
      if (report.complete && std::none_of(report.rows.begin(), report.rows.end(), has_it))
        add(sort.kind, fault, "", "");
    }
  std::string assumed;
  for (const std::string& line : report.assumed()) assumed += fmt::format("assumed: {}\n", xml_of(line));
  return fmt::format(
      "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n"
      "  <testsuite name=\"netsplit drill\" tests=\"{}\" failures=\"{}\" errors=\"{}\" skipped=\"{}\">\n"
      "{}    <system-out>{}</system-out>\n  </testsuite>\n</testsuites>\n",
      count, report.findings(), unknown.size(), report.rows.size() - report.findings(), cases, assumed);
}

std::string drill_sarif(const drill::Report& report, std::string_view page, std::string_view first_file) {
  constexpr std::string_view kUnknownRule = "unknown";
  std::vector<std::string_view> rules;
  const auto list_rule = [&](std::string_view rule) {
    if (std::count(rules.begin(), rules.end(), rule) == 0) rules.push_back(rule);
  };
  for (const Row& row : report.rows) list_rule(row.rule);
  for (const advice::Finding& finding : report.input.findings) list_rule(finding.rule);
  if (!report.unknown.empty()) list_rule(kUnknownRule);
  JsonText json;
  json.object().put("$schema", "https://json.schemastore.org/sarif-2.1.0.json").put("version", "2.1.0");
  json.array("runs").object().object("tool").object("driver").put("name", "netsplit drill").array("rules");
  for (const std::string_view rule : rules) json.object().put("id", rule).end();
  json.end().end().end().array("invocations").object().put("executionSuccessful", report.complete).end().end();
  json.array("results");
  // Brackets would make a link of the user's text.
  const auto put_message = [&](std::string text) {
    std::replace(text.begin(), text.end(), '[', '(');
    std::replace(text.begin(), text.end(), ']', ')');
    json.object("message").put("text", text).end();
  };
  for (const Row& row : report.rows) {
    json.break_line().object().put("ruleId", row.rule).put("level", advice::level_name(row.level));
    put_message(fmt::format("{}. Fix: {}.{}", row.sentence(), row.fix_sentence(),
                            row.page.empty() ? "" : " Alert: " + row.page + '.'));
    put_sarif_place(json, row.file.empty() ? first_file : std::string_view(row.file), row.line);
    json.object("partialFingerprints").put("finding/v1", row.id).end();
    if (row.accepted)
      json.array("suppressions")
          .object()
          .put("kind", "external")
          .put("justification", row.accepted_because)
          .end()
          .end();
    json.object("properties").put("replay", row.link.empty() ? "" : std::string(page) + row.link).end().end();
  }
  for (const advice::Finding& finding : report.input.findings) {
    json.break_line().object().put("ruleId", finding.rule).put("level", "note");
    put_message(fmt::format("{}: {}. Fix: {}.", finding.subject, finding.problem.text(), finding.change.text()));
    put_sarif_place(json, finding.place.file, finding.place.line);
    json.object("partialFingerprints").put("finding/v1", finding.id()).end().end();
  }
  for (const std::string& line : report.unknown) {
    json.break_line().object().put("ruleId", kUnknownRule).put("level", "warning");
    put_message("Could change the answer: " + line);
    put_sarif_place(json, first_file, 1);
    json.end();
  }
  return std::move(json.end().end().end().end()).take() + '\n';
}

}  // namespace netsplit::cli

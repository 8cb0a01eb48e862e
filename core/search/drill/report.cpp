#include "core/search/drill/report.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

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
  json.put("accepted", row.accepted)
      .put("level", level_word(row.level))
      .put("fails", row.fails)
      .put("in_baseline", row.in_baseline)
      .put("title", row.title);
  put_texts(json, "entries", row.entries);
  if (!row.page.empty()) json.put("page", row.page);
  json.object("fix").put("change", row.fix).put("costs", row.costs).put("text", row.fix_sentence());
  json.put("tested", row.tested).put("needs_kind_of", row.statement);
  json.put("result", kProofs[static_cast<std::size_t>(row.proof)]).end();
  put_texts(json, "other_faults", row.other_faults);
  json.put("link", row.link).end();
}

/// By Threshold::Effect: its released name, and its sentence.
constexpr std::pair<const char*, const char*> kEffects[] = {
    {"rollout-outage", "every rollout of {} is an outage if the program needs more than {} s to start"},
    {"killed-at-start", "a probe can kill {} before it listens if the program needs more than {} s to start"},
    {"upgrade-outage", "an upgrade of the nodes can take {} down if the program needs more than {} s to start"},
    {"killed-at-stop", "{} is killed if the program needs more than {} s to shut down"},
    {"out-of-memory", "{} is killed if the program needs more than {} MiB"}};

std::string threshold_text(const Threshold& threshold) {
  return fmt::format(fmt::runtime(kEffects[static_cast<std::size_t>(threshold.effect)].second), threshold.subject,
                     threshold.above);
}

void put_thresholds(JsonText& json, std::span<const Threshold> thresholds) {
  json.array("thresholds");
  for (const Threshold& each : thresholds) {
    json.break_line()
        .object()
        .put("subject", each.subject)
        .put("effect", kEffects[static_cast<std::size_t>(each.effect)].first);
    json.put("above", each.above).put("unit", each.quantity == Threshold::Quantity::memory ? "MiB" : "s");
    json.put("file", each.place.file).put("line", each.place.line).put("text", threshold_text(each)).end();
  }
  json.end();
}

void put_application(JsonText& json, const Application& application) {
  const auto put_workloads = [&](std::string_view name, const std::vector<std::size_t>& indexes) {
    json.array(name);
    for (const std::size_t i : indexes) json.put({}, application.workloads[i].name);
    json.end().end();
  };
  json.break_line().object("application").array("workloads");
  for (const Application::WorkloadProfile& each : application.workloads) {
    json.break_line()
        .object()
        .put("name", each.name)
        .put("kind", each.kind_name())
        .put("evidence", each.evidence)
        .put("basis", basis_name(each.basis))
        .put("replicas", each.replicas)
        .put("calls_basis", basis_name(each.calls_basis));
    put_workloads("calls", each.calls);
  }
  json.end().array("services");
  for (const Application::Service& each : application.services) {
    json.break_line()
        .object()
        .put("name", each.name)
        .put("purpose", each.purpose_name())
        .put("evidence", each.evidence)
        .put("basis", basis_name(each.basis));
    put_workloads("workloads", each.workloads);
  }
  json.end().array("volumes");
  for (const Application::Volume& each : application.volumes) {
    json.break_line()
        .object()
        .put("name", each.name)
        .put("one_node", each.is_exclusive)
        .put("basis", basis_name(each.basis));
    put_workloads("workloads", each.workloads);
  }
  json.end().end();
}

void put_inventory(JsonText& json, const FileInventory& inventory) {
  json.break_line().array("objects");
  for (const FileInventory::Object& each : inventory.objects) {
    json.break_line().object().put("name", each.name).put("file", each.place.file);
    if (each.is_entry) put_texts(json, "exposes", each.exposes);
    json.end();
  }
  std::set<std::string> missing;
  for (const FileInventory::Missing& each : inventory.missing)
    if (!each.is_guess) missing.insert(each.name);
  put_texts(json.end(), "missing", {missing.begin(), missing.end()});
}

}  // namespace

std::string Row::sentence() const {
  const std::string when = fault == kWithoutFault ? "even " + fault + ',' : fault + ':';
  return fmt::format("{} {}{}{}", when, harm, cause.empty() ? "" : "; ", cause);
}

std::string Row::fix_sentence() const {
  if (accepted) return "accepted" + (accepted_because.empty() ? "" : ": " + accepted_because);
  switch (proof) {
    case Proof::fixed: return fmt::format("{} (tested: the finding is gone {})", fix, tested);
    case Proof::improved: return fmt::format("{} (tested: it helps {}, but {})", fix, tested, after_fix);
    case Proof::failed:
      return fmt::format("none that works (tested, and left out of the diff: {}; with that, {})", fix, after_fix);
    default: return fix.empty() ? "none was found" : fix + " (advice, not tested)";
  }
}

std::string Row::place() const { return advice::place_text({file, line}); }

std::size_t Report::findings() const {
  return static_cast<std::size_t>(std::count_if(rows.begin(), rows.end(), [](const Row& row) { return row.fails; }));
}

std::vector<std::vector<std::size_t>> Report::causes() const {
  std::vector<std::vector<std::size_t>> all;
  std::map<std::tuple<std::string, ReportLevel, bool, bool>, std::size_t> places;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const Row& row = rows[i];
    const auto [place, is_new] = places.emplace(
        std::tuple(row.title.empty() ? row.id : row.rule, row.level, row.accepted, row.in_baseline), all.size());
    (is_new ? all.emplace_back() : all[place->second]).push_back(i);
  }
  return all;
}

search::Assessment Report::assessment() const {
  return search::assess({.stopped = !complete,
                         .has_unsupported_input = !unknown.empty(),
                         .has_drill_finding = findings() > 0,
                         .input = &input});
}

std::vector<std::string> Report::assumed(ReportLevel least) const {
  std::vector<std::string> lines;
  for (const Assumption& assumption : input.assumptions)
    if (assumption.level() <= least) lines.push_back(assumption.line());
  if (least == ReportLevel::info) lines.insert(lines.end(), notes.begin(), notes.end());
  lines.insert(lines.begin(), left_out.begin(), left_out.end());
  return lines;
}

std::vector<std::string> Report::excused() const {
  const auto accepted = std::count_if(rows.begin(), rows.end(), [](const Row& row) { return row.accepted; });
  return excuses.lines(static_cast<std::size_t>(accepted) + accepted_gaps);
}

std::vector<std::string> Report::threshold_lines(bool all) const {
  std::vector<Threshold> sorted = thresholds;
  std::stable_sort(sorted.begin(), sorted.end(), [](const Threshold& a, const Threshold& b) {
    return std::pair(a.effect, a.above) < std::pair(b.effect, b.above);
  });
  std::vector<std::string> lines;
  for (std::size_t i = 0; i < sorted.size(); ++i)
    if (all ||
        (sorted[i].quantity == Threshold::Quantity::start_time && (i == 0 || sorted[i - 1].effect != sorted[i].effect)))
      lines.push_back(fmt::format("{}: {}", advice::place_text(sorted[i].place), threshold_text(sorted[i])));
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
  constexpr std::string_view kKnown = "known from the baseline";
  std::map<std::string_view, std::size_t> passing;
  for (const Row& row : rows)
    if (!row.fails) ++passing[row.accepted ? "accepted" : row.in_baseline ? kKnown : level_word(row.level)];
  if (!excuses.tolerated.empty()) passing["tolerated"] = excuses.tolerated.size();
  std::vector<std::string> counts;
  for (const auto& [word, count] : passing)
    counts.push_back(word == "note" || word == "warning" ? counted(count, word) : fmt::format("{} {}", count, word));
  if (gaps.size() > unknown.size()) counts.push_back(counted(gaps.size() - unknown.size(), "accepted unknown"));
  const std::string besides =
      counts.empty() ? "" : fmt::format(" ({}{})", findings() > 0 ? "and " : "", fmt::join(counts, ", "));
  if (out_of_time)
    return fmt::format("Partial answer: {}{}. The time ran out {}", counted(findings(), "finding"), besides,
                       runs_left > 0 ? fmt::format("with {} left, so more may be wrong", counted(runs_left, "run"))
                                     : "before all fixes were tested");
  if (!complete) return fmt::format("Not finished: {} so far{}", counted(findings(), "finding"), besides);
  if (faults == 0 && findings() > 0)
    return fmt::format("{}{}; no fault was tried on what does not start", counted(findings(), "finding"), besides);
  if (runs == 0) return (unknown.empty() ? "Nothing was drilled" : "Unknown: nothing was drilled") + besides;
  if (verdict() == search::Status::unknown)
    return fmt::format("Unknown: no finding{} in {}, but not everything could be checked", besides, scope);
  if (findings() > 0) return fmt::format("{}{} in {}", counted(findings(), "finding"), besides, scope);
  return fmt::format("No {}{}{} in {}{}", passing.contains(kKnown) ? "new " : "",
                     passing.contains("warning") ? "error" : "finding", besides, scope,
                     caveat.empty() ? "" : ", but only if " + caveat);
}

std::string report_json(const Report& report, ShownDiff shown, const JsonText* layout) {
  constexpr std::string_view kVerdicts[] = {"clean", "unknown", "findings"};
  JsonText json;
  json.object().put("version", 1).put("verdict", kVerdicts[static_cast<std::size_t>(report.verdict())]);
  json.put("summary", report.summary()).put("complete", report.complete).put("seeds", report.seeds);
  json.put("runs", report.runs).array("findings");
  for (const Row& row : report.rows) put_row(json, row);
  json.end().break_line().array("causes");
  for (const std::vector<std::size_t>& cause : report.causes()) {
    json.array();
    for (const std::size_t row : cause) json.put({}, row);
    json.end();
  }
  json.end().array("not_judged");
  for (const Report::Gap& gap : report.gaps)
    json.break_line().object().put("id", gap.id).put("text", gap.clause).put("accepted", gap.accepted).end();
  put_application(json.end(), report.application);
  put_inventory(json, report.inventory);
  report.excuses.put_fields(json.break_line().object("excuses"));
  put_texts(json, "lines", report.excused());
  put_thresholds(json.end(), report.thresholds);
  if (layout) json.put("layout", *layout);
  json.array("tried");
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

#include "core/search/drill/excuses.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "core/formats/traces/report.h"
#include "core/search/drill/namespaces.h"
#include "core/text/words.h"
#include "core/timeline/health.h"

namespace netsplit::drill {
namespace {

using EarlierExcuses = AcceptedRisks::EarlierExcuses;

/// As --assume takes it.
std::string override_text(const Override& given) {
  return fmt::format("{}{}{}={}", given.kind->id, given.subject.empty() ? "" : ":", given.subject, given.value);
}

std::set<std::string> override_texts(std::span<const Override> overrides) {
  std::set<std::string> texts;
  for (const Override& given : overrides) texts.insert(override_text(given));
  return texts;
}

/// One that this version cannot read is left out, and so counts as new.
void add_recorded_override(const std::string& text, std::vector<Override>& overrides) {
  const auto parsed = parse_overrides(std::span(&text, 1));
  if (const auto* read = std::get_if<std::vector<Override>>(&parsed)) overrides.push_back(read->front());
}

Duration recorded_length(const Cursor& nanoseconds) { return std::max(Duration{nanoseconds.integer()}, Duration{}); }

EarlierExcuses inferred_excuses(const Cursor& report) {
  EarlierExcuses earlier{.tolerated = Duration::max(), .is_inferred = true};
  for (const char* list : {"findings", "not_judged"})
    for (const Cursor& each : report[list].items())
      if (each["accepted"].is("true")) earlier.risks.push_back({std::string(each["id"].text())});
  // A disruption that ended by itself and was reported must have been longer than `tolerate`.
  for (const Cursor& finding : report["findings"].items())
    if (const Duration length = recorded_length(finding["length_ns"]);
        length > Duration{} && finding["harm"].text().ends_with(" for " + health_time_text(length)))
      earlier.tolerated = std::min(earlier.tolerated, length - Duration{1});
  const auto add_all = [&](const char* list, const char* id) {
    for (const Cursor& each : report["application"][list].items()) {
      const std::string_view name = each["name"].text();
      add_recorded_override(fmt::format("{}:{}={}", id, name.substr(0, name.find('@')), each[id].text()),
                            earlier.overrides);
    }
  };
  add_all("workloads", "kind");
  add_all("services", "purpose");
  return earlier;
}

}  // namespace

std::vector<std::string> Excuses::lines(std::size_t accepted) const {
  std::vector<std::string> effects;
  if (tolerate > Duration{})
    effects.push_back(fmt::format("tolerates {} (tolerate: {})", traces::counted(tolerated.size(), "finding"),
                                  format_duration(tolerate)));
  if (!risks.empty()) effects.push_back("accepts " + traces::counted(accepted, "risk"));
  if (statements > 0)
    effects.push_back(fmt::format("states the kind or purpose of {}", traces::counted(statements, "object")));
  if (effects.empty()) return {};
  std::vector<std::string> all{fmt::format("{} {}.", file, fmt::join(effects, ", and "))};
  for (const Tolerated& each : tolerated) all.push_back(fmt::format("tolerated: {} [{}]", each.sentence, each.id));
  return all;
}

void Excuses::put_fields(JsonText& json) const {
  json.put("file", file).put("tolerate_ns", tolerate.count()).array("accept");
  for (const AcceptedRisks::Risk& risk : risks) {
    json.object().put("id", risk.id);
    if (risk.up_to) json.put("up_to_ns", risk.up_to->count());
    json.end();
  }
  json.end().array("stated");
  for (const Override& given : overrides) json.put({}, override_text(given));
  json.end().array("tolerated");
  for (const Tolerated& each : tolerated) json.object().put("id", each.id).put("text", each.sentence).end();
  json.end();
}

AcceptedRisks::EarlierExcuses earlier_excuses_in(const Cursor& report) {
  const Cursor recorded = report["excuses"];
  if (!recorded) return inferred_excuses(report);
  EarlierExcuses earlier{.tolerated = recorded_length(recorded["tolerate_ns"])};
  for (const Cursor& risk : recorded["accept"].items())
    earlier.risks.push_back({std::string(risk["id"].text()),
                             risk["up_to_ns"] ? std::optional(recorded_length(risk["up_to_ns"])) : std::nullopt});
  for (const std::string& text : recorded["stated"].texts()) add_recorded_override(text, earlier.overrides);
  return earlier;
}

std::optional<std::vector<Override>> other_overrides_of_baseline(const AcceptedRisks& risks,
                                                                 std::span<const Override> now) {
  if (!risks.earlier_excuses) return std::nullopt;
  std::vector<Override> earlier = with_deployed_names(risks.earlier_excuses->overrides, risks.written_names);
  if (risks.earlier_excuses->is_inferred) {
    const std::set<std::string> known = override_texts(earlier);
    earlier.assign(now.begin(), now.end());
    std::erase_if(earlier, [&](const Override& given) {
      return is_one_of(given.kind->id, "kind purpose") && !given.subject.empty() &&
             !known.contains(override_text(given));
    });
  }
  return override_texts(earlier) == override_texts(now) ? std::nullopt : std::optional(std::move(earlier));
}

void warn_of_tolerance(const AcceptedRisks& risks, const Excuses& excuses, std::vector<std::string>& warnings) {
  if (risks.tolerance() < risks.tolerated)
    warnings.push_back(
        fmt::format("{} tolerates longer disruptions than when the baseline was made, which does not count. {}",
                    risks.file, kRenewBaseline));
  else if (risks.earlier_excuses && risks.earlier_excuses->is_inferred && !excuses.tolerated.empty())
    warnings.emplace_back(
        "The baseline is of an earlier release, and does not say what it tolerated. Make a new one, so that a change "
        "of "
        "tolerate cannot pass.");
}

}  // namespace netsplit::drill

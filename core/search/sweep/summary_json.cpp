#include <algorithm>
#include <array>
#include <utility>

#include "core/search/statistics.h"
#include "core/search/sweep/sweep_summary.h"

namespace netsplit::search {
namespace {

void put_seeds(JsonText& json, std::string_view name, const std::vector<std::uint64_t>& seeds) {
  json.array(name);
  for (const std::uint64_t seed : seeds) json.put({}, seed);
  json.end();
}

/// A quantile is left out if the event never happened in that many runs.
void put_figure(JsonText& json, const FigureSpec& figure, std::vector<std::int64_t> values) {
  constexpr std::array<std::string_view, 4> kUnits{"count", "ns", "nanodollars", "ppb"};
  std::erase(values, SweepSummary::kNone);
  if (values.empty()) return;
  std::sort(values.begin(), values.end());
  json.break_line().object().put("name", figure.name).put("unit", kUnits[static_cast<std::size_t>(figure.unit)]);
  json.put("runs", values.size()).put("never", std::count(values.begin(), values.end(), SweepSummary::kNever));
  const auto at = [&](std::uint64_t ppm) { return values[quantile_rank(values.size(), ppm)]; };
  const std::pair<std::string_view, std::int64_t> quantiles[] = {{"least", values.front()},
                                                                 {"median", at(500'000)},
                                                                 {"p90", at(900'000)},
                                                                 {"p99", at(990'000)},
                                                                 {"most", values.back()}};
  for (const auto& quantile : quantiles)
    if (quantile.second != SweepSummary::kNever) json.put(quantile.first, quantile.second);
  json.end();
}

void put_variant(JsonText& json, const SweepHeader& header, std::size_t index, const SweepSummary::Variant& variant) {
  json.break_line().object().array("settings");
  for (const Setting& setting : header.plan.settings_of(index)) json.put({}, setting.text());
  json.end().put("runs", variant.runs).array("doubts");
  for (const InputCaveat& caveat : variant.caveats) json.put({}, caveat.text);
  json.end().array("claims");
  for (const SweepSummary::Claim& claim : variant.claims) {
    json.break_line().object().put("claim", claim.name).put("meant_to_break", claim.meant);
    put_seeds(json.put("unknown_runs", claim.undecided), "broken_seeds", claim.seeds);
    json.end();
  }
  const SweepSummary::Health& health = variant.health;
  put_seeds(json.end(), "stopped_seeds", variant.stopped);
  json.object("health").put("healthy_runs", health.healthy).put("unknown_runs", health.unknown + health.not_recorded);
  put_seeds(json, "degraded_seeds", health.degraded);
  put_seeds(json, "down_seeds", health.down);
  put_seeds(json, "never_started_seeds", health.failed_to_start);
  json.end().array("figures");
  for (std::size_t i = 0; i < header.figures.size(); ++i) put_figure(json, header.figures[i], variant.values[i]);
  json.end().end();
}

}  // namespace

std::string summary_json(const SweepSummary& summary, Require require, const InputReview& input) {
  const SweepHeader& header = summary.header();
  const SweepPlan& plan = header.plan;
  const bool complete = summary.runs() == plan.trials_of(header.shard);
  Assessment assessment = summary.assessment();
  assessment.input = input;
  if (!complete) assessment.add(assess(RunFacts{.stopped = true}));
  JsonText json;
  json.object().put("scenario", plan.name).put("first_seed", plan.seeds.first).put("last_seed", plan.seeds.last);
  json.put("runs", summary.runs()).put("complete", complete).put("assessment", assessment.json(require));
  json.array("variants");
  for (std::size_t i = 0; i < summary.variants().size(); ++i) put_variant(json, header, i, summary.variants()[i]);
  return std::move(json.end().end()).take() + '\n';
}

}  // namespace netsplit::search

#include "core/search/cure/cure_search.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/sort_stably.h"
#include "core/scenario/settings.h"
#include "core/search/span_figures.h"
#include "core/search/statistics.h"
#include "core/text/json_text.h"
#include "core/text/json_tree.h"

namespace netsplit::search {
namespace {

/// With so many percent of the seeds a cure has been tried after each step. After it, one that saved fewer percent of the
/// runs than this is given up.
struct Stage {
  std::uint64_t seeds;
  std::uint64_t saved;
};
constexpr std::array kSteps{Stage{4, 50}, Stage{20, 70}, Stage{100, 0}};
constexpr std::size_t kPaired = 5;            ///< cures that weren't enough, of which pairs are made
constexpr std::int64_t kFew = 100'000;        ///< of a million requests may fail: the fault itself hits some
constexpr std::int64_t kNoticeable = 20'000;  ///< of a million requests: to end so many failures is an improvement
constexpr std::int64_t kByChance =
    5'000;  ///< of a million requests: so many more may fail in a run that goes a little differently
constexpr std::int64_t kTimesUsuallyPending = 10;
constexpr std::int64_t kLeastDeferred = 3;  ///< requests; fewer may be pending by chance

constexpr std::string_view kTimeUnserved = "time without service";
constexpr std::string_view kOperationsOk = "operations ok";
constexpr std::string_view kOperationsFailed = "operations failed";
constexpr std::string_view kOperationsUnknown = "operations unknown";
constexpr std::string_view kOperationsPending = "operations pending";
constexpr std::string_view kUsualLatency = "operation latency, median";
constexpr std::string_view kLongestWaits = "operation latency, 99th percentile";

bool is_unhealthy(const TrialResult& r) { return r.health == HealthStatus::degraded || r.health == HealthStatus::down; }

/// How long the slowest requests wait, in whole seconds. It shows a shorter outage where a lasting alarm, as for a lost replica,
/// keeps the time of bad health the same.
std::int64_t tail_seconds(const Tried& tried, const std::vector<FigureSpec>& figures) {
  return tried.median(figures, kLongestWaits).value_or(0) / 1'000'000'000;
}

bool breaks_another_claim(const TrialResult& result, const TrialResult& unchanged) {
  return std::any_of(result.broken.begin(), result.broken.end(), [&](const auto& is) {
    return std::none_of(unchanged.broken.begin(), unchanged.broken.end(),
                        [&](const auto& was) { return was.claim == is.claim; });
  });
}

bool is_valid(const Scenario& scenario, const Candidate& cure) {
  return std::holds_alternative<Scenario>(load_scenario(scenario.text, scenario.name, {.settings = cure.settings}));
}

/// Whether `whole` makes every change that `part` makes.
bool includes(const Candidate& whole, const Candidate& part) {
  return std::all_of(part.settings.begin(), part.settings.end(), [&](const Setting& s) {
    return std::find(whole.settings.begin(), whole.settings.end(), s) != whole.settings.end();
  });
}

/// A scenario's text in two parts. A round varies the list of nodes as a whole, since a cure may set several fields.
struct SplitScenario {
  std::string nodes;
  std::string rest;
};
SplitScenario split_scenario(const std::string& text) {
  SplitScenario split;
  const auto parsed = JsonTree::parse(text);
  std::get<JsonTree>(parsed).root().for_each([&](Json member) {
    (member.key() == "nodes" ? split.nodes : split.rest += member.key()) +=
        std::move(JsonText().put({}, member)).take();
  });
  return split;
}

}  // namespace

std::optional<std::int64_t> Tried::median(const std::vector<FigureSpec>& figures, std::string_view name) const {
  const auto at = std::find_if(figures.begin(), figures.end(), [&](const FigureSpec& f) { return f.name == name; });
  std::vector<std::int64_t> values;
  for (const TrialResult& r : results)
    if (const auto i = static_cast<std::size_t>(at - figures.begin()); i < r.values.size() && r.values[i])
      values.push_back(*r.values[i]);
  if (values.empty()) return std::nullopt;
  std::sort(values.begin(), values.end());
  return values[quantile_rank(values.size(), 500'000)];
}

std::uint64_t Tried::unhealthy() const {
  return static_cast<std::uint64_t>(std::count_if(results.begin(), results.end(), is_unhealthy));
}

Duration Tried::bad_for() const {
  std::vector<Duration> times;
  times.reserve(results.size());
  for (const TrialResult& r : results) times.push_back(r.bad_for);
  std::sort(times.begin(), times.end());
  return times.empty() ? Duration{} : times[quantile_rank(times.size(), 500'000)];
}

CureSearch::CureSearch(const Scenario& scenario, std::uint64_t seeds) : scenario_(scenario), seeds_(seeds) {
  tried_.push_back({});
  for (Candidate& c : candidates_for(scenario)) tried_.push_back({std::move(c)});
  begin_round();
}

std::uint64_t CureSearch::seeds_wanted() const {
  if (combination_) return 1;
  return std::max<std::uint64_t>(seeds_ * kSteps[step_ % kSteps.size()].seeds / 100, 1);
}

/// The sweep has one variant for each cure that is still worth it. What isn't set at nodes is in the text of the sweep, so that
/// cures that differ in it have rounds of their own.
void CureSearch::begin_round() {
  round_.reset();
  in_round_.clear();
  taken_ = 0;
  if (nothing_to_cure_) return;
  SweepPlan plan{scenario_.name, scenario_.text, {}, {}};
  std::string rest;
  std::vector<std::string> variants;
  do {
    const std::uint64_t wanted = seeds_wanted();
    for (std::size_t i = 0; i < tried_.size(); ++i) {
      const Tried& tried = tried_[i];
      if (tried.given_up || tried.runs >= wanted) continue;
      if (!in_round_.empty() && scenario_.seed + tried.runs != plan.seeds.first) continue;
      const auto text = std::get<std::string>(with_settings(scenario_.text, tried.candidate.settings));
      SplitScenario split = split_scenario(text);
      if (in_round_.empty()) {
        rest = split.rest;
        plan.text = text;
        plan.seeds = {scenario_.seed + tried.runs, scenario_.seed + wanted - 1};
      }
      // A sweep takes each value once, so the second of two cures with the same result waits for another round.
      if (split.rest != rest || std::find(variants.begin(), variants.end(), split.nodes) != variants.end()) continue;
      in_round_.push_back(i);
      variants.push_back(std::move(split.nodes));
    }
  } while (in_round_.empty() && next_step());
  if (in_round_.empty()) return;
  // A comparison has no list of nodes.
  if (!variants.front().empty()) plan.vary.push_back({"/nodes", std::move(variants)});
  round_ = header_of(std::move(plan), {});
  figures_ = round_->figures;
}

/// False after the last one.
bool CureSearch::next_step() {
  if (combination_) return combine();
  const Stage& done = kSteps[step_ % kSteps.size()];
  for (Tried& t : tried_)
    t.given_up = t.given_up || t.saved * 100 < t.runs * done.saved || !is_better_than_its_halves(t);
  if (++step_ == 3 * kSteps.size()) return false;
  if (step_ == 2 * kSteps.size()) return best().empty() && combine();
  if (step_ == kSteps.size()) add_pairs();
  // The unchanged scenario is run with every seed that a cure is run with, so that the two can be compared.
  tried_.front().given_up = std::all_of(tried_.begin() + 1, tried_.end(), [](const Tried& t) { return t.given_up; });
  return true;
}

/// Passes the harm of the latest proposals to the combination, and adds its next ones. False if it has ended without a cure.
bool CureSearch::combine() {
  if (!combination_) {
    std::vector<Candidate> singles;
    for (const Tried& t : std::span(tried_).subspan(1))
      if (t.halves.empty()) singles.push_back(t.candidate);
    combination_.emplace(std::move(singles), harm_with(before()));
    first_proposal_ = 1;
  }
  std::vector<std::optional<Harm>> harms;
  for (Tried& t : std::span(tried_).subspan(first_proposal_, combination_->proposals().size())) {
    t.given_up = true;
    const bool counts = t.runs > 0 && t.results.front().stopped.empty() &&
                        !breaks_another_claim(t.results.front(), before().results.front());
    harms.push_back(counts ? std::optional(harm_with(t)) : std::nullopt);
  }
  combination_->take(harms);
  first_proposal_ = tried_.size();
  for (Candidate& proposal : combination_->proposals()) {
    const bool valid = is_valid(scenario_, proposal);
    tried_.push_back({.candidate = std::move(proposal), .given_up = !valid});
  }
  if (tried_.size() > first_proposal_) return true;
  std::optional<Candidate> found = combination_->result();
  combination_.reset();
  if (!found) return false;
  tried_.push_back({*std::move(found)});
  tried_.front().given_up = false;
  return true;
}

Harm CureSearch::harm_with(const Tried& tried) const {
  const TrialResult& r = tried.results.front();
  const int health = r.health == HealthStatus::down ? 2 : is_unhealthy(r) || is_unproven(r) ? 1 : 0;
  return {r.broken.size(), health, failing({&r, 1}), r.bad_for.count()};
}

/// 0 if the run has no such figure.
std::int64_t CureSearch::figure(const TrialResult& result, std::string_view name) const {
  for (std::size_t f = 0; f < std::min(figures_.size(), result.values.size()); ++f)
    if (figures_[f].name == name) return result.values[f].value_or(0);
  return 0;
}

std::int64_t CureSearch::failed(const TrialResult& result) const {
  return figure(result, kOperationsFailed) + figure(result, kOperationsUnknown);
}

bool CureSearch::defers_failures(const TrialResult& result) const {
  const TrialResult& without = unchanged(result);
  const std::int64_t more_pending = figure(result, kOperationsPending) - figure(without, kOperationsPending);
  const std::int64_t fewer_failed = failed(without) - failed(result);
  return more_pending >= kLeastDeferred && fewer_failed > 0 && 2 * more_pending >= fewer_failed;
}

std::int64_t CureSearch::missing_spans(const TrialResult& result) const {
  const std::int64_t held_back = figure(result, kSpansPending) - figure(unchanged(result), kSpansPending);
  return figure(result, kSpansLost) + std::max<std::int64_t>(held_back, 0);
}

/// By Little's law, about as many requests are pending as end within one latency.
std::int64_t CureSearch::stuck(const TrialResult& result) const {
  const std::int64_t pending = figure(result, kOperationsPending);
  const std::int64_t ended = figure(result, kOperationsOk) + failed(result);
  if (ended == 0 || defers_failures(result)) return pending;
  const std::int64_t between = std::max<std::int64_t>(result.reached.count() / ended, 1);
  return pending / kTimesUsuallyPending > figure(result, kUsualLatency) / between ? pending : 0;
}

std::int64_t CureSearch::failing(std::span<const TrialResult> results) const {
  std::int64_t unserved = 0;
  std::int64_t succeeded = 0;
  for (const TrialResult& result : results) {
    unserved += failed(result) + stuck(result);
    succeeded += figure(result, kOperationsOk);
  }
  return unserved == 0 ? 0 : unserved * 1'000'000 / (unserved + succeeded);
}

std::int64_t CureSearch::failing(const Tried& tried, std::uint64_t runs) const {
  return failing(std::span(tried.results).first(std::min<std::size_t>(runs, tried.results.size())));
}

bool CureSearch::is_enough(const Tried& tried) const {
  return tried.saved == tried.runs && (!cures_health() || tried.unhealthy() + tried.unproven == 0) &&
         failing(tried, tried.runs) <= kFew;
}

/// Two cures cost more than one: together they have to save more runs, or halve the failed requests or the time of bad health.
/// If no request fails with them, a quarter less of that time is enough.
bool CureSearch::is_better_than_its_halves(const Tried& pair) const {
  return std::all_of(pair.halves.begin(), pair.halves.end(), [&](std::size_t i) {
    const Tried& half = tried_[i];
    const std::uint64_t runs = std::min(pair.runs, half.runs);
    const auto saved = std::count_if(half.results.begin(), half.results.begin() + static_cast<std::ptrdiff_t>(runs),
                                     [&](const TrialResult& r) { return is_saved(r); });
    const auto of_half = static_cast<std::uint64_t>(saved) * pair.runs;
    const bool shorter =
        2 * pair.bad_for() < half.bad_for() || (failing(pair, runs) == 0 && 4 * pair.bad_for() < 3 * half.bad_for());
    const bool waits_less = failing(pair, runs) == 0 && half.unhealthy() > 0 && pair.bad_for() <= half.bad_for() &&
                            4 * tail_seconds(pair, figures_) + 4 <= 3 * tail_seconds(half, figures_);
    const bool keeps_spans = runs > 0 && 2 * missing_spans(pair) < missing_spans(half);
    const bool halves =
        2 * failing(pair, runs) < failing(half, runs) || (cures_health() && (shorter || waits_less || keeps_spans));
    return pair.saved * runs > of_half || (pair.saved * runs == of_half && halves);
  });
}

/// Of those that did most, though not enough. Where no cure is, the best one is tried with each other one.
void CureSearch::add_pairs() {
  std::vector<std::size_t> singles;
  for (std::size_t i = 1; i < tried_.size(); ++i)
    if (!is_enough(tried_[i])) singles.push_back(i);
  const bool none_is_enough = singles.size() + 1 == tried_.size();
  sort_stably(singles, [&](std::size_t a, std::size_t b) {
    const Tried& x = tried_[a];
    const Tried& y = tried_[b];
    if (x.saved * y.runs != y.saved * x.runs) return x.saved * y.runs > y.saved * x.runs;
    if ((2 * x.bad_for() < before().bad_for()) != (2 * y.bad_for() < before().bad_for()))
      return x.bad_for() < y.bad_for();
    const auto less = [&](std::string_view figure) { return x.median(figures_, figure) < y.median(figures_, figure); };
    if (x.median(figures_, kTimeUnserved) != y.median(figures_, kTimeUnserved)) return less(kTimeUnserved);
    return x.median(figures_, kOperationsOk) > y.median(figures_, kOperationsOk);
  });
  const bool one_helps = none_is_enough && !singles.empty() && tried_[singles.front()].saved > 0;
  for (std::size_t i = 0; i < std::min(singles.size(), kPaired); ++i)
    for (std::size_t j = i + 1; j < (i == 0 && one_helps ? singles.size() : std::min(singles.size(), kPaired)); ++j)
      if (auto pair = both(tried_[singles[i]].candidate, tried_[singles[j]].candidate))
        if (is_valid(scenario_, *pair))
          tried_.push_back({.candidate = *std::move(pair), .halves = {singles[i], singles[j]}});
}

void CureSearch::take(TrialResult result) {
  Tried& tried = tried_[in_round_[round_->plan.variant_of(result.trial)]];
  const bool goes_well = result.broken.empty() && !is_unhealthy(result);
  if (runs_++ == 0) nothing_to_cure_ = goes_well;
  ++tried.runs;
  tried.results.push_back(std::move(result));
  tried.unproven += is_unproven(tried.results.back()) ? 1 : 0;
  const bool without_cure = &tried == &before();
  tried.saved += (without_cure && cures_health() ? goes_well : is_saved(tried.results.back())) ? 1 : 0;
  if (++taken_ == round_->plan.trials()) begin_round();
}

const TrialResult& CureSearch::unchanged(const TrialResult& result) const {
  return before().results.at(static_cast<std::size_t>(result.seed - scenario_.seed));
}

/// Caveats about the input leave health unknown with any cure. They are told once, before the cures.
bool CureSearch::is_unproven(const TrialResult& result) const {
  if (result.health != HealthStatus::unknown || unchanged(result).health == HealthStatus::unknown) return false;
  const auto about_health = [](const InputCaveat& caveat) { return caveat.health; };
  return stuck(result) > 0 || std::none_of(scenario_.doubts.begin(), scenario_.doubts.end(), about_health);
}

bool CureSearch::is_saved(const TrialResult& result) const {
  const TrialResult& first = before().results.front();
  if (!result.broken.empty() || !result.stopped.empty()) return false;
  // Caveats about the input leave claims undecided in every run. They are told once, before the cures.
  const auto was_undecided = [&](const std::string& claim) {
    return scenario_.is_in_doubt(claim) ||
           std::find(first.undecided.begin(), first.undecided.end(), claim) != first.undecided.end();
  };
  return std::all_of(result.undecided.begin(), result.undecided.end(), was_undecided) && removes_problem(result);
}

bool CureSearch::removes_problem(const TrialResult& result) const {
  const TrialResult& first = before().results.front();
  for (const auto& was : first.broken)
    for (const auto& is : result.broken)
      if (was.claim == is.claim) return false;
  if (!cures_health() || (result.health == HealthStatus::healthy && !defers_failures(result))) return true;
  const TrialResult& without = unchanged(result);
  const bool shorter = !is_unhealthy(result) || 2 * result.bad_for < without.bad_for;
  const std::int64_t fails = failing({&result, 1});
  const std::int64_t failed_without = failing({&without, 1});
  // A shorter alarm is no improvement if more requests fail, as behind a circuit breaker, or wait beyond the end of the run.
  if (is_unhealthy(result) && fails > failed_without + kByChance) return false;
  if (shorter && stuck(result) == 0) return true;
  if (const std::int64_t before = missing_spans(without); before > 0 && 4 * missing_spans(result) <= 3 * before)
    return true;
  if (fails == 0 && failed_without >= kNoticeable && result.health <= without.health) return true;
  const bool milder = result.health < without.health || 4 * result.bad_for <= 3 * without.bad_for;
  // An alarm that lasts no time, without failed requests, passes both ratios with any cure.
  const bool differs = result.health < without.health || result.bad_for < without.bad_for || fails < failed_without;
  return (shorter || milder) && differs && 4 * fails <= 3 * failed_without;
}

std::vector<const Tried*> CureSearch::trade_offs() const {
  std::vector<const Tried*> found;
  for (const Tried& t : std::span(tried_).subspan(1)) {
    const auto trades = std::count_if(t.results.begin(), t.results.end(), [&](const TrialResult& r) {
      return !r.broken.empty() && r.stopped.empty() && removes_problem(r);
    });
    if (t.candidate.parts == 1 && 2 * static_cast<std::uint64_t>(trades) > t.runs) found.push_back(&t);
  }
  return found;
}

std::vector<const Tried*> CureSearch::best() const {
  std::vector<const Tried*> best;
  // Where only some runs go wrong, any change seems to save the others. A cure has to more than halve those that go wrong.
  const std::uint64_t wrong = before().runs - before().saved;
  for (const Tried& t : std::span(tried_).subspan(1))
    if (!t.given_up && 2 * (t.runs - t.saved) * before().runs < wrong * t.runs) best.push_back(&t);
  sort_stably(best, [&](const Tried* a, const Tried* b) {
    if (a->saved * b->runs != b->saved * a->runs) return a->saved * b->runs > b->saved * a->runs;
    if (is_enough(*a) != is_enough(*b)) return is_enough(*a);
    if (a->unhealthy() * b->runs != b->unhealthy() * a->runs)
      return a->unhealthy() * b->runs < b->unhealthy() * a->runs;
    if (!is_enough(*a) && failing(*a, a->runs) != failing(*b, b->runs))
      return failing(*a, a->runs) < failing(*b, b->runs);
    if (!is_enough(*a) && cures_health() && missing_spans(*a) != missing_spans(*b))
      return missing_spans(*a) < missing_spans(*b);
    if (!is_enough(*a) && cures_health() && a->bad_for() != b->bad_for()) return a->bad_for() < b->bad_for();
    if (!is_enough(*a) && cures_health() && tail_seconds(*a, figures_) != tail_seconds(*b, figures_))
      return tail_seconds(*a, figures_) < tail_seconds(*b, figures_);
    if (a->candidate.parts != b->candidate.parts) return a->candidate.parts < b->candidate.parts;
    return a->median(figures_, kOperationsOk) > b->median(figures_, kOperationsOk);
  });
  std::vector<const Tried*> distinct;
  for (const Tried* t : best) {
    const auto is_sufficient_part = [&](const Tried* other) {
      const bool keeps_as_many_spans = missing_spans(*other) < missing_spans(before()) &&
                                       missing_spans(*other) <= missing_spans(*t) && t->unhealthy() == t->runs &&
                                       failing(*other, other->runs) <= failing(*t, t->runs) + kByChance;
      return (is_enough(*other) || keeps_as_many_spans) &&
             (other->unhealthy() + other->unproven == 0 || t->unhealthy() + t->unproven > 0) &&
             includes(t->candidate, other->candidate) && !includes(other->candidate, t->candidate);
    };
    const auto is_same = [&](const Tried* other) {
      return other->candidate.name == t->candidate.name ||
             (includes(t->candidate, other->candidate) && includes(other->candidate, t->candidate));
    };
    if (std::none_of(best.begin(), best.end(), is_sufficient_part) &&
        std::none_of(distinct.begin(), distinct.end(), is_same))
      distinct.push_back(t);
  }
  return distinct;
}

std::uint64_t CureSearch::permille() const {
  if (!round_) return 1000;
  const std::uint64_t steps = 2 * kSteps.size();
  return std::min<std::uint64_t>((step_ * 1000 + taken_ * 1000 / round_->plan.trials()) / steps, 999);
}

Scenario CureSearch::cured(const Tried& tried) const {
  std::uint64_t seed = scenario_.seed;
  for (auto r = tried.results.rbegin(); r != tried.results.rend(); ++r)
    if (is_saved(*r)) seed = r->seed;
  return std::get<Scenario>(
      load_scenario(scenario_.text, scenario_.name, {.seed = seed, .settings = tried.candidate.settings}));
}

}  // namespace netsplit::search

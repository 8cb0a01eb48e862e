// The part of CureSearch that judges runs and ranks cures.
#include <algorithm>
#include <tuple>
#include <utility>

#include "core/base/sort_stably.h"
#include "core/protocols/parts/advice/remedy_kinds.h"
#include "core/search/cure/cure_search.h"
#include "core/search/span_figures.h"
#include "core/search/statistics.h"
#include "core/search/why/evidence.h"

namespace netsplit::search {
namespace {

constexpr std::int64_t kFew = 100'000;        ///< of a million requests may fail: the fault itself hits some
constexpr std::int64_t kNoticeable = 20'000;  ///< of a million requests: to end so many failures is an improvement
/// Of a million requests, so many more may fail in a run that goes a little differently.
constexpr std::int64_t kFailuresByChance = 5'000;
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

bool is_mostly_down(const Tried& tried) {
  const auto is_down = [](const TrialResult& r) { return r.health == HealthStatus::down; };
  return 2 * static_cast<std::uint64_t>(std::count_if(tried.results.begin(), tried.results.end(), is_down)) >
         tried.runs;
}

/// 0 if the run has no such figure.
std::int64_t figure_among(const std::vector<FigureSpec>& figures, const TrialResult& result, std::string_view name) {
  for (std::size_t f = 0; f < std::min(figures.size(), result.values.size()); ++f)
    if (figures[f].name == name) return result.values[f].value_or(0);
  return 0;
}

/// How long the slowest requests wait, in whole seconds. It shows a shorter outage where a lasting alarm, as for a lost replica,
/// keeps the time of bad health the same.
std::int64_t tail_seconds(const Tried& tried, const std::vector<FigureSpec>& figures) {
  return tried.median(figures, kLongestWaits).value_or(0) / 1'000'000'000;
}

/// Whether `whole` makes every change that `part` makes.
bool includes(const Remedy& whole, const Remedy& part) {
  return std::all_of(part.patch.begin(), part.patch.end(), [&](const Edit& edit) {
    return std::find(whole.patch.begin(), whole.patch.end(), edit) != whole.patch.end();
  });
}

/// Whether it is, or contains, a map or the text of a whole file.
bool has_fields(const Datum& value) {
  return value.is_map() || value.text.find_first_of("={:") != std::string::npos ||
         std::any_of(value.items.begin(), value.items.end(), has_fields);
}

/// They have a part of the same kind, or are single cures that set the same fields.
bool share_an_idea(const Remedy& a, const Remedy& b) {
  for (const std::string_view of_a : a.rules())
    for (const std::string_view of_b : b.rules())
      if (advice::kind_of_remedy(of_a) == advice::kind_of_remedy(of_b)) return true;
  return std::equal(a.patch.begin(), a.patch.end(), b.patch.begin(), b.patch.end(),
                    [](const Edit& e, const Edit& f) { return e.place == f.place && !has_fields(e.value); });
}

/// Longer waits that leave health bad come last, too.
std::vector<const Tried*> with_repeats_last(const std::vector<const Tried*>& ranked) {
  std::vector<const Tried*> fresh;
  std::vector<const Tried*> repeats;
  for (const Tried* t : ranked) {
    const auto is_alike = [&](const Tried* earlier) { return share_an_idea(earlier->candidate, t->candidate); };
    const std::vector<std::string_view> rules = t->candidate.rules();
    const bool is_stopgap =
        !fresh.empty() && t->unhealthy() > 0 && std::any_of(rules.begin(), rules.end(), advice::only_waits_longer);
    (is_stopgap || std::any_of(fresh.begin(), fresh.end(), is_alike) ? repeats : fresh).push_back(t);
  }
  fresh.insert(fresh.end(), repeats.begin(), repeats.end());
  // Even a repeat that makes all runs healthy is better than a new idea that makes none.
  if (!fresh.empty() && fresh.front()->unhealthy() == 0)
    sort_stably(fresh, [](const Tried* a, const Tried* b) {
      return (a->unhealthy() == a->runs) < (b->unhealthy() == b->runs);
    });
  return fresh;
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

Harm CureSearch::harm_with(const Tried& tried) const {
  const TrialResult& r = tried.results.front();
  const int health = r.health == HealthStatus::down ? 2 : is_unhealthy(r) || is_unproven(r) ? 1 : 0;
  return {r.broken.size(), health, failing({&r, 1}), r.bad_for.count()};
}

std::int64_t CureSearch::figure(const TrialResult& result, std::string_view name) const {
  return figure_among(figures_, result, name);
}

/// The unchanged scenario is the first of its round.
void CureSearch::count_faultless(Tried& tried, const TrialResult& result) {
  const bool goes_wrong = !result.broken.empty() || is_unhealthy(result);
  tried.faultless = FaultlessRun{goes_wrong, Duration{figure_among(round()->figures, result, kUsualLatency)}};
  if (goes_wrong && !before().faultless.value_or(FaultlessRun{}).goes_wrong) tried.given_up = true;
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
  // Requests that have waited out an outage raise the usual latency, which then explains nothing about the end of the run.
  if (pending / kTimesUsuallyPending > std::max(kLeastDeferred, figure(unchanged(result), kOperationsPending)))
    return pending;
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

bool CureSearch::is_blamed(const Tried& tried) const {
  for (const std::string_view rule : tried.candidate.rules())
    for (const std::string& blamed : blame_.rules)
      if (rule == blamed) return true;
  return false;
}

std::vector<std::size_t> CureSearch::joinable() const {
  std::vector<std::size_t> singles;
  for (std::size_t i = 1; i < tried_.size(); ++i)
    if (const Remedy& c = tried_[i].candidate; (c.changes() == 1 || c.is_sized) && !tried_[i].superseded &&
                                               !edits_faults(c) && !advice::omits_work(c.rules().front()))
      singles.push_back(i);
  const auto promise = [&](const Tried& t) {
    const TrialResult& r = t.results.front();
    return std::tuple(t.given_up, !is_blamed(t), t.saved == 0, !harm_with(t).is_clearly_less_than(harm_with(before())),
                      r.records_hash == unchanged(r).records_hash, 2 * r.bad_for >= unchanged(r).bad_for,
                      figure(r, kTimeUnserved), -figure(r, kOperationsOk));
  };
  sort_stably(singles, [&](std::size_t a, std::size_t b) { return promise(tried_[a]) < promise(tried_[b]); });
  return singles;
}

void CureSearch::count(Tried& tried, TrialResult result) {
  const bool goes_well = result.broken.empty() && !is_unhealthy(result);
  ++tried.runs;
  tried.results.push_back(std::move(result));
  tried.unproven += is_unproven(tried.results.back()) ? 1 : 0;
  const bool without_cure = &tried == &before();
  tried.saved += (without_cure && cures_health() ? goes_well : is_saved(tried.results.back())) ? 1 : 0;
}

const TrialResult& CureSearch::unchanged(const TrialResult& result) const {
  return before().results.at(static_cast<std::size_t>(result.seed - scenario_.seed));
}

/// Caveats about the input leave health unknown with any cure. They are told once, before the cures.
bool CureSearch::is_unproven(const TrialResult& result) const {
  if (result.health != HealthStatus::unknown || unchanged(result).health == HealthStatus::unknown) return false;
  const auto about_health = [](const InputCaveat& caveat) { return caveat.health; };
  return stuck(result) > 0 || std::none_of(scenario_.caveats.begin(), scenario_.caveats.end(), about_health);
}

bool CureSearch::is_saved(const TrialResult& result) const {
  const TrialResult& first = before().results.front();
  if (!result.broken.empty() || !result.stopped.empty()) return false;
  // Caveats about the input leave claims undecided in every run. They are told once, before the cures.
  const auto was_undecided = [&](const std::string& claim) {
    return scenario_.has_caveat_about(claim) ||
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
  if (is_unhealthy(result) && fails > failed_without + kFailuresByChance) return false;
  if (shorter && stuck(result) == 0) return true;
  if (const std::int64_t before = missing_spans(without); before > 0 && 4 * missing_spans(result) <= 3 * before)
    return true;
  // A slow dependency stays slow. But no request fails any more, and the usual one does not wait for it.
  if (fails == 0 && failed_without >= kFew && result.health <= without.health &&
      figure(result, kUsualLatency) <= 2 * figure(without, kUsualLatency))
    return true;
  // Fewer failures are no improvement if the same trouble lasts much longer.
  if (result.health >= without.health && 2 * result.bad_for > 3 * without.bad_for) return false;
  if (2 * fails < failed_without && failed_without >= kNoticeable && result.health <= without.health) return true;
  // A bulkhead or a short timeout ends the outage of all other requests, while those for the dependency still fail.
  if (without.health == HealthStatus::down && result.health == HealthStatus::degraded && fails <= failed_without &&
      10 * figure(result, kUsualLatency) < figure(without, kUsualLatency))
    return true;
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
    if (t.candidate.changes() == 1 && !t.superseded && !edits_faults(t.candidate) &&
        2 * static_cast<std::uint64_t>(trades) > t.runs)
      found.push_back(&t);
  }
  return found;
}

std::vector<const Tried*> CureSearch::partial_cures() const {
  std::vector<const Tried*> found;
  for (const Tried& t : std::span(tried_).subspan(1))
    if (t.candidate.changes() == 1 && !t.superseded && t.runs > 0 && is_blamed(t)) {
      const TrialResult& with = t.results.front();
      if (!with.broken.empty() && with.broken.size() < unchanged(with).broken.size() && !removes_problem(with))
        found.push_back(&t);
    }
  return found;
}

/// Where only some runs go wrong, any change seems to save the others. A cure has to more than halve those that go wrong.
bool CureSearch::helps(const Tried& tried) const {
  const std::uint64_t wrong = before().runs - before().saved;
  return !tried.given_up && 2 * (tried.runs - tried.saved) * before().runs < wrong * tried.runs;
}

std::vector<const Tried*> CureSearch::procedures() const {
  std::vector<const Tried*> found;
  for (const Tried& t : std::span(tried_).subspan(1))
    if (helps(t) && edits_faults(t.candidate)) found.push_back(&t);
  sort_stably(found, [&](const Tried* a, const Tried* b) { return is_better(a, b); });
  // Taking back one of two bad changes is no alternative to taking back both.
  if (const Tried* best = found.empty() ? nullptr : found.front())
    std::erase_if(found, [&](const Tried* t) { return t != best && includes(best->candidate, t->candidate); });
  return found;
}

/// With each cure so far, health is as bad as before for most of the time, and many requests fail.
bool CureSearch::needs_combination() const {
  const std::vector<const Tried*> found = ranked();
  const Harm without = harm_with(before());
  return procedures().empty() && std::all_of(found.begin(), found.end(), [&](const Tried* t) {
           const Harm with = harm_with(*t);
           return cures_health() && with.health >= without.health && 4 * with.bad_for_ns > 3 * without.bad_for_ns &&
                  with.failing > kFew;
         });
}

bool CureSearch::is_better(const Tried* a, const Tried* b) const {
  if (a->saved * b->runs != b->saved * a->runs) return a->saved * b->runs > b->saved * a->runs;
  if (is_enough(*a) != is_enough(*b)) return is_enough(*a);
  if (a->unhealthy() * b->runs != b->unhealthy() * a->runs) return a->unhealthy() * b->runs < b->unhealthy() * a->runs;
  if (!is_enough(*a) && failing(*a, a->runs) != failing(*b, b->runs))
    return failing(*a, a->runs) < failing(*b, b->runs);
  if (!is_enough(*a) && cures_health() && missing_spans(*a) != missing_spans(*b))
    return missing_spans(*a) < missing_spans(*b);
  if (!is_enough(*a) && cures_health() && a->bad_for() != b->bad_for()) return a->bad_for() < b->bad_for();
  if (!is_enough(*a) && cures_health() && tail_seconds(*a, figures_) != tail_seconds(*b, figures_))
    return tail_seconds(*a, figures_) < tail_seconds(*b, figures_);
  if (a->candidate.changes() != b->candidate.changes()) return a->candidate.changes() < b->candidate.changes();
  return a->median(figures_, kOperationsOk) > b->median(figures_, kOperationsOk);
}

bool CureSearch::leaves_down(const Tried& tried) const { return cures_health() && is_mostly_down(tried); }

std::vector<const Tried*> CureSearch::best() const {
  std::vector<const Tried*> cures = ranked();
  std::erase_if(cures, [&](const Tried* t) { return leaves_down(*t); });
  return cures;
}

std::vector<const Tried*> CureSearch::mitigations() const {
  std::vector<const Tried*> changes = ranked();
  std::erase_if(changes, [&](const Tried* t) { return !leaves_down(*t); });
  return changes;
}

/// A cure works if all its runs are healthy, and it removes what `why` named or hardly more requests fail than with the best one.
/// One that only hides the trouble,
/// by leaving out work or by waiting longer, has no price to compare, unless `why` has blamed that very thing.
void CureSearch::lead_with_cheapest(std::vector<const Tried*>& ranked) const {
  const auto is_healthy = [&](const Tried* t) { return is_enough(*t) && t->unhealthy() + t->unproven == 0; };
  const auto is_comparable = [&](const Tried* t) {
    const std::vector<std::string_view> rules = t->candidate.rules();
    return is_healthy(t) && std::none_of(rules.begin(), rules.end(), [&](std::string_view rule) {
             return advice::omits_work(rule) ||
                    (!is_blamed(*t) && (advice::only_waits_longer(rule) || advice::has_unknown_cost(rule)));
           });
  };
  std::int64_t least_failing = kFew;
  for (const Tried* t : ranked)
    if (is_comparable(t)) least_failing = std::min(least_failing, failing(*t, t->runs));
  const auto works = [&](const Tried* t) {
    return is_comparable(t) && (is_blamed(*t) || failing(*t, t->runs) <= least_failing + kNoticeable);
  };
  const auto order = [&](const Tried* t) {
    if (!works(t)) return std::tuple(true, 0.0, false);
    return std::tuple(false, std::max(t->candidate.price.value_or(0), 0.0), !is_blamed(*t) && !t->candidate.is_sized);
  };
  // For a broken claim, a cheaper change that `why` has not blamed may keep it only by luck.
  const auto is_about_service = [&](const auto& broken) { return is_about_clients(scenario_, broken.claim); };
  const auto& broken = before().results.front().broken;
  if (std::all_of(broken.begin(), broken.end(), is_about_service))
    sort_stably(ranked, [&](const Tried* a, const Tried* b) { return order(a) < order(b); });
}

std::vector<const Tried*> CureSearch::ranked() const {
  std::vector<const Tried*> best;
  if (before().results.empty()) return best;
  for (const Tried& t : std::span(tried_).subspan(1))
    if (helps(t) && !edits_faults(t.candidate)) best.push_back(&t);
  sort_stably(best, [&](const Tried* a, const Tried* b) { return is_better(a, b); });
  std::vector<const Tried*> distinct;
  for (const Tried* t : best) {
    const auto is_sufficient_part = [&](const Tried* other) {
      const bool keeps_as_many_spans = missing_spans(*other) < missing_spans(before()) &&
                                       missing_spans(*other) <= missing_spans(*t) && t->unhealthy() == t->runs &&
                                       failing(*other, other->runs) <= failing(*t, t->runs) + kFailuresByChance;
      return (is_enough(*other) || keeps_as_many_spans) &&
             (other->unhealthy() + other->unproven == 0 || t->unhealthy() + t->unproven > 0) &&
             includes(t->candidate, other->candidate) && !includes(other->candidate, t->candidate);
    };
    const auto is_same = [&](const Tried* other) {
      return other->candidate.name() == t->candidate.name() ||
             (includes(t->candidate, other->candidate) && includes(other->candidate, t->candidate));
    };
    if (std::none_of(best.begin(), best.end(), is_sufficient_part) &&
        std::none_of(distinct.begin(), distinct.end(), is_same))
      distinct.push_back(t);
  }
  const auto lead_with = [&](const auto& fits) {
    const auto found = std::find_if(distinct.begin(), distinct.end(), fits);
    if (found != distinct.end()) std::rotate(distinct.begin(), found, found + 1);
  };
  lead_with([](const Tried* t) { return !advice::omits_work(t->candidate.rules().front()); });
  // A claim that still breaks in some runs is not cured, whatever is to blame.
  const bool one_is_enough = std::any_of(distinct.begin(), distinct.end(), [&](const Tried* t) {
    return is_enough(*t) && !advice::omits_work(t->candidate.rules().front());
  });
  lead_with([&](const Tried* t) {
    if (!is_blamed(*t) || (!cures_health() && t->saved < t->runs) || t->bad_for() > before().bad_for()) return false;
    if (is_mostly_down(*t) && !is_mostly_down(*distinct.front())) return false;
    return is_enough(*t) || (t->saved == t->runs && t->unhealthy() + t->unproven == 0) ||
           (!one_is_enough &&
            (t == distinct.front() || (t->candidate.changes() == 1 && t->unhealthy() * distinct.front()->runs <=
                                                                          distinct.front()->unhealthy() * t->runs)));
  });
  // Sized fixes are in the order in which `why` has proved them.
  for (const Tried& fix : std::span(tried_).subspan(1)) {
    if (!fix.candidate.is_sized || !is_enough(fix) ||
        std::find(distinct.begin(), distinct.end(), &fix) == distinct.end())
      continue;
    if (fix.unhealthy() == 0 || distinct.front()->unhealthy() > 0) lead_with([&](const Tried* t) { return t == &fix; });
    break;
  }
  lead_with_cheapest(distinct);
  distinct = with_repeats_last(distinct);
  // Taming the reaction may leave the harm of the fault itself. It is still what keeps the next such fault from becoming an outage.
  const auto tames = std::find_if(distinct.begin(), distinct.end(), [&](const Tried* t) {
    return t->candidate.changes() == 1 && t->candidate.rules().front() == blame_.reaction;
  });
  if (tames == distinct.end() || tames == distinct.begin()) return distinct;
  const Tried& first = *distinct.front();
  const bool is_as_good = first.unhealthy() == first.runs && !is_mostly_down(**tames) &&
                          failing(**tames, (*tames)->runs) <= failing(first, first.runs) + kFailuresByChance;
  std::rotate(distinct.begin() + (is_as_good ? 0 : 1), tames, tames + 1);
  return distinct;
}

}  // namespace netsplit::search

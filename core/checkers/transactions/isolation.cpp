#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "core/checkers/transactions/cycle_hunt.h"
#include "core/checkers/transactions/inference.h"
#include "core/checkers/transactions/no_order.h"
#include "core/checkers/transactions/version_search.h"

namespace netsplit::checkers {
namespace {

/// The weakest levels that forbid it (Adya 1999, table 3; snapshot isolation as in Cerone and Gotsman 2016).
bool forbids(Isolation level, Anomaly anomaly, Isolation weakest) {
  switch (anomaly) {
    case Anomaly::garbage_read:
    case Anomaly::duplicate_write:
    case Anomaly::g0: return true;
    case Anomaly::g1a:
    case Anomaly::g1b:
    case Anomaly::g1c:
    case Anomaly::internal:
    case Anomaly::incompatible_order: return level >= Isolation::read_committed;
    case Anomaly::non_repeatable_read:
    case Anomaly::lost_update:
    case Anomaly::g_single:
    case Anomaly::long_fork: return level >= Isolation::repeatable_read;
    case Anomaly::write_skew: return level == Isolation::repeatable_read || level == Isolation::serializable;
    case Anomaly::no_order: return level == Isolation::repeatable_read || level >= weakest;
  }
  return true;
}

/// Decides level after level: the known dependencies break it, a stronger one holds, a weaker one is broken, or else there is
/// an order or there is none.
class IsolationLevels {
 public:
  IsolationLevels(const TransactionHistory& history, const Inferred& inferred, const DependencyGraph& graph,
                  Budget budget, TransactionVerdict& verdict)
      : history_(history), inferred_(inferred), graph_(graph), budget_(budget), verdict_(verdict) {}

  void run() {
    for (int level = 0; level < kIsolations; ++level)
      for (int keeps = 0; keeps < kKeeps; ++keeps)
        known(at({Isolation(level), Keeps(keeps)}), {Isolation(level), Keeps(keeps)});
    // What is hard to say of one level often follows from another, of which it is easy.
    for (const std::uint64_t part : {64, 1}) decide_all({budget_.steps / part, budget_.bytes});
    for (int keeps = 0; keeps < kKeeps; ++keeps) {
      at({Isolation::repeatable_read, Keeps(keeps)}) = at({Isolation::serializable, Keeps(keeps)});
      LevelAnswer& weakest = at({Isolation::read_uncommitted, Keeps(keeps)});
      if (weakest.answer != Answer::broken) weakest = holds_unless_unclear();
    }
    explain();
  }

 private:
  struct Place {
    Isolation level;
    Keeps keeps;
    bool operator<=(const Place& other) const { return level <= other.level && keeps <= other.keeps; }
  };
  struct Refuted {
    Place place;
    std::vector<std::uint32_t> core;
  };
  static constexpr std::array kDecided{Isolation::read_committed, Isolation::snapshot_isolation,
                                       Isolation::serializable};

  LevelAnswer& at(Place place) {
    return verdict_.levels[static_cast<std::size_t>(place.level)][static_cast<std::size_t>(place.keeps)];
  }
  void known(LevelAnswer& answer, Place place) {
    const auto& found = verdict_.anomalies;
    if (std::any_of(found.begin(), found.end(), [&](auto& a) { return a.breaks(place.level, place.keeps); }))
      answer.answer = Answer::broken;
  }
  LevelAnswer holds_unless_unclear() const {
    return {inferred_.unclear.empty() ? Answer::holds : Answer::unknown, inferred_.unclear};
  }

  void decide_all(Budget budget) {
    for (auto& of_level : verdict_.levels)
      for (LevelAnswer& answer : of_level) answer.open.clear();
    // Most histories keep the strongest; of the others most break snapshot isolation, too.
    decide({Isolation::serializable, Keeps::time}, budget);
    decide({Isolation::snapshot_isolation, Keeps::nothing}, budget);
    decide({Isolation::serializable, Keeps::nothing}, budget);
    for (const Isolation level : {Isolation::serializable, Isolation::snapshot_isolation, Isolation::read_committed})
      for (const Keeps keeps : {Keeps::time, Keeps::processes, Keeps::nothing}) decide({level, keeps}, budget);
  }

  void decide(Place place, Budget budget) {
    LevelAnswer& mine = at(place);
    if (mine.answer != Answer::unknown) return;
    for (const Isolation level : kDecided)
      for (const Keeps keeps : {Keeps::nothing, Keeps::processes, Keeps::time}) {
        const Place other{level, keeps};
        if (place <= other && at(other).answer == Answer::holds) mine.answer = Answer::holds;
        if (other <= place && at(other).answer == Answer::broken) mine.answer = Answer::broken;
      }
    if (mine.answer == Answer::unknown && mine.open.empty())
      mine = is_open(place.level) ? search(place, budget) : holds_unless_unclear();
    if (mine.answer != Answer::unknown) mine.open.clear();
  }

  /// Whether reads leave a choice that matters to the level.
  bool is_open(Isolation level) const {
    return std::any_of(inferred_.keys.begin(), inferred_.keys.end(), [&](const OpenKey& key) {
      return level == Isolation::snapshot_isolation ||
             (level == Isolation::serializable ? !key.reads.empty() : key.several_sources);
    });
  }

  OrderProblem problem(Place place) {
    if (began_.empty()) {
      std::vector<Moment> done(history_.processes.size() + 1);  // by process; the last one for those of none
      for (const Transaction& t : history_.transactions) {
        // Without times, what one process did first is likely to have been before what another did last.
        const Moment nth = ++done[std::min<std::size_t>(t.process, done.size() - 1)];
        began_.push_back(history_.timed ? t.invoked : nth);
        ended_.push_back(!history_.timed ? nth : t.answered == kNever ? t.invoked : t.answered);
      }
    }
    const Kinds versions = place.level == Isolation::read_committed ? kReads : kAllVersions;
    return {place.level,    graph_.all(),      static_cast<Kinds>(versions | kinds_of(place.keeps)),
            inferred_.keys, inferred_.certain, began_,
            ended_};
  }

  LevelAnswer search(Place place, Budget budget) {
    OrderFound found = find_order(problem(place), budget);
    if (found.answer == Answer::holds) return holds_unless_unclear();
    if (found.answer == Answer::broken) {
      refuted_.push_back({place, std::move(found.core)});
      return {Answer::broken, {}};
    }
    std::string keys;
    for (std::size_t i = 0; i < std::min<std::size_t>(found.keys.size(), 3); ++i)
      keys.append(i == 0 ? "" : ", ").append(history_.atoms.text(found.keys[i]));
    if (found.keys.size() > 3) keys += fmt::format(" and {} other keys", found.keys.size() - 3);
    return {Answer::unknown,
            fmt::format("the budget was used up with {} choices left in the order of what was written to {}",
                        found.open, keys)};
  }

  /// What breaks a level breaks the stronger ones, too: a reason of their own they have only if it is a shorter one.
  void explain() {
    std::sort(refuted_.begin(), refuted_.end(), [](const Refuted& a, const Refuted& b) {
      return std::pair(a.place.level, a.place.keeps) < std::pair(b.place.level, b.place.keeps);
    });
    std::vector<std::pair<Place, AnomalyFound>> reasons;
    for (const Refuted& refuted : refuted_) {
      AnomalyFound found = explain_no_order(history_, problem(refuted.place), refuted.place.keeps, refuted.core);
      if (!reasons.empty() && found.transactions.size() >= reasons.back().second.transactions.size()) continue;
      std::erase_if(reasons, [&](const auto& r) { return found.breaks(r.first.level, r.first.keeps); });
      reasons.emplace_back(refuted.place, std::move(found));
    }
    for (auto& reason : reasons) verdict_.anomalies.push_back(std::move(reason.second));
  }

  const TransactionHistory& history_;
  const Inferred& inferred_;
  const DependencyGraph& graph_;
  Budget budget_;
  TransactionVerdict& verdict_;
  std::vector<Moment> began_, ended_;
  std::vector<Refuted> refuted_;
};

}  // namespace

bool AnomalyFound::breaks(Isolation level, Keeps keeps) const {
  const Keeps needs = by_realtime ? Keeps::time : by_process ? Keeps::processes : Keeps::nothing;
  return keeps >= needs && forbids(level, anomaly, weakest);
}

TransactionVerdict check_transactions(const TransactionHistory& history, Budget budget) {
  TransactionVerdict verdict;
  Inferred inferred = infer(history);
  verdict.anomalies = std::move(inferred.anomalies);
  verdict.dependencies = inferred.dependencies.size();
  const DependencyGraph graph(history.transactions.size(), inferred.dependencies);
  inferred.dependencies = {};
  const auto component = components(graph, kAllVersions | kinds_of(Keeps::time));
  const bool cyclic = std::any_of(graph.all().begin(), graph.all().end(),
                                  [&](const Dependency& d) { return component[d.from] == component[d.to]; });
  for (const Keeps keeps : {Keeps::nothing, Keeps::processes, Keeps::time})
    if (cyclic) hunt_cycles(graph, history.atoms, kinds_of(keeps), verdict.anomalies);
  IsolationLevels(history, inferred, graph, budget, verdict).run();
  return verdict;
}

}  // namespace netsplit::checkers

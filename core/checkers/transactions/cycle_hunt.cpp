#include "core/checkers/transactions/cycle_hunt.h"

#include <algorithm>

namespace netsplit::checkers {
namespace {

using Kind = Dependency::Kind;
/// For the shortest of a kind of cycle so many beginnings are tried; that there is one at all is known before.
constexpr std::size_t kCyclesTried = 64;

/// Looks for cycles along real dependencies and `extra`: the order of a process, or of time.
class CycleHunt {
 public:
  CycleHunt(const DependencyGraph& graph, const Atoms& atoms, Kinds extra, std::vector<AnomalyFound>& anomalies)
      : graph_(graph), atoms_(atoms), extra_(extra), anomalies_(anomalies) {}

  void run() {
    hunt(Anomaly::g0, kWrites, Kind::ww);
    hunt(Anomaly::g1c, kReads, Kind::wr);
    hunt_skew();
  }

 private:
  using Cycle = std::vector<Dependency>;

  void hunt(Anomaly anomaly, Kinds kinds, Kind must) {
    const auto component = components(graph_, kinds | extra_);
    Cycle best;
    std::size_t tries = 0;
    for (const Dependency& d : graph_.all()) {
      if (d.kind != must || component[d.from] != component[d.to]) continue;
      keep_shorter(best, d, shortest_path(graph_, d.to, d.from, kinds | extra_, component));
      if (++tries == kCyclesTried) break;
    }
    report(anomaly, best);
  }

  /// Cycles with anti-dependencies. Those in which no two are next to each other break snapshot isolation (Cerone and
  /// Gotsman 2016): that there is one is seen by the components, whatever the tries for the shortest find.
  void hunt_skew() {
    const auto apart = components_without_adjacent_rw(graph_, kReads | extra_);
    Cycle best;
    std::size_t tries = 0;
    for (const Dependency& d : graph_.all()) {
      if (d.kind != Kind::rw || apart[d.to * 2 + 1] != apart[d.from * 2]) continue;
      keep_shorter(best, d, shortest_path_without_adjacent_rw(graph_, d.to, d.from, kReads | extra_, apart));
      if (++tries == kCyclesTried) break;
    }
    const auto anti = std::count_if(best.begin(), best.end(), [](const Dependency& d) { return d.kind == Kind::rw; });
    report(anti == 1 ? Anomaly::g_single : Anomaly::long_fork, best);
    hunt_write_skew();
  }

  void hunt_write_skew() {
    const auto component = components(graph_, kAllVersions | extra_);
    Cycle best;
    std::size_t tries = 0;
    for (const Dependency& d : graph_.all()) {
      if (d.kind != Kind::rw || component[d.from] != component[d.to]) continue;
      keep_shorter(best, d, shortest_path(graph_, d.to, d.from, kAllVersions | extra_, component));
      if (++tries == kCyclesTried) break;
    }
    const auto anti = std::count_if(best.begin(), best.end(), [](const Dependency& d) { return d.kind == Kind::rw; });
    if (anti >= 2) report(Anomaly::write_skew, best);
  }

  static void keep_shorter(Cycle& best, const Dependency& first, const Cycle& rest) {
    if (rest.empty() || (!best.empty() && rest.size() + 1 >= best.size())) return;
    best.assign(1, first);
    best.insert(best.end(), rest.begin(), rest.end());
  }

  void report(Anomaly anomaly, const Cycle& cycle) {
    if (cycle.empty()) return;
    for (const AnomalyFound& found : anomalies_)
      if (found.anomaly == anomaly && !found.cycle.empty()) return;
    AnomalyFound found;
    found.anomaly = anomaly;
    for (const Dependency& d : cycle) {
      found.transactions.push_back(d.from);
      found.by_process |= d.kind == Kind::process;
      found.by_realtime |= d.kind == Kind::realtime;
      found.why += (found.why.empty() ? "" : "; ") + tell(d, atoms_);
    }
    found.cycle = cycle;
    anomalies_.push_back(std::move(found));
  }

  const DependencyGraph& graph_;
  const Atoms& atoms_;
  Kinds extra_;
  std::vector<AnomalyFound>& anomalies_;
};

}  // namespace

void hunt_cycles(const DependencyGraph& graph, const Atoms& atoms, Kinds extra, std::vector<AnomalyFound>& anomalies) {
  CycleHunt(graph, atoms, extra, anomalies).run();
}

}  // namespace netsplit::checkers

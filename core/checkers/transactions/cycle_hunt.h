#pragma once
#include <vector>

#include "core/checkers/transactions/dependency_graph.h"

namespace netsplit::checkers {

inline constexpr Kinds kWrites = only(Dependency::Kind::ww);
inline constexpr Kinds kReads = kWrites | only(Dependency::Kind::wr);
inline constexpr Kinds kAllVersions = kReads | only(Dependency::Kind::rw);

/// The dependencies that an order must keep to besides those of versions.
constexpr Kinds kinds_of(Keeps keeps) {
  const Kinds processes = keeps == Keeps::nothing ? Kinds{0} : only(Dependency::Kind::process);
  return keeps == Keeps::time ? processes | only(Dependency::Kind::realtime) : processes;
}

/// Adds each kind of cycle that there is along versions and `extra`, with a short one of it, unless that kind is there.
void hunt_cycles(const DependencyGraph& graph, const Atoms& atoms, Kinds extra, std::vector<AnomalyFound>& anomalies);

}  // namespace netsplit::checkers

#pragma once
#include <span>
#include <vector>

#include "core/checkers/history/history.h"
#include "core/checkers/linearizability/linear_search.h"

// Queues and stacks into which no value is put twice need no search: whether an order exists shows in the moments between
// which each value came and went, in n log n steps. For queues it is enough to look at pairs of values (Henzinger, Sezgin and
// Vafeiadis, "Aspect-Oriented Linearizability Proofs", CONCUR 2013); of a stack the values at the bottom are taken away one
// after the other, which changes nothing for the rest (Lee and Mathur, "Efficient Decrease-and-Conquer Linearizability
// Monitoring", OOPSLA 2025).
namespace netsplit::checkers {

struct Decision {
  Answer answer = Answer::unknown;  ///< unknown: only a search can tell
  /// When it is broken: a few calls that have no order, whatever the others did. In order of invocation.
  std::vector<Call> core;
};

/// The calls are of one queue (enqueue and dequeue) or of one stack (push and pop), in order of invocation.
Decision decide_queue(std::span<const Call> calls);
Decision decide_stack(std::span<const Call> calls);

}  // namespace netsplit::checkers

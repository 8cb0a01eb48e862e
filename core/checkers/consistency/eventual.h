#pragma once
#include <span>
#include <string_view>

#include "core/checkers/consistency/levels.h"

// Eventual consistency of counters and of sets that only grow, as the g-counter, pn-counter and g-set workloads of Maelstrom
// check it. It is no Level, because it does not compare with those below linearizability.
namespace netsplit::checkers {

inline constexpr std::string_view kEventual = "eventual";
inline constexpr std::string_view kEventualPromise =
    "After the last add, the last read of each process has all acknowledged adds, and any of those without an answer. "
    "No read has what nobody added.";

/// Whether the level is judged for this model.
bool has_eventual_level(const ModelEntry& model);

/// A final read is the last read of its process on an object, and begins after every add to it. Without one the answer is unknown,
/// and so it is if a process tries one and is never shown to have caught up. Processes that stop reading sooner are named in `why`.
/// `failed`: calls that are no part of the history; a read is not final if its process tried another after it.
/// The result's `level` has no meaning.
LevelResult check_eventual(const History& history, const ModelEntry& model, std::span<const Call> failed,
                           Budget budget = {});

/// Only the second half of the promise, which needs no final read.
LevelResult check_nothing_invented(const History& history, const ModelEntry& model);

}  // namespace netsplit::checkers

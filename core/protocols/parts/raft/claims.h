#pragma once
#include <cstdint>

#include "core/base/label.h"

// Figure 3 of the Raft paper, which our Raft and users' Rafts are both held to.
namespace netsplit::raft {

inline constexpr Label kElectionSafety{"Election Safety", "Two leaders in one term",
                                       told_as("At most one leader is elected in a term (Raft paper, 5.2).")};
inline constexpr Label kLeaderAppendOnly{
    "Leader Append-Only", "A leader changed its own log",
    told_as("A leader only ever adds entries to its log; it never changes or removes any (Raft paper, 5.3).")};
inline constexpr Label kLogMatching{
    "Log Matching", "Logs differ where they must not",
    told_as("If two logs have an entry with the same index and term, they are the same up to and "
            "including that entry (Raft paper, 5.3).")};
inline constexpr Label kLeaderCompleteness{
    "Leader Completeness", "A new leader lacks a committed entry",
    told_as("An entry that was committed in one term is in the log of every leader of a "
            "later term (Raft paper, 5.4).")};
inline constexpr Label kStateMachineSafety{
    "State Machine Safety", "Servers applied different entries",
    told_as("No two servers ever apply different commands at the same index of the log (Raft paper, 5.4.3).")};

/// The last entry of a log. The greater one belongs to the log that is more up to date (Raft paper, 5.4.1).
struct LogEnd {
  std::uint64_t term = 0;
  std::uint64_t index = 0;
  bool operator<(const LogEnd& o) const { return term < o.term || (term == o.term && index < o.index); }
};

}  // namespace netsplit::raft

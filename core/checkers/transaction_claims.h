#pragma once
#include <array>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/checkers/transaction_watch.h"

// Levels of isolation as claims about a run of a database.
namespace netsplit::checkers {

struct IsolationClaim {
  std::string_view name;
  Isolation level;
  Keeps keeps = Keeps::nothing;
};
inline constexpr std::array<IsolationClaim, 6> kIsolationClaims{
    {{"Read Uncommitted", Isolation::read_uncommitted, Keeps::nothing},
     {"Read Committed", Isolation::read_committed, Keeps::nothing},
     {"Repeatable Read", Isolation::repeatable_read, Keeps::nothing},
     {"Snapshot Isolation", Isolation::snapshot_isolation, Keeps::nothing},
     {"Serializability", Isolation::serializable, Keeps::nothing},
     {"Strict Serializability", Isolation::serializable, Keeps::time}}};

/// Null for any other claim.
const IsolationClaim* isolation_claimed(std::string_view claim);
const IsolationClaim& claim_of(database::Promise promise);

/// Names of anomalies, besides those of name_of(Anomaly).
inline constexpr std::string_view kPhantom = "phantom";  ///< it shows only in rows that a scan did not find
inline constexpr std::string_view kStaleRead =
    "stale read";  ///< it misses what had been written, or read, before it began
inline constexpr std::string_view kCausalReverse = "causal reverse";  ///< any other order against that of real time

struct IsolationVerdict {
  std::string_view claim;
  Answer answer = Answer::unknown;
  std::string why;                          ///< broken or unknown
  std::vector<std::string_view> anomalies;  ///< broken: each kind that was found; `why` tells of the first
  RecordId seen = kNoRecord;                ///< broken: the last of the answers that show it
  std::vector<OpId> witness;                ///< broken: the transactions of which `why` tells
};

/// For the weakest promise that was given, and for the levels among `claims`; weakest first.
std::vector<IsolationVerdict> judge_transactions(const TransactionWatch& watch, std::span<const std::string> claims,
                                                 std::span<const HostSpec> hosts, Budget budget = {});

}  // namespace netsplit::checkers

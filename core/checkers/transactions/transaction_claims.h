#pragma once
#include <array>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/checkers/transactions/transaction_watch.h"

// Levels of isolation as claims about a run of a database.
namespace netsplit::checkers {

inline constexpr Label kReadUncommitted{"Read Uncommitted", "Not even read uncommitted"};
inline constexpr Label kReadCommitted{"Read Committed", "Not read committed"};
inline constexpr Label kRepeatableRead{"Repeatable Read", "Not repeatable read"};
inline constexpr Label kSnapshotIsolation{"Snapshot Isolation", "Not snapshot isolation"};
inline constexpr Label kSerializability{"Serializability", "Not serializable"};
inline constexpr Label kStrictSerializability{"Strict Serializability", "Not strictly serializable"};

struct IsolationClaim {
  const Label* label;
  Isolation level;
  Keeps keeps = Keeps::nothing;
  std::string_view name = label->name;
};
inline constexpr std::array<IsolationClaim, 6> kIsolationClaims{
    {{&kReadUncommitted, Isolation::read_uncommitted},
     {&kReadCommitted, Isolation::read_committed},
     {&kRepeatableRead, Isolation::repeatable_read},
     {&kSnapshotIsolation, Isolation::snapshot_isolation},
     {&kSerializability, Isolation::serializable},
     {&kStrictSerializability, Isolation::serializable, Keeps::time}}};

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
/// For this level alone.
IsolationVerdict judge_transactions(const TransactionWatch& watch, const IsolationClaim& claim,
                                    std::span<const HostSpec> hosts, Budget budget = {});
/// Enough for the runs of a page, and little enough that nobody waits long.
inline Budget budget_of_a_frame(const TransactionWatch& watch) {
  return {.steps = 1'000'000 + 100 * std::uint64_t{watch.weight()}, .bytes = std::size_t{1} << 26};
}
/// For those who ask in every frame: it judges again only if a transaction has ended since, and the level was not broken before.
Answer answer_now(const TransactionWatch& watch, const IsolationClaim& claim, std::span<const HostSpec> hosts);

}  // namespace netsplit::checkers

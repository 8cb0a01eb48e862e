#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "core/checkers/transactions/transaction_watch.h"

// A database's row in the table of a comparison.
namespace netsplit {

struct Score;

/// What a database has in place of the costs of a decision.
struct DatabaseScore {
  std::uint64_t aborts = 0;  ///< attempts that failed
  /// Medians before the first fault, retries included. Clients that are served fast do more, so each has its own median.
  struct Latency {
    Duration nearest{};   ///< the least of them
    Duration farthest{};  ///< the largest
  };
  std::optional<Latency> write_latency;  ///< of transactions that wrote
  std::optional<Latency> read_latency;   ///< of the others
  std::string_view level;                ///< of isolation: the weakest that it has promised; empty until that is judged
  checkers::Answer level_verdict = checkers::Answer::holds;
};

/// Follows all clients of one database.
class DatabaseTally {
 public:
  void invoked(OpId op, NodeId client, Time at, const Value& operation);
  /// `fault`: when the first one struck.
  void completed(OpId op, Time at, Outcome outcome, const Value& result, std::optional<Time> fault);
  void leaves(NodeId client, Time at);
  /// Judges the history once `steps` have added up to what that takes; true while there is more to do.
  bool judge(const checkers::TransactionWatch& watch, const std::vector<HostSpec>& hosts, std::uint64_t steps);
  void fill_in(Score& score, Time now, std::optional<Time> fault) const;

 private:
  /// Of the transactions that wrote, or of all.
  struct Service {
    Time last{};
    Duration longest_gap{};
  };
  struct Attempt {
    NodeId client = kNobody;
    Time began{};  ///< the transaction's first attempt
  };
  DatabaseScore score_;
  std::uint64_t commits_ = 0;
  std::map<std::pair<NodeId, std::uint32_t>, Time> began_;  ///< by connection
  std::map<OpId, Attempt> open_;
  std::map<NodeId, std::vector<Duration>> write_latencies_;
  std::map<NodeId, std::vector<Duration>> read_latencies_;
  Service writes_;
  Service all_;
  bool tried_to_write_ = false;
  Time last_end_{};
  std::size_t judged_ = 0;  ///< attempts that had ended
  std::uint64_t steps_saved_ = 0;
};

}  // namespace netsplit

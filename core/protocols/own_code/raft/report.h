#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "core/base/append_log.h"
#include "core/protocols/own_code/cluster.h"
#include "core/protocols/own_code/json.h"
#include "core/protocols/parts/raft/claims.h"

// What a user's Raft says about itself through reportRaft(). Nodes go by their numbers, and log indexes begin at 1.
namespace netsplit::own_code {

struct RaftEntry {
  std::uint64_t term = 0;
  std::uint64_t hash = 0;  ///< Of its whole JSON.
  std::string text;        ///< Shortened.
  std::string brief;       ///< Only its values: "write 1 3".
  bool operator==(const RaftEntry&) const = default;
};

enum class RaftRole : std::uint8_t { follower, candidate, leader };
inline constexpr std::string_view kRaftRoles[] = {"follower", "candidate", "leader"};

struct RaftState {
  std::uint64_t term = 0;
  std::optional<std::size_t> vote;
  RaftRole role = RaftRole::follower;
  std::size_t commit_index = 0;
  AppendLog<RaftEntry> log;

  /// 0 if the log has no such entry.
  std::uint64_t term_at(std::size_t index) const { return index >= 1 && index <= log.size() ? log[index - 1].term : 0; }
  raft::LogEnd log_end() const { return {term_at(log.size()), log.size()}; }
  bool leads(std::uint64_t of_term) const { return role == RaftRole::leader && term == of_term; }
  void describe(Describer& d) const;
  bool operator==(const RaftState&) const = default;
};

/// Emitted after an event that has changed the state.
struct RaftReport {
  static constexpr std::string_view kName = "own_code.raft_report";
  RaftState state;
  std::size_t unchanged = 0;  ///< So many entries at the start of the log are as in the last report.
  bool is_first = false;      ///< Since the program was started.
  Value message = {};         ///< The JsonMessage that was handled, if it was one.
  void describe(Describer&) const {}
  bool operator==(const RaftReport&) const = default;
};

/// Reads what runtime/raft_report.js has written. The text says what is wrong with it.
std::variant<RaftReport, std::string> read_raft_report(const Body& change, const std::optional<RaftState>& before,
                                                       const Cluster& cluster);
/// How many entries at the start of the log have the terms that they had before.
std::size_t entries_kept(const RaftState& before, const RaftReport& report);

}  // namespace netsplit::own_code

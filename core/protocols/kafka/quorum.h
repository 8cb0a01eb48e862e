#pragma once
#include <vector>

#include "core/protocols/kafka/settings.h"
#include "core/protocols/parts/raft/core.h"

// Raft in KRaft's pull form (KIP-595). Elections, the log and the rule for commits are the Raft core's. But the leader sends no
// entries of its own accord: followers fetch them, and the offset of a fetch is the acknowledgement of all before it. A leader
// announces itself with BeginQuorumEpoch to those that don't fetch.
// Simplified: the voters never change, and the log has no snapshots.
namespace netsplit::kafka {

struct QuorumFetch {
  static constexpr std::string_view kName = "quorum fetch";
  raft::Term epoch = 0;
  raft::Index offset = 0;  ///< so many entries it has
  raft::Term last_epoch = 0;
  raft::Index high_watermark = 0;
  void describe(Describer& d) const { d.number("offset", as_number(offset)); }
  bool operator==(const QuorumFetch&) const = default;
};

struct Quorum {
  struct Parked {
    NodeId voter = kNobody;
    QuorumFetch fetch;
    Time deadline{};
    bool operator==(const Parked&) const = default;
  };
  raft::Core core;
  Duration election_timeout{};
  Duration fetch_timeout{};
  std::vector<Parked> parked;  ///< at the leader
  QuorumFetch asked;           ///< a follower's latest fetch
  Time ask_again = kForever;   ///< unless it is answered

  void start(const ControllerConfig& config, const raft::Disk& disk, Turn& turn);
  bool receive(NodeId from, const Value& message, Turn& turn);
  void timeout(Timer timer, Turn& turn);
  /// REQUIRES: it leads.
  void propose(Value command, Turn& turn);
  /// At the end of each turn.
  void advance(Turn& turn);
  /// Fetches what follows this many entries.
  void fetch(raft::Index offset, Turn& turn);
  Duration fetch_wait() const { return std::min<Duration>(ms(500), fetch_timeout / 4); }
  bool operator==(const Quorum&) const = default;

 private:
  void on_fetch(NodeId from, const QuorumFetch& m, Turn& turn);
  void hear_leader(NodeId from, const raft::AppendEntries& entries, Turn& turn);
};

}  // namespace netsplit::kafka

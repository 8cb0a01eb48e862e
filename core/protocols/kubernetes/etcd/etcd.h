#pragma once
#include <vector>

#include "core/protocols/kubernetes/api_server/watchers.h"
#include "core/protocols/kubernetes/etcd/pod_counts.h"
#include "core/protocols/parts/raft/core.h"

// The cluster's store: Raft, a revision for each change, transactions that compare revisions, and watches (etcd's "API
// guarantees").
// Any member takes a request, forwards it to the leader, and answers once it has applied the entry itself.
// Simplified: reads go through the log; each write of a transaction has a revision of its own; only the last version of a key can
// be read; every member compacts its history by its own clock.
namespace netsplit::kubernetes {

/// The API request behind a transaction. Only monitors read it.
struct Purpose {
  Verb verb = Verb::get;
  Revision precondition = 0;  ///< The revision that the client required of the first op's object.
  Revision as_of = 0;
  bool operator==(const Purpose&) const = default;
};

/// Takes effect only if every key is at its expected revision.
struct Txn {
  static constexpr std::string_view kName = "txn";
  struct Op {
    enum class Action : std::uint8_t { compare, put, erase };
    Key key;
    Revision expected = 0;  ///< 0 expects that the key doesn't exist.
    Action action = Action::compare;
    Ref object;
    bool operator==(const Op&) const = default;
  };
  std::uint64_t id = 0;
  std::vector<Op> ops;
  Purpose purpose;
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const;
  bool operator==(const Txn&) const = default;
};

struct TxnResult {
  static constexpr std::string_view kName = "txn result";
  std::uint64_t id = 0;
  Status status = Status::ok;  ///< ok, conflict or unavailable.
  Revision revision = 0;       ///< The store's revision afterwards.
  std::vector<Ref> objects;    ///< The object of each op afterwards.
  void describe(Describer& d) const;
  bool operator==(const TxnResult&) const = default;
};

/// An entry of the log: a Txn or a List.
struct Proposal {
  static constexpr std::string_view kName = "proposal";
  NodeId member = kNobody;  ///< The member that got the request.
  NodeId client = kNobody;
  Value request;
  void describe(Describer& d) const { request.describe(d); }
  std::uint32_t wire_bytes() const { return request.bytes(); }
  bool operator==(const Proposal&) const = default;
};

/// Emitted by a member of etcd for each change that it applies to its store.
struct ChangeApplied {
  static constexpr std::string_view kName = "change applied";
  Purpose purpose;  ///< Empty for a write to a quota or a budget that is a side effect of the request.
  Change change;
  void describe(Describer& d) const;
  bool operator==(const ChangeApplied&) const = default;
};

struct Etcd {
  using Disk = raft::Disk;
  struct Config {
    std::vector<NodeId> members;
    Duration heartbeat_interval = 100ms;
    Duration election_timeout = 1s;
    Duration history = 5min;
    std::int64_t snapshot_count = 10'000;
    void options(Options& o);
    bool operator==(const Config&) const = default;
  };

  Config config;
  Disk disk;  ///< Read only at the start; after that, `core.disk` is current.
  raft::Core core;
  Cache store;
  Derived<PodCounts> pod_counts;
  Watchers watchers;
  std::vector<Proposal> awaiting_leader;  ///< wait for a leader

  void start(Outbox& out);
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer timer, Outbox& out);
  void describe(Describer& d) const;
  bool operator==(const Etcd&) const = default;

 private:
  void propose(Proposal proposal, Outbox& out);
  void catch_up(Outbox& out);
  TxnResult apply(const Txn& txn, Outbox& out);
};

}  // namespace netsplit::kubernetes

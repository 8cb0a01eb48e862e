#pragma once
#include <utility>

#include "core/protocols/cockroach/node.h"

// The node's side of the interfaces of its gateway, its evaluators and its Raft cores. Each object lives for one call.
namespace netsplit::cockroach {

inline constexpr Label kWakeEvaluator{"waiting requests"};
inline constexpr Label kLeaseExpires{"lease expires"};
inline constexpr Label kSideTransport{"side transport"};

inline constexpr Label kTookLease{"took an expired lease"};
inline constexpr Label kGaveLease{"transferred a lease"};
inline constexpr Label kSplitRange{"split a range"};
inline constexpr Label kMergedRange{"merged a range"};
inline constexpr Label kMovedReplicas{"moved replicas"};
inline constexpr Label kRequestFailed{"could not change a range"};
inline constexpr Label kClockError{"clock synchronization error"};

/// For the gateway, `range` is null. For an evaluator, it is a range for which Node::serves holds.
class NodeContext final : public Replica {
 public:
  NodeContext(Node& node, Range* range, Outbox& out) : node_(node), range_(range), out_(out) {}
  const NodeConfig& config() const override { return node_.config; }
  Outbox& out() override { return out_; }
  Timestamp now() override { return node_.now(out_); }
  RequestId send(KvRequest request) override;
  void cancel(RequestId id) override { node_.router.calls.erase(id); }
  bool global() const override { return node_.config.table_locality == TableLocality::global; }
  const Span& span() const override { return range_->state.where.span; }
  const RangeData& data() const override { return *range_->state.data; }
  Timestamp lease_start() const override { return range_->state.lease.start; }
  bool covers(Timestamp timestamp) const override {
    return timestamp < range_->lease_state->expiration - config().max_offset;
  }
  Timestamp closed() const override;
  ProposalId propose(Value batch) override { return node_.propose(*range_, std::move(batch), out_); }
  void answer(Caller caller, Value body) override;
  void wake_after(Duration wait) override { out_.arm({kWakeEvaluator, range_->state.where.id}, wait); }

 private:
  Node& node_;
  Range* range_;
  Outbox& out_;
};

/// The effects of one range's Raft core. Like all messages between nodes, Raft's carry a timestamp of the hybrid clock.
class ToRaft final : public raft::GroupEffects<Ranges> {
 public:
  ToRaft(Node& node, RangeId range, Outbox& out) : GroupEffects(node.ranges, range, out), node_(node) {}
  void send(NodeId to, Value message) override {
    out_.send(to, rpc::Raft{node_.now(out_), group_, std::move(message)});
  }

 private:
  Node& node_;
};

}  // namespace netsplit::cockroach

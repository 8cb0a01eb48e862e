#pragma once
#include <utility>

#include "core/protocols/cockroach/node.h"

// What a node lends, for one call, to the parts that it holds.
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

/// For the gateway, without a range; or for the evaluator of a range that `serves`.
class Desk final : public Replica {
 public:
  Desk(Node& node, Range* range, Outbox& out) : node_(node), range_(range), out_(out) {}
  const NodeConfig& config() const override { return node_.config; }
  Outbox& out() override { return out_; }
  Timestamp now() override { return node_.now(out_); }
  RequestId send(KvRequest request) override;
  void cancel(RequestId id) override { node_.router.calls.erase(id); }
  bool global() const override { return node_.config.table_locality == TableLocality::global; }
  void did(Deed deed) override { node_.deeds.push_back(std::move(deed)); }
  const Span& span() const override { return range_->state.where.span; }
  const RangeData& data() const override { return *range_->state.data; }
  Timestamp lease_start() const override { return range_->state.lease.start; }
  bool covers(Timestamp timestamp) const override {
    return timestamp < range_->tenure->expiration - config().max_offset;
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

/// For calls of one range's Raft core. Its notes are dropped: a thousand ranges would drown the story.
class ToRaft final : public raft::Effects {
 public:
  ToRaft(Node& node, RangeId range, Outbox& out) : node_(node), range_(range), out_(out) {}
  Time elapsed() const override { return out_.elapsed(); }
  void send(NodeId to, Value message) override {
    out_.send(to, rpc::Raft{node_.now(out_), range_, std::move(message)});
  }
  void arm(Timer timer, Duration lo, Duration hi) override { out_.arm({*timer.label, range_}, lo, hi); }
  void cancel(Timer timer) override { out_.cancel({*timer.label, range_}); }
  void sync(const raft::Disk& disk, Timer done) override {
    node_.writer.put(range_, disk);
    out_.sync(node_.writer.image, {*done.label, range_});
  }
  void note(const Label&, std::uint64_t) override {}

 private:
  Node& node_;
  RangeId range_;
  Outbox& out_;
};

}  // namespace netsplit::cockroach

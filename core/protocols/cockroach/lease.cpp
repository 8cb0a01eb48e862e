#include <algorithm>
#include <utility>

#include "core/protocols/cockroach/context.h"

// Leases (Taft et al., SIGMOD 2020, 2.2.1 and 4.1) and closed timestamps (3.5; the architecture documents, transaction layer).
// Whatever is read or closed under a lease lies below its expiration, and the next lease lets nothing be written there.
namespace netsplit::cockroach {

Lease Node::lease_for(NodeId holder, const Outbox& out) {
  const Timestamp start = now(out);
  return {holder, holder == out.self() ? life : cluster.find(holder)->life, 0, start, start + config.lease_duration};
}

/// To be asked before each call of the evaluator. In a lease's last `max_offset`, its stasis, another clock may be past its end.
bool Node::serves(Range& range, Outbox& out) {
  if (!range.tenure || !range.tenure->evaluator) return false;
  if (now(out) >= range.tenure->expiration - config.max_offset) {
    end_lease(range, {RangeChange::Kind::transfer}, out.self(), out);
    return false;
  }
  close_timestamp(*range.tenure, out);
  return true;
}

void Node::close_timestamp(Tenure& tenure, const Outbox& out) {
  const Time target = std::max(clock.latest.wall, out.now()) + closed_lead(config);
  tenure.closed.forward({std::min(target, tenure.expiration.wall - config.max_offset)});
}

void Node::follow_lease(Range& range, Outbox& out) {
  const RangeState& state = range.state;
  const Lease& lease = state.lease;
  if (range.tenure && range.tenure->sequence != lease.sequence) {
    const bool just_lost = lease.holder != out.self() && lease.sequence == range.tenure->sequence + 1;
    if (config.mutation == Mutation::serve_after_transfer && range.tenure->evaluator && just_lost) return;
    stop_serving(range, out);
    range.tenure.reset();
    --leases;
  }
  if (lease.holder != out.self() || lease.life != life || state.frozen || leased[state.where.id] >= lease.sequence)
    return;
  leased[state.where.id] = lease.sequence;
  ++leases;
  Tenure& tenure = range.tenure.emplace(Tenure{});
  tenure.sequence = lease.sequence;
  tenure.expiration = lease.expiration;
  tenure.closed = range.closed;
  tenure.counted_from = out.elapsed();
  tenure.evaluator.emplace(Evaluator{}).start(state.low_water);
}

void Node::stop_serving(Range& range, Outbox& out) {
  Tenure& tenure = *range.tenure;
  tenure.evaluator.reset();
  for (const Caller& caller : std::exchange(tenure.callers, {}))
    out.send(caller.node,
             rpc::Response{now(out), caller.id, rpc::Response::Kind::not_leaseholder, {}, {range.state.where}});
}

ProposalId Node::propose(Range& range, Value what, Outbox& out) {
  Tenure& tenure = *range.tenure;
  tenure.pending.push_back(
      Value::of(RangeCommand::of(tenure.sequence, ++tenure.number, tenure.closed, std::move(what))));
  flush(range, range.core, out);
  return tenure.number;
}

/// Commands wait until the leaseholder leads. In a new term all are proposed again, and their numbers keep them from counting twice.
void Node::flush(Range& range, raft::Core& core, Outbox& out) {
  Tenure& tenure = *range.tenure;
  if (std::exchange(tenure.term, core.disk.term) != core.disk.term) tenure.in_log = 0;
  ToRaft fx(*this, range.state.where.id, out);
  while (tenure.in_log < tenure.pending.size() && core.propose(tenure.pending[tenure.in_log], fx)) ++tenure.in_log;
}

/// It serves nothing from now on, so that the change can say how far it has. REQUIRES: there is an evaluator.
void Node::end_lease(Range& range, RangeChange change, NodeId next, Outbox& out) {
  Tenure& tenure = *range.tenure;
  change.lease = lease_for(next, out);
  change.low_water = std::max(tenure.evaluator->high_water(), tenure.closed);
  const bool goes_on = config.mutation == Mutation::serve_after_transfer && next != out.self() &&
                       change.kind == RangeChange::Kind::transfer;
  if (!goes_on) stop_serving(range, out);
  propose(range, Value::of(std::move(change)), out);
}

void Node::tick(Outbox& out) {
  out.arm({kSideTransport}, config.side_transport_interval);
  std::map<NodeId, rpc::Closed> updates;
  for (const RangeId id : ranges.ids()) {
    Range& range = *find(id);
    raft::Core& core = range.core;
    if (core.is_leader()) lead(range, core, out);
    if (core.is_leader() && range.state.frozen) ask_to_be_merged(range, out);
    if (!serves(range, out)) continue;
    Tenure& tenure = *range.tenure;
    if (tenure.pending.empty() && tenure.closed > range.closed) {
      range.closed = tenure.closed;
      range_deeds.push_back({RangeDeed::Kind::closed, id, core.applied, range.closed});
    }
    for (const auto* replicas : {&range.state.where.voters, &range.state.where.non_voters})
      for (const NodeId node : *replicas)
        if (node != out.self())
          updates[node].ranges.push_back({id, core.applied, core.disk.log.term_at(core.applied), range.closed});
    const Duration left = tenure.expiration.wall - clock.latest.wall;
    if (left <= config.lease_duration / 2 + config.side_transport_interval && tenure.extension <= range.state.number)
      tenure.extension =
          propose(range, Value::of(RangeChange{RangeChange::Kind::extend, lease_for(out.self(), out)}), out);
  }
  for (auto& [node, update] : updates) {
    update.clock = now(out);
    out.send(node, std::move(update));
  }
}

void Node::on_closed(const rpc::Closed& m, Outbox& out) {
  for (const rpc::Closed::Of& update : m.ranges) {
    Range* range = find(update.range);
    if (!range) continue;
    raft::Core& core = range->core;
    // The sender has applied that entry. A log that has it is the same up to there.
    if (update.index > core.commit && !core.is_leader() && core.disk.log.term_at(update.index) == update.term) {
      core.commit = update.index;
      catch_up(update.range, core, out);
    }
    if (core.applied >= update.index) range->closed.forward(update.closed);
  }
}

}  // namespace netsplit::cockroach

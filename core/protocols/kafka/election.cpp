#include "core/protocols/kafka/election.h"

namespace netsplit::kafka {
namespace {

/// It is over when all new replicas are in sync, and enough of the ISR is left without the old ones.
bool complete_reassignment(const Image& image, PartitionState& state) {
  const auto leaves = [&](NodeId id) { return !has(state.target, id); };
  std::vector<NodeId> isr = state.isr;
  std::erase_if(isr, leaves);
  if (state.target.empty() || isr.size() < std::min(image.min_isr(state), state.target.size()) ||
      std::any_of(state.adding.begin(), state.adding.end(), [&](NodeId id) { return !has(isr, id); }))
    return false;
  std::erase_if(state.elr, leaves);
  state.isr = std::move(isr);
  state.replicas = std::exchange(state.target, {});
  state.adding.clear();
  return true;
}

/// Below min.insync.replicas the high watermark stands still, so whoever leaves the ISR then has all that is committed.
void keep_eligible(const Image& image, const PartitionState& was, PartitionState& state) {
  if (!image.elr || state.isr.size() >= image.min_isr(state)) return state.elr.clear();
  for (const NodeId id : was.isr)
    if (!has(state.elr, id)) state.elr.push_back(id);
  std::erase_if(state.elr, [&](NodeId id) { return has(state.isr, id) || !has(state.replicas, id); });
}

}  // namespace

Elected change_partition(const Image& image, const PartitionState& was, PartitionState wants, Election election) {
  Elected result{std::move(wants)};
  PartitionState& state = result.state;
  const bool reassigned = complete_reassignment(image, state);
  keep_eligible(image, was, state);
  const auto first = [&](const auto& fits) {
    const auto at = std::find_if(state.replicas.begin(), state.replicas.end(), fits);
    return at == state.replicas.end() ? kNobody : *at;
  };
  const auto safe = [&](NodeId id) {
    return has(state.isr.empty() ? state.elr : state.isr, id) && image.is_active(id);
  };
  if (!safe(state.leader) || (election == Election::preferred && safe(state.replicas.front())))
    state.leader = first(safe);
  if (state.leader == kNobody) {
    if (image.elr && state.isr.empty() && state.elr.empty() && image.is_active(was.last_leader))
      state.leader = was.last_leader;
    else if (election == Election::unclean || image.topics[state.topic].config.unclean_leader_election)
      state.leader = first([&](NodeId id) { return image.is_active(id); });
    result.unclean = state.leader != kNobody;
  }
  if (result.unclean) state.elr.clear();
  if (result.unclean || std::erase(state.elr, state.leader) > 0) state.isr = {state.leader};
  if (state.isr.size() >= image.min_isr(state)) state.elr.clear();
  if (!image.elr && state.isr.empty()) state.isr = was.isr;  // The last replica standing is waited for.
  state.last_leader = state.leader != kNobody ? kNobody : was.leader != kNobody ? was.leader : was.last_leader;
  if (state.leader != was.leader || reassigned) ++state.leader_epoch;
  if (state != was) ++state.partition_epoch;
  return result;
}

}  // namespace netsplit::kafka

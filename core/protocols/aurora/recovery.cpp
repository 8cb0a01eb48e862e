// How an instance opens the volume: a read quorum promises a new epoch and tells what it has, and a write quorum records the
// truncation range and becomes complete up to the VDL. A change of the membership takes the same steps, but truncates nothing.
#include <algorithm>

#include "core/protocols/aurora/instance.h"

namespace netsplit::aurora {
namespace {

constexpr Label kTruncates{"truncates the log"};

constexpr Duration kFirstPatience = 1s;
constexpr Duration kMostPatience = 16s;

}  // namespace

void Instance::begin_recovery(Outbox& out) {
  close(out);
  stage = Stage::fencing;
  patience = std::clamp(2 * patience, kFirstPatience, kMostPatience);
  writing.volume.write() = {++highest_epoch, out.pick(std::uint64_t{1} << 48), appointment};
  fence(out);
}

void Instance::fence(Outbox& out) {
  writing.volume.write().membership = membership;
  writing.fencing = true;
  writing.promises.clear();
  writing.scl.clear();
  ask_for_promises(out);
}

void Instance::ask_for_promises(Outbox& out) const {
  std::vector<NodeId> nodes = membership.nodes();
  for (const auto& copies : membership.earlier)
    for (const Copy& copy : copies)
      if (std::find(nodes.begin(), nodes.end(), copy.node) == nodes.end()) nodes.push_back(copy.node);
  for (const NodeId node : nodes) out.send(node, Open{writing.volume});
}

void Instance::on_state(NodeId from, const SegmentState& m, Outbox& out) {
  highest_epoch = std::max(highest_epoch, m.promised->epoch);
  learn(m.promised->appointment, *m.membership, out);
  if (!appointed()) return;
  if (!m.promised->admits(*writing.volume)) {
    patience = {};
    return begin_recovery(out);
  }
  if (!writing.fencing || m.promised->epochs() != writing.volume->epochs()) return;
  const auto is_among = [&](const std::vector<Copy>& copies) { return find_copy(copies, from, m.identity) != nullptr; };
  if (!is_among(membership.copies) && std::none_of(membership.earlier.begin(), membership.earlier.end(), is_among))
    return;
  writing.promises.emplace(from, m);
  const auto has_quorum = [&](const std::vector<Copy>& copies) {
    std::size_t count = 0;
    for (const auto& promise : writing.promises)
      count += find_copy(copies, promise.first, promise.second.identity) != nullptr;
    return count >= (config.mutation == InstanceMutation::recover_from_one ? 1 : config.to_read());
  };
  if (has_quorum(membership.copies) && std::all_of(membership.earlier.begin(), membership.earlier.end(), has_quorum))
    on_read_quorum(out);
}

void Instance::on_read_quorum(Outbox& out) {
  std::vector<Extent> extents;
  extents.reserve(writing.promises.size());
  for (const auto& promise : writing.promises) extents.push_back(promise.second.extent);
  writing.promises.clear();
  writing.fencing = false;
  if (stage == Stage::writer) {
    // It may go on with its log only if nobody else has opened the volume meanwhile.
    if (newest_of(extents).owner != writing.volume->owner) return begin_recovery(out);
    return resend(writing.sent, out);
  }
  Recovered found = recover(extents);
  if (found.vcl > found.vdl) out.note(kTruncates, found.vcl - found.vdl);
  writing.volume.write().truncated = std::move(found.truncated);
  writing.recovered = writing.vcl = writing.vdl = writing.sent = writing.tail.floor = found.vdl;
  stage = Stage::truncating;
  recovery_began = out.elapsed();
  resend(writing.sent, out);
}

std::vector<NodeId> Instance::complete_to(Lsn lsn) const {
  std::vector<NodeId> nodes;
  for (const auto& [node, scl] : writing.scl)
    if (scl >= lsn) nodes.push_back(node);
  return nodes;
}

}  // namespace netsplit::aurora

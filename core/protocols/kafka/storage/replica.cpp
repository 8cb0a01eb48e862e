#include "core/protocols/kafka/storage/replica.h"

namespace netsplit::kafka {
namespace {

bool may_join_isr(const Replica::Follower& follower, const Image& image) {
  return image.is_active(follower.id) && image.registration(follower.id)->epoch == follower.broker_epoch;
}

}  // namespace

void Replica::lead(NodeId self, bool anew, Log& log, Time now) {
  if (anew) {
    epoch_start = log.end;
    log.begin_epoch(state.leader_epoch, log.end);
    followers.clear();
  }
  std::erase_if(followers, [&](const Follower& f) { return !has(state.replicas, f.id); });
  for (const NodeId id : state.replicas)
    if (id != self && std::none_of(followers.begin(), followers.end(), [&](const Follower& f) { return f.id == id; }))
      followers.push_back({.id = id, .caught_up = has(state.isr, id) ? now : -kLongest});
}

bool Replica::on_fetch(NodeId follower, BrokerEpoch epoch, Offset offset, const Log& log, const Image& image,
                       Time now) {
  const auto f =
      std::find_if(followers.begin(), followers.end(), [&](const Follower& each) { return each.id == follower; });
  if (f == followers.end() || epoch < f->broker_epoch) return false;
  if (offset >= log.end)
    f->caught_up = now;
  else if (f->leader_end != kNone && offset >= f->leader_end)
    f->caught_up = std::max(f->caught_up, f->fetched);
  // A proposal stays about the process that had caught up, however often it is sent (KIP-903).
  if (has(proposed, follower) && f->broker_epoch != kNone) epoch = f->broker_epoch;
  *f = {follower, epoch, offset, f->caught_up, now, log.end};
  // The high watermark of a new leader may be too low. All that an earlier one had committed lies before the epoch's start.
  if (!proposed.empty() || has(state.isr, follower) || offset < std::max(log.high_watermark, epoch_start) ||
      !may_join_isr(*f, image))
    return false;
  proposed = state.isr;
  proposed.push_back(follower);
  return true;
}

bool Replica::shrink_isr(const Log& log, Time now, Duration lag) {
  if (!proposed.empty()) return false;
  std::vector<NodeId> isr = state.isr;
  for (const Follower& f : followers)
    if (!f.is_caught_up(log.end, now, lag)) std::erase(isr, f.id);
  if (isr != state.isr) proposed = std::move(isr);
  return !proposed.empty();
}

bool Replica::advance_high_watermark(Log& log, const Image& image, Time now, Duration lag) const {
  if (state.isr.size() < image.min_isr(state)) return false;
  Offset least = written(log);
  // The controller may have made the change already, or never make it: both ISRs count. So does one that is about to join.
  for (const Follower& f : followers)
    if (f.end < least &&
        (has(state.isr, f.id) || has(proposed, f.id) || (f.is_caught_up(log.end, now, lag) && may_join_isr(f, image))))
      least = f.end;
  if (least <= log.high_watermark) return false;
  log.set_high_watermark(least);
  return true;
}

Error Replica::refuses(Epoch leader_epoch) const {
  if (hosted && leader_epoch != kNone && leader_epoch != state.leader_epoch)
    return leader_epoch < state.leader_epoch ? Error::fenced_leader_epoch : Error::unknown_leader_epoch;
  return leads ? Error::none : Error::not_leader_or_follower;
}

}  // namespace netsplit::kafka

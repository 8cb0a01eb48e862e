#include "core/protocols/kafka/clients/membership.h"

namespace netsplit::kafka {

void Membership::start(const ConsumerSettings& settings, Turn& turn) {
  self = {settings.group, turn.nonce(), for_node(settings.instance, turn.out.self())};
  subscription = {self.id, self.instance, split_list(settings.topics)};
  heartbeat_interval = settings.heartbeat_interval;
}

void Membership::join(Partitions owned) {
  stage = Stage::joining;
  must_join = false;
  subscription.owned = std::move(owned);
}

void Membership::reconciled(bool revoked, const ConsumerSettings& settings, Turn& turn) {
  subscription.owned = subscription.had = *std::exchange(target, {});
  subscription.generation = self.epoch;
  if (settings.protocol == GroupProtocol::consumer)
    next_heartbeat = turn.now;
  else if (revoked)
    must_join = true;
}

void Membership::step_out(Stage next) {
  stage = next;
  fresh = lost = must_join = true;
  target.reset();
  subscription.owned.clear();
}

/// A static member of a classic group says nothing, so that its place is kept until its session ends.
void Membership::leave(const ConsumerSettings& settings, Turn& turn) {
  if (stage == Stage::outside || stage == Stage::leaving || stage == Stage::failed) return;
  step_out(settings.protocol == GroupProtocol::classic && !self.instance.empty() ? Stage::outside : Stage::leaving);
  ask_after = turn.now;
}

void Membership::refused(Error error, Epoch epoch, Turn& turn) {
  if (epoch != self.epoch || stage == Stage::outside || stage == Stage::leaving || stage == Stage::failed) return;
  if (error == Error::fenced_instance_id || error == Error::unreleased_instance_id ||
      error == Error::inconsistent_group_protocol) {
    failure = error;
    step_out(Stage::failed);
  } else if (error == Error::unknown_member_id || error == Error::illegal_generation ||
             error == Error::fenced_member_epoch) {
    step_out(Stage::outside);
    ask_after = turn.now + ms(1);
  } else if (error == Error::rebalance_in_progress && stage == Stage::member) {
    must_join = true;
  }
}

bool Membership::ask(NodeId coordinator, const ClientSettings& common, const ConsumerSettings& settings,
                     Cluster& cluster, Turn& turn) {
  if (stage == Stage::outside || stage == Stage::failed || !turn.passed(ask_after) ||
      (stage == Stage::member && !turn.passed(next_heartbeat)))
    return false;
  const auto send = [&](auto request, Duration timeout) {
    cluster.calls.send(coordinator, Lane::group, std::move(request), {timeout}, turn);
  };
  next_heartbeat = turn.now + heartbeat_interval;
  if (stage == Stage::leaving) {
    send(LeaveGroup{{}, self}, common.request_timeout);
  } else if (settings.protocol == GroupProtocol::consumer) {
    if (stage == Stage::joining) self.epoch = 0;
    // What it has been given counts as its own before it has begun to read it.
    Partitions owned = subscription.owned;
    if (target) owned.insert(owned.end(), target->begin(), target->end());
    send(
        ConsumerGroupHeartbeat{
            {}, self, settings.max_poll_interval, settings.remote_assignor, subscription.topics, owned},
        common.request_timeout);
  } else if (stage == Stage::joining) {
    send(
        JoinGroup{
            {}, self, fresh, settings.session_timeout, settings.max_poll_interval, settings.assignors(), subscription},
        std::max<Duration>(common.request_timeout, settings.max_poll_interval + 5s));
  } else if (stage == Stage::syncing) {
    send(SyncGroup{{}, self, std::exchange(assignments, {})}, common.request_timeout);
  } else {
    send(GroupHeartbeat{{}, self}, std::min(common.request_timeout, settings.session_timeout));
  }
  return true;
}

void Membership::on_ended(const Ended& ended, const ClientSettings& common, const Image& image, Turn& turn) {
  if (ended.request.as<LeaveGroup>()) stage = Stage::outside;
  if (stage == Stage::outside || stage == Stage::leaving || stage == Stage::failed) return;
  if (ended.error != Error::none) {
    if (stage == Stage::syncing) stage = Stage::joining;
    if (coordinator_moved(ended.error) || stage == Stage::joining)
      next_heartbeat = ask_after = turn.now + common.retry_backoff;
    return refused(ended.error, self.epoch, turn);
  }
  if (const auto* joined = ended.response.as<Joined>()) {
    stage = Stage::syncing;
    fresh = false;
    self.epoch = joined->generation;
    std::vector<Partitions> hands = assign(joined->assignor, joined->members, image);
    for (std::size_t i = 0; i < hands.size(); ++i)
      assignments.emplace_back(joined->members[i].member, std::move(hands[i]));
  } else if (const auto* given = ended.response.as<Assignment>()) {
    const bool classic = stage == Stage::syncing;
    stage = Stage::member;
    self.epoch = given->epoch;
    if (!classic) heartbeat_interval = given->heartbeat_interval;
    next_heartbeat = turn.now + heartbeat_interval;
    target = classic || given->partitions != subscription.owned ? std::optional(given->partitions) : std::nullopt;
  }
}

}  // namespace netsplit::kafka

#include "core/protocols/kubernetes/api_server/flow_control.h"

#include <algorithm>
#include <array>

namespace netsplit::kubernetes {
namespace {

// exempt, leader-election, node-high with system, workload-high, workload-low; global-default and catch-all have the rest
constexpr std::array<std::int64_t, 5> kLevelShares{0, 10, 70, 40, 100};
constexpr std::int64_t kAllShares = 245;
constexpr std::size_t kLongestQueue = 300;  // queueLengthLimit times handSize

std::int64_t nominal_seats(const FlowConfig& config, User user) {
  return (config.seats * kLevelShares[static_cast<std::size_t>(user)] + kAllShares - 1) / kAllShares;
}

}  // namespace

bool FlowControl::arrive(const FlowConfig& config, User user, NodeId client, Ticket ticket) {
  if (!config.priority_and_fairness && user != User::admin) {
    std::int64_t in_flight = 0;
    for (const Level& each : levels) in_flight += each.taken;
    if (in_flight >= config.seats) return false;
  }
  std::deque<Ticket>& queue = level(user).queues[client];
  if (queue.size() >= kLongestQueue) return false;
  queue.push_back(ticket);
  return true;
}

std::optional<std::uint64_t> FlowControl::next(const FlowConfig& config, User user) {
  Level& own = level(user);
  if (own.queues.empty()) return std::nullopt;
  auto turn = own.queues.upper_bound(own.served);
  if (turn == own.queues.end()) turn = own.queues.begin();
  const Ticket ticket = turn->second.front();
  const std::int64_t limit = nominal_seats(config, user);
  if (config.priority_and_fairness && user != User::admin && own.taken > 0 && own.taken + ticket.seats > limit)
    return std::nullopt;
  own.taken += ticket.seats;
  own.served = turn->first;
  withdraw(user, own.served, ticket.job);
  return ticket.job;
}

void FlowControl::withdraw(User user, NodeId client, std::uint64_t job) {
  std::deque<Ticket>& queue = level(user).queues.at(client);
  queue.erase(std::find_if(queue.begin(), queue.end(), [&](const Ticket& t) { return t.job == job; }));
  if (queue.empty()) level(user).queues.erase(client);
}

std::int64_t seats_for(const FlowConfig& config, User user, std::size_t objects) {
  if (!config.priority_and_fairness) return 1;
  const std::int64_t nominal = nominal_seats(config, user);
  const std::int64_t hand_size = user == User::leader_election ? 4 : 6;
  const std::int64_t most = std::min((nominal * 15 + 99) / 100, nominal / hand_size);
  return std::clamp<std::int64_t>(std::min((as_number(objects) + 99) / 100, most), 1, 10);
}

}  // namespace netsplit::kubernetes

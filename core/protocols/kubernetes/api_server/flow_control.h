#pragma once
#include <deque>
#include <map>
#include <optional>
#include <vector>

#include "core/protocols/kubernetes/messages.h"

// API Priority and Fairness (KEP-1040): each priority level has its share of the seats, and the clients within a level take turns.
// Simplified: the levels are the suggested ones, nobody borrows seats, and each client has a queue of its own.
namespace netsplit::kubernetes {

struct FlowConfig {
  bool priority_and_fairness = true;
  std::int64_t seats = 600;
  bool operator==(const FlowConfig&) const = default;
};

struct FlowControl {
  struct Ticket {
    std::uint64_t job = 0;
    std::int64_t seats = 1;
    bool operator==(const Ticket&) const = default;
  };
  struct Level {
    std::int64_t taken = 0;
    std::map<NodeId, std::deque<Ticket>> queues;
    NodeId served = kNobody;  ///< The client that was served last.
    bool operator==(const Level&) const = default;
  };
  std::vector<Level> levels = std::vector<Level>(5);  ///< Indexed by User.

  /// Queues a job, which `next` returns when its turn comes. Returns false if it is rejected.
  bool arrive(const FlowConfig& config, User user, NodeId client, Ticket ticket);
  /// The next job of that level that may begin. It holds its seats until `release`.
  std::optional<std::uint64_t> next(const FlowConfig& config, User user);
  void release(User user, std::int64_t seats) { level(user).taken -= seats; }
  /// Removes a job that has not begun.
  void withdraw(User user, NodeId client, std::uint64_t job);
  Level& level(User user) { return levels[static_cast<std::size_t>(user)]; }
  bool operator==(const FlowControl&) const = default;
};

/// A list takes one seat for every hundred objects, but at most ten, and at most about 15% of its level's seats.
std::int64_t seats_for(const FlowConfig& config, User user, std::size_t objects);

}  // namespace netsplit::kubernetes

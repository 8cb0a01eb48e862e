#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "core/protocols/alertmanager/messages.h"
#include "core/sim/role.h"

// The person on call, who gets notifications and remembers what they said.
namespace netsplit::alertmanager {

struct PagerConfig {
  std::string receivers;
  void options(Options& o);
  bool operator==(const PagerConfig&) const = default;
};

struct Pager {
  using Config = PagerConfig;

  /// The last firing of an alert that the person has heard of.
  struct Firing {
    Time starts{};
    Time seen{};  ///< The latest flush that told of it.
    bool resolved = false;
    bool operator==(const Firing&) const = default;
  };
  using Firings = std::map<promql::Labels, Firing>;
  /// What the notifications of one group have said.
  struct Thread {
    Firings firings;
    Time paged_at{};                           ///< Of the last page that was no duplicate; on the monotonic clock.
    std::map<NodeId, std::uint64_t> last_ids;  ///< By server, to tell a retry from a new notification.
    bool operator==(const Thread&) const = default;
  };

  Config config;
  Firings known;                            ///< Through any receiver.
  std::map<std::uint64_t, Thread> threads;  ///< By Notification::group.
  std::uint64_t pages = 0;                  ///< Notifications with an alert that fires.
  std::uint64_t duplicates = 0;             ///< Those of them that had no news and were no reminder.
  std::uint64_t resolved = 0;               ///< Firings whose end the person has heard of.

  void start(Outbox&) {}
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer, Outbox&) {}
  void describe(Describer& d) const;
  /// Whether the person has heard of this firing, if not of its end.
  bool knows(const FlushedAlert& alert) const;
  bool operator==(const Pager&) const = default;

 private:
  void read(const Notification& notification, Thread& thread, Outbox& out);
};

}  // namespace netsplit::alertmanager

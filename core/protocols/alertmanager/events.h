#pragma once
#include <cstdint>
#include <string_view>

#include "core/protocols/alertmanager/messages.h"

// What the roles tell the monitor of their claims (Outbox::emit).
namespace netsplit::alertmanager {

struct GroupCreated {
  static constexpr std::string_view kName = "alert group created";
  std::uint32_t group = 0;
  std::size_t route = 0;
  Duration age{};  ///< Of its first alert.
  Time elapsed{};  ///< The server's monotonic clock.
  void describe(Describer&) const {}
  bool operator==(const GroupCreated&) const = default;
};

/// A flush has dropped the muted alerts, and goes on with these.
struct AlertsPassed {
  static constexpr std::string_view kName = "alerts passed";
  std::uint32_t group = 0;
  std::vector<FlushedAlert> alerts;
  Time now{};
  Time elapsed{};
  void describe(Describer&) const {}
  bool operator==(const AlertsPassed&) const = default;
};

/// A server has decided to send this.
struct NotificationMade {
  static constexpr std::string_view kName = "notification made";
  Notification notification;
  std::optional<LogEntry> previous;
  void describe(Describer&) const {}
  bool operator==(const NotificationMade&) const = default;
};

struct NotificationTaken {
  static constexpr std::string_view kName = "notification taken";
  std::uint64_t id = 0;
  void describe(Describer&) const {}
  bool operator==(const NotificationTaken&) const = default;
};

struct NotificationLogged {
  static constexpr std::string_view kName = "notification logged";
  std::uint64_t id = 0;
  void describe(Describer&) const {}
  bool operator==(const NotificationLogged&) const = default;
};

}  // namespace netsplit::alertmanager

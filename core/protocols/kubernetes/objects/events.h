#pragma once
#include <string>
#include <utility>

#include <cstdint>
#include <optional>
#include "core/base/append_log.h"
#include "core/protocols/kubernetes/objects/object.h"

// Simplified: an event is not an API object, but stays with the component that reports it. kubectl gathers events from all nodes.
namespace netsplit::kubernetes {

/// What an event about a failed probe says, for those who explain it.
struct ProbeFailure {
  enum class Probe : std::uint8_t { startup, readiness, liveness };
  enum class Result : std::uint8_t { refused, timed_out, error };

  std::string container;
  Probe probe = Probe::readiness;
  Result result = Result::refused;
  bool stops_container = false;
  bool operator==(const ProbeFailure&) const = default;
};

struct Event {
  Time at{};  ///< Wall clock.
  Key about;
  bool warning = false;
  std::string reason;  ///< "FailedScheduling"
  std::string message;
  std::string source;  ///< "default-scheduler"
  std::optional<ProbeFailure> failed_probe = {};
  std::string refusal = {};  ///< The answer of the API server to a write that failed.
  bool operator==(const Event&) const = default;
};

struct Events {
  static constexpr std::size_t kKept = 1000;
  AppendLog<Event> latest;

  void record(Event event) {
    latest.push_back(std::move(event));
    if (latest.size() > kKept) latest.drop_front(1);
  }
  bool operator==(const Events&) const = default;
};

}  // namespace netsplit::kubernetes

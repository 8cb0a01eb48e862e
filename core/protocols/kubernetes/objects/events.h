#pragma once
#include <string>
#include <utility>

#include "core/base/append_log.h"
#include "core/protocols/kubernetes/objects/object.h"

// Simplified: an event is not an API object, but stays with the component that reports it. kubectl gathers events from all nodes.
namespace netsplit::kubernetes {

struct Event {
  Time at{};  ///< Wall clock.
  Key about;
  bool warning = false;
  std::string reason;  ///< "FailedScheduling"
  std::string message;
  std::string source;  ///< "default-scheduler"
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

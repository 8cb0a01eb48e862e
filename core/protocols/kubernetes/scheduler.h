#pragma once
#include "core/protocols/kubernetes/client.h"
#include "core/protocols/kubernetes/events.h"

namespace netsplit::kubernetes {

struct Scheduler {
  struct Config {
    ConnectionConfig api;
    void options(Options& o) { api.options(o); }
    bool operator==(const Config&) const = default;
  };
  Config config;
  Events events;

  void start(Outbox&) {}
  bool receive(NodeId, const Value&, Outbox&) { return false; }
  void timeout(Timer, Outbox&) {}
  void describe(Describer&) const {}
  bool operator==(const Scheduler&) const = default;
};

}  // namespace netsplit::kubernetes

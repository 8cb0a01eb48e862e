#pragma once
#include "core/protocols/kubernetes/applications.h"
#include "core/protocols/kubernetes/client.h"
#include "core/protocols/kubernetes/events.h"

namespace netsplit::kubernetes {

struct WorkerNode {
  struct Config {
    std::vector<NodeId> members;
    Machine machine;
    NetworkConfig network;
    void options(Options& o) { machine.api.options(o); }
    bool operator==(const Config&) const = default;
  };
  Config config;
  Events events;

  void start(Outbox&) {}
  bool receive(NodeId, const Value&, Outbox&) { return false; }
  void timeout(Timer, Outbox&) {}
  void describe(Describer&) const {}
  bool operator==(const WorkerNode&) const = default;
};

}  // namespace netsplit::kubernetes

#pragma once
#include <map>
#include <set>
#include <string>
#include <utility>

#include "core/contracts/service.h"
#include "core/protocols/kubernetes/network/kube_proxy.h"
#include "core/protocols/kubernetes/objects/events.h"
#include "core/protocols/parts/deadlines.h"

// A load balancer or ingress controller outside the nodes. It watches the endpoints of one Service, learns of changes late, and
// sends each request straight to a pod.
// Simplified: no Ingress object, hosts or paths; no retries, and no health checks of its own.
namespace netsplit::kubernetes {

struct Ingress {
  struct Config {
    ConnectionConfig api;
    std::string service;
    std::string space = "default";
    Duration propagation = 1s;
    Duration request_timeout = 60s;
    void options(Options& o);
    bool operator==(const Config&) const = default;
  };
  struct Passed {
    NodeId from = kNobody;
    std::uint64_t id = 0;
    Time deadline{};
    bool operator==(const Passed&) const = default;
  };

  Config config;
  Events events;
  KubeProxy proxy;
  std::uint64_t last_id = 0;
  std::map<std::uint64_t, Passed> passed;
  std::set<std::pair<Time, std::uint64_t>> deadlines;
  DeadlineTimer deadline_timer;
  std::int64_t ok = 0;
  std::int64_t failed = 0;
  std::int64_t unrouted = 0;  ///< Failed requests for which there was no endpoint.

  void start(Outbox& out);
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer timer, Outbox& out);
  void describe(Describer& d) const;
  bool operator==(const Ingress&) const = default;

 private:
  Key service_key() const { return {Kind::service, config.space, config.service}; }
  void pass_on(NodeId from, service::Request request, Outbox& out);
  void answer(service::Reply reply, Outbox& out);
};

}  // namespace netsplit::kubernetes

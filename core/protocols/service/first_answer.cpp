#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "core/contracts/spec_roles.h"
#include "core/protocols/parts/service/routes.h"
#include "core/protocols/parts/service/service.h"
#include "core/protocols/service/client.h"
#include "core/protocols/service/health.h"
#include "core/protocols/service/probe_parts.h"

namespace netsplit::service {
namespace {

/// A shorter wait is no outage in any run that is long enough for such steps.
constexpr Duration kSlowSteps = 1s;

/// About the longest that a draw takes, but for the tail of an unbounded distribution.
Duration longest_usual(const Distribution& time) {
  const auto sample = std::max_element(time.samples.begin(), time.samples.end());
  return std::max({time.a, time.b, sample == time.samples.end() ? Duration{} : *sample});
}

/// The slowest route of each service, added up: no request needs longer unless it waits for something.
Duration longest_work(const WorldSpec& spec) {
  Duration sum{};
  const ServiceConfig* previous = nullptr;
  for_each_of<Service>(spec, [&](NodeId, const Service& service) {
    const ServiceConfig& config = service.config;
    if (previous && previous->steps == config.steps) return;  // a replica
    previous = &config;
    Duration slowest{};
    const auto add = [&](const Route* route) {
      Duration own{};
      for (StepRange range = steps_of(config, route); range.first < range.end; ++range.first)
        own += std::min<Duration>(longest_usual(config.steps[range.first].time), 1h);
      slowest = std::max(slowest, own);
    };
    add(nullptr);
    for (const Route& route : config.routes) add(&route);
    sum += slowest;
  });
  return sum;
}

}  // namespace

HealthProbe first_answer_probe(const WorldSpec& spec) {
  const Duration work = longest_work(spec);
  if (work <= kSlowSteps) return {};
  struct Waiting {
    NodeId node = kNobody;
    Time since = kForever;
  };
  std::vector<Waiting> clients;
  for_each_of<Client>(spec, [&](NodeId id, const Client&) { clients.push_back({id}); });
  return [clients, work](const World& world, ProbeReport& report) mutable {
    for (Waiting& waiting : clients) {
      const auto* client = running<Client>(world, waiting.node);
      if (!client || client->begun == 0 || client->ok + client->failed + client->unknown > 0) continue;
      waiting.since = std::min(waiting.since, world.now());
      if (world.now() - waiting.since > work) continue;
      report.raise(
          {.kind = kNotCheckedKind,
           .subject = world.host(waiting.node).name,
           .node = waiting.node,
           .tolerated = kForever,
           .starting = true},
          [&] {
            return Diagnosis{fmt::format("{} waits for its first answer, and the services' steps can take that long",
                                         called(waiting.node))};
          });
    }
  };
}

}  // namespace netsplit::service

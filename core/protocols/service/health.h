#pragma once
#include "core/contracts/health_probe.h"
#include "core/sim/world.h"

// Each of these is empty if the scenario has nothing for it to look at.
namespace netsplit::service {

/// All of the following, load balancers that keep using a failing backend, and callers that keep an empty answer to a lookup.
HealthProbe health_probe(const WorldSpec& spec);

/// What users suffer although their requests succeed: substitute answers, and optional steps that fail.
HealthProbe degradation_probe(const WorldSpec& spec);
/// Clients whose first request is still under way, where the steps of services are slow enough to explain that.
HealthProbe first_answer_probe(const WorldSpec& spec);
/// Clients whose requests take far longer than their steps and links need.
HealthProbe needed_time_probe(const WorldSpec& spec);
/// Requests of one path that fail while others succeed, and paths that a service does not know.
HealthProbe route_probe(const WorldSpec& spec);
/// Services that crash or do not get ready, and load balancers whose checks of a path have taken out every server.
HealthProbe readiness_probe(const WorldSpec& spec);
/// Services that were killed at their memory limit, or close idle connections too early.
HealthProbe limits_probe(const WorldSpec& spec);
/// Lasting connections that overload some servers and leave others idle.
HealthProbe connection_probe(const WorldSpec& spec);

}  // namespace netsplit::service

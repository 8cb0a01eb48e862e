#pragma once
#include <optional>
#include <vector>

#include "core/protocols/kubernetes/messages.h"
#include "core/protocols/kubernetes/objects/cluster_objects.h"
#include "core/protocols/kubernetes/objects/policies.h"
#include "core/sim/outbox.h"

// Dynamic admission control. A webhook is a pod that gets a request; its changes to the object are not modelled.
namespace netsplit::kubernetes {

/// The webhooks to call, in rounds: each mutating one alone, then all validating ones together. A webhook with a URL is left out,
/// because it always admits.
std::vector<std::vector<Webhook>> webhooks_for(const Request& request, const Cache& cache);

/// One of the ready endpoints of a service, drawn at random.
std::optional<Endpoint> ready_endpoint_of(const Key& service, const Cache& cache, Outbox& out);

}  // namespace netsplit::kubernetes

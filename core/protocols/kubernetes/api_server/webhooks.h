#pragma once
#include <optional>
#include <vector>

#include "core/protocols/kubernetes/messages.h"
#include "core/protocols/kubernetes/objects/cluster_objects.h"
#include "core/protocols/kubernetes/objects/policies.h"
#include "core/sim/outbox.h"

// Dynamic admission control. A webhook is a pod that is asked; what it would change in the object is not modelled.
namespace netsplit::kubernetes {

/// In rounds: each mutating one alone, and then all validating ones together. One with a URL is left out: it always agrees.
std::vector<std::vector<Webhook>> webhooks_for(const Request& request, const Cache& cache);

/// One of the ready endpoints of a service, drawn at random.
std::optional<Endpoint> ready_endpoint_of(const Key& service, const Cache& cache, Outbox& out);

}  // namespace netsplit::kubernetes

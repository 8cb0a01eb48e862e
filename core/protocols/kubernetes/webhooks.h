#pragma once
#include <optional>
#include <vector>

#include "core/protocols/kubernetes/cluster_objects.h"
#include "core/protocols/kubernetes/messages.h"
#include "core/protocols/kubernetes/policies.h"
#include "core/sim/outbox.h"

// Dynamic admission control. A webhook is a pod that is asked; what it would change in the object is not modelled.
namespace netsplit::kubernetes {

/// Those that have to agree to a request, the mutating ones first. Requests about webhook configurations need none.
std::vector<Webhook> webhooks_for(const Request& request, const Cache& cache);

/// One of the ready endpoints of a service, drawn at random.
std::optional<Endpoint> ready_endpoint_of(const Key& service, const Cache& cache, Outbox& out);

}  // namespace netsplit::kubernetes

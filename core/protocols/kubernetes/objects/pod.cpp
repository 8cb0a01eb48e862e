#include "core/protocols/kubernetes/objects/pod.h"

#include <algorithm>

namespace netsplit::kubernetes {

Qos qos_of(const PodSpec& spec) {
  bool any = false;
  bool guaranteed = true;
  for (const auto* containers : {&spec.init_containers, &spec.containers})
    for (const Container& c : *containers) {
      any = any || c.requests != Resources{} || c.limits != Resources{};
      guaranteed = guaranteed && c.limits.cpu > 0 && c.limits.memory > 0 && c.requests == c.limits;
    }
  return !any ? Qos::best_effort : guaranteed ? Qos::guaranteed : Qos::burstable;
}

Resources total_of(const PodSpec& spec, Resources Container::*which) {
  Resources running;
  Resources peak;
  const auto raise = [&](const Resources& r) { peak = {std::max(peak.cpu, r.cpu), std::max(peak.memory, r.memory)}; };
  for (const Container& c : spec.init_containers) {
    raise(running + c.*which);
    if (c.sidecar) running = running + c.*which;
  }
  for (const Container& c : spec.containers) running = running + c.*which;
  raise(running);
  return peak;
}

}  // namespace netsplit::kubernetes

#pragma once
#include <cstdint>

#include "core/protocols/kubernetes/kubectl/kubectl.h"
#include "core/text/patch.h"

namespace netsplit::kubernetes::remedies {

/// From best to worst.
enum class Safety : std::uint8_t { safe, needs_kind, unsafe, erases_data };

/// Of a patch to a workload, or to its autoscaler or budget. The drill and `cure` both ask this.
Safety safety_of(const Patch& fields, const WorkloadSummary& workload);

}  // namespace netsplit::kubernetes::remedies

#pragma once
#include <vector>

#include "core/protocols/kubernetes/manifests/cross_checks.h"

namespace netsplit::kubernetes {

/// The PodDisruptionBudgets that would block every drain, or that protect nothing. A run without a drain shows neither.
std::vector<InputCaveat> caveats_about_budgets(const ManifestObjects& objects);

}  // namespace netsplit::kubernetes

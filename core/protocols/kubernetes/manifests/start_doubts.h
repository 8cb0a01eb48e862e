#pragma once
#include <utility>
#include <vector>

#include "core/protocols/kubernetes/manifests/manifest_field.h"
#include "core/protocols/kubernetes/objects/pod.h"

namespace netsplit::kubernetes {

/// Finds what keeps a real kubelet from starting or ending a pod that starts or ends here. Reading a pod's spec removes the values that show it, so
/// this looks at them first.
class StartDoubts {
 public:
  /// REQUIRES: the containers of `spec` have not been read yet.
  explicit StartDoubts(const ManifestField& spec);
  /// Reports the doubts. Puts fixed values in place of the removed ones, so that the imported scenario has the same doubts.
  void report(const ManifestField& spec, const PodSpec& pod) const;

 private:
  Yaml* root_context_ = nullptr;  ///< A securityContext that takes part in asking for root and forbidding it.
  std::vector<std::pair<Yaml*, bool>> endless_commands_;  ///< True for an init container, false for a Job.
};

}  // namespace netsplit::kubernetes

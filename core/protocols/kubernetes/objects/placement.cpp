#include "core/protocols/kubernetes/objects/placement.h"

#include <algorithm>

namespace netsplit::kubernetes {

bool Placement::selects(const Object& node) const {
  const auto fits = [&](const Selector& selector) { return matches(selector, *node.labels); };
  return (only_node.empty() || only_node == node.key.name) && fits(node_selector) &&
         (required_nodes.empty() || std::any_of(required_nodes.begin(), required_nodes.end(), fits));
}

bool Placement::tolerates(const Taint& taint) const {
  return std::any_of(tolerations.begin(), tolerations.end(), [&](const Toleration& t) { return t.tolerates(taint); });
}

}  // namespace netsplit::kubernetes

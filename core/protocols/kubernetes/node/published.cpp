#include "core/protocols/kubernetes/node/published.h"

#include "core/protocols/kubernetes/node/worker_node.h"

namespace netsplit::kubernetes {

const queue::Happenings* published_by_pods(const Role& role) {
  const auto* node = role.as<WorkerNode>();
  return node ? &node->applications.latest : nullptr;
}

}  // namespace netsplit::kubernetes

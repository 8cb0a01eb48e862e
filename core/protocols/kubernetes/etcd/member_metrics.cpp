#include "core/protocols/kubernetes/etcd/etcd.h"
#include "core/protocols/kubernetes/metrics.h"
#include "core/protocols/parts/raft/etcd_metrics.h"
#include "core/sim/world.h"

namespace netsplit::kubernetes {
namespace {

void collect_etcd_metrics(const World& world, NodeId node, metrics::Writer& out) {
  raft::write_etcd_metrics(world.role(node).as<Etcd>()->core, out);
}

}  // namespace

const metrics::Exporter kEtcdMetrics{"etcd", &parts::is_role<Etcd>, &collect_etcd_metrics, raft::kEtcdMetricNames};

}  // namespace netsplit::kubernetes

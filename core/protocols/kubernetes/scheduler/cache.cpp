#include "core/protocols/kubernetes/scheduler/cache.h"

#include <algorithm>

#include "core/protocols/kubernetes/objects/workloads.h"

namespace netsplit::kubernetes::scheduling {
namespace {

constexpr Resources kDefaultRequests{100, 200 * kMebibyte};

template <class... Parts>
std::uint64_t hash_of_all(const Parts&... parts) {
  Hasher h;
  (hash_into(h, parts), ...);
  return h.value();
}

std::vector<Tenant>::iterator place_of(std::vector<Tenant>& tenants, Uid uid) {
  return std::partition_point(tenants.begin(), tenants.end(), [&](const Tenant& t) { return t.uid < uid; });
}

std::string label_or_nothing(const Object& node, std::string_view key) {
  const auto at = node.labels->find(key);
  return at == node.labels->end() ? "" : at->second;
}

}  // namespace

Tenant tenant_of(const Ref& pod) {
  const PodSpec& spec = pod_spec(*pod);
  const auto or_default = [](const Container& c) {
    return Resources{c.requests.cpu ? c.requests.cpu : kDefaultRequests.cpu,
                     c.requests.memory ? c.requests.memory : kDefaultRequests.memory};
  };
  Resources running;
  Resources peak;
  for (const auto* containers : {&spec.init_containers, &spec.containers})
    for (const Container& c : *containers) {
      const Resources with = running + or_default(c);
      peak = {std::max(peak.cpu, with.cpu), std::max(peak.memory, with.memory)};
      if (c.sidecar || containers == &spec.containers) running = with;
    }
  return {pod, pod->uid, spec.priority, total_of(spec), peak};
}

void Fleet::forget_layout() {
  known_order.clear();
  topologies.clear();
  likings.clear();
}

void Fleet::trim() {
  if (topologies.size() > 64 || likings.size() > 256) forget_layout();
  if (services.size() > 4096) services.clear();
}

Slot Fleet::slot_for(const std::string& name) {
  const auto [at, added] = slots.try_emplace(name);
  if (!added) return at->second;
  if (vacant.empty()) {
    vacant.push_back(static_cast<Slot>(sites.size()));
    sites.emplace_back();
    forget_layout();
  }
  at->second = vacant.back();
  vacant.pop_back();
  sites[at->second].name = Frozen(name);
  return at->second;
}

void Fleet::vacate(Slot slot) {
  const Site& site = sites[slot];
  if (site.node || !site.tenants.empty() || !site.nominees.empty()) return;
  slots.erase(*site.name);
  vacant.push_back(slot);
}

void Fleet::set_node(const std::string& name, const Ref& node) {
  const Slot slot = slot_for(name);
  Site& site = sites[slot];
  if (!site.node || !node || site.node->labels != node->labels) forget_layout();
  const NodeStatus& status = node_status(*node);
  for (const auto& [image, bytes] : status.images) ++images[image].nodes;
  for (const auto& [image, bytes] : node_status(*site.node).images) {
    const auto at = images.find(image);
    at->second.bytes[slot] = 0;
    if (--at->second.nodes == 0) images.erase(at);
  }
  for (const auto& [image, bytes] : status.images) {
    Numbers& by_slot = images[image].bytes;
    by_slot.resize(sites.size());
    by_slot[slot] = bytes;
  }
  site.restricted = node_spec(*node) != NodeSpec{};
  site.allocatable = status.allocatable;
  site.most_pods = status.most_pods;
  site.node = node;
  vacate(slot);
}

void Fleet::count(const Tenant& tenant, Slot slot, int sign) {
  Site& site = sites[slot];
  site.requested = sign > 0 ? site.requested + tenant.requests : site.requested - tenant.requests;
  site.non_zero = sign > 0 ? site.non_zero + tenant.non_zero : site.non_zero - tenant.non_zero;
  priorities[tenant.priority] += sign;
  if (priorities[tenant.priority] == 0) priorities.erase(tenant.priority);
  const Object& pod = *tenant.pod;
  const std::vector<PodAffinityTerm>& affinities = pod_spec(pod).placement.affinities;
  const std::uint64_t id = hash_of_all(pod.key.space, pod.labels, pod.is_terminating(), affinities);
  Cohort& cohort = cohorts[id];
  auto share = std::partition_point(cohort.shares.begin(), cohort.shares.end(),
                                    [&](const Cohort::Share& s) { return s.slot < slot; });
  if (share == cohort.shares.end() || share->slot != slot) share = cohort.shares.insert(share, {slot});
  share->pods += sign;
  if (share->pods == 0) cohort.shares.erase(share);
  if (!cohort.sample) {
    cohort.sample = tenant.pod;
    for (const auto& [key, value] : *pod.labels) labelled[hash_of_all(key, value)].insert(id);
    if (!affinities.empty()) with_affinities.insert(id);
  } else if (cohort.shares.empty()) {
    for (const auto& [key, value] : *pod.labels) {
      const std::uint64_t label = hash_of_all(key, value);
      labelled[label].erase(id);
      if (labelled[label].empty()) labelled.erase(label);
    }
    with_affinities.erase(id);
    cohorts.erase(id);
  }
}

void Fleet::add(const Ref& pod, const std::string& node) {
  const Slot slot = slot_for(node);
  std::vector<Tenant>& tenants = sites[slot].tenants;
  count(*tenants.insert(place_of(tenants, pod->uid), tenant_of(pod)), slot, 1);
}

void Fleet::remove(Uid pod, const std::string& node) {
  const auto known = slots.find(node);
  if (known == slots.end()) return;
  const Slot slot = known->second;
  std::vector<Tenant>& tenants = sites[slot].tenants;
  const auto at = place_of(tenants, pod);
  if (at == tenants.end() || at->uid != pod) return;
  count(*at, slot, -1);
  tenants.erase(at);
  vacate(slot);
}

void Fleet::nominate(const Ref& pod, const std::string& from, const std::string& to) {
  if (!from.empty()) {
    const Slot slot = slot_for(from);
    std::erase_if(sites[slot].nominees, [&](const Tenant& t) { return t.uid == pod->uid; });
    vacate(slot);
  }
  if (to.empty()) return;
  const Slot slot = slot_for(to);
  sites[slot].nominees.insert(place_of(sites[slot].nominees, pod->uid), tenant_of(pod));
}

void Fleet::notice(const Change& change) {
  const Key& key = change.object().key;
  if (key.kind == Kind::node) set_node(key.name, change.after);
  if (key.kind == Kind::service) services.clear();
  if (key.kind != Kind::pod) return;
  remove(change.before->uid, change.before->node);
  if (!change.after->node.empty() && !is_finished(*change.after)) add(change.after, change.after->node);
}

const Site* Fleet::find(const std::string& name) const {
  const auto at = slots.find(name);
  return at != slots.end() && sites[at->second].node ? &sites[at->second] : nullptr;
}

const std::vector<Slot>& Fleet::order() {
  if (!known_order.empty()) return known_order;
  std::map<std::string, std::vector<Slot>> zones;
  for (const auto& [name, slot] : slots)
    if (const Ref& node = sites[slot].node)
      zones[label_or_nothing(*node, kRegionLabel) + '/' + label_or_nothing(*node, kZoneLabel)].push_back(slot);
  for (std::size_t turn = 0; !zones.empty(); ++turn)
    for (auto zone = zones.begin(); zone != zones.end();) {
      known_order.push_back(zone->second[turn]);
      zone = turn + 1 == zone->second.size() ? zones.erase(zone) : std::next(zone);
    }
  return known_order;
}

const Topology& Fleet::topology(const std::string& key) {
  const auto [at, added] = topologies.try_emplace(key);
  Topology& t = at->second;
  if (!added) return t;
  std::map<std::string, Slot> domains;
  for (const Site& site : sites) {
    const auto label = site.node->labels->find(key);
    const auto next = static_cast<Slot>(domains.size() + 1);
    t.domain.push_back(label == site.node->labels->end() ? 0 : domains.try_emplace(label->second, next).first->second);
  }
  t.size = domains.size() + 1;
  return t;
}

const Numbers& Fleet::liking(const Placement& p) {
  const auto [at, added] = likings.try_emplace(hash_of_all(p.node_selector, p.required_nodes, p.preferred_nodes));
  if (!added) return at->second;
  const Placement anywhere{p.node_selector, p.required_nodes};
  for (const Site& site : sites) {
    std::int64_t sum = 0;
    for (const PreferredNodes& term : p.preferred_nodes)
      if (!term.selector.empty() && matches(term.selector, *site.node->labels)) sum += term.weight;
    at->second.push_back(site.node && anywhere.selects(*site.node) ? sum : -1);
  }
  return at->second;
}

std::vector<const Cohort*> Fleet::selected(const Selector& selector) const {
  const std::set<std::uint64_t>* fewest = nullptr;
  for (const Requirement& r : selector) {
    if (r.op != Requirement::Operator::in || r.values.size() != 1) continue;
    const auto at = labelled.find(hash_of_all(r.key, r.values[0]));
    if (at == labelled.end()) return {};
    if (!fewest || at->second.size() < fewest->size()) fewest = &at->second;
  }
  std::vector<const Cohort*> found;
  const auto consider = [&](const Cohort& cohort) {
    if (matches(selector, *cohort.sample->labels)) found.push_back(&cohort);
  };
  if (fewest)
    for (const std::uint64_t id : *fewest) consider(cohorts.find(id)->second);
  else
    for (const auto& [id, cohort] : cohorts) consider(cohort);
  return found;
}

Selector Fleet::default_selector(const Object& pod, const Cache& cache) {
  const auto [at, added] = services.try_emplace(hash_of_all(pod.key.space, pod.labels));
  if (added)
    for (const auto& [key, service] : cache.all(Kind::service, pod.key.space))
      if (const Selector& own = service->spec.as<ServiceSpec>().selector; matches(own, *pod.labels))
        at->second.insert(at->second.end(), own.begin(), own.end());
  Selector selector = at->second;
  if (pod.owner.kind == Kind::replica_set || pod.owner.kind == Kind::stateful_set) {
    const Ref owner = cache.find(pod.owner_key());
    selector.insert(selector.end(), workload_spec(*owner).selector.begin(), workload_spec(*owner).selector.end());
  }
  return selector;
}

}  // namespace netsplit::kubernetes::scheduling

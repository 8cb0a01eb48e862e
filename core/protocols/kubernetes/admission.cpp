// The admission plugins that are on by default: NamespaceLifecycle, TaintNodesByCondition, Priority, DefaultTolerationSeconds and
// ResourceQuota.
#include "core/protocols/kubernetes/cluster_objects.h"
#include "core/protocols/kubernetes/policies.h"
#include "core/protocols/kubernetes/registry.h"

namespace netsplit::kubernetes {
namespace {

bool forbid(const Object& object, const std::string& why, Deciding& d) {
  return d.refuse(Status::forbidden, qualified(object.key) + " is forbidden: " + why);
}

std::optional<PriorityClassSpec> priority_class_named(const std::string& name, Deciding& d) {
  if (name == "system-cluster-critical") return PriorityClassSpec{2'000'000'000};
  if (name == "system-node-critical") return PriorityClassSpec{2'000'001'000};
  if (!name.empty()) {
    const Ref named = d.read({Kind::priority_class, {}, name});
    return named ? std::optional(named->spec.as<PriorityClassSpec>()) : std::nullopt;
  }
  for (const auto& [key, object] : d.cache.all(Kind::priority_class))
    if (object->spec.as<PriorityClassSpec>().global_default) return object->spec.as<PriorityClassSpec>();
  return PriorityClassSpec{};
}

std::string quota_amount(const std::string& name, std::int64_t amount) {
  return name + '=' +
         (name.ends_with("cpu")      ? cpu_text(amount)
          : name.ends_with("memory") ? memory_text(amount)
                                     : std::to_string(amount));
}

bool charge_quota(const Object& pod, const Object& quota, Deciding& d) {
  const Quota usage = quota_usage(pod_spec(pod));
  Quota used = quota.status.as<Quota>();
  for (const auto& [name, hard] : quota.spec.as<Quota>().amounts) {
    const auto wanted = usage.amounts.find(name);
    if (wanted == usage.amounts.end()) continue;
    if (wanted->second == 0) return forbid(pod, "failed quota: " + quota.key.name + ": must specify " + name, d);
    const auto counted = used.amounts.find(name);
    if (counted == used.amounts.end()) return forbid(pod, "status unknown for quota: " + quota.key.name, d);
    if (counted->second + wanted->second > hard)
      return forbid(pod,
                    "exceeded quota: " + quota.key.name + ", requested: " + quota_amount(name, wanted->second) +
                        ", used: " + quota_amount(name, counted->second) + ", limited: " + quota_amount(name, hard),
                    d);
    counted->second += wanted->second;
  }
  Object next = quota;
  next.status = Stanza::of(std::move(used));
  if (next != quota) d.put(std::move(next));
  return true;
}

}  // namespace

Quota quota_usage(const PodSpec& spec) {
  const Resources requests = total_of(spec);
  const Resources limits = total_of(spec, &Container::limits);
  return {{{"pods", 1},
           {"requests.cpu", requests.cpu},
           {"requests.memory", requests.memory},
           {"limits.cpu", limits.cpu},
           {"limits.memory", limits.memory}}};
}

bool complete_pod(Object& pod, Deciding& d) {
  PodSpec spec = pod_spec(pod);
  const auto priority = priority_class_named(spec.priority_class, d);
  if (!priority) return forbid(pod, "no PriorityClass with name " + spec.priority_class + " was found", d);
  spec.priority = priority->value;
  spec.preempts = priority->preempts;
  const auto tolerate = [&](std::string_view key, Duration lasts) {
    if (!spec.placement.tolerates({std::string(key), {}, Taint::Effect::no_execute}))
      spec.placement.tolerations.push_back({std::string(key), true, {}, Taint::Effect::no_execute, lasts});
  };
  tolerate(kNotReadyTaint, d.config.not_ready_toleration);
  tolerate(kUnreachableTaint, d.config.unreachable_toleration);
  if (pod.node.empty()) pod.node = spec.node_name;
  pod.spec = Stanza::of(std::move(spec));
  return true;
}

bool admit(Object& object, Deciding& d) {
  if (d.cache.find({Kind::name_space, {}, object.key.space})->is_terminating())
    return forbid(
        object, "unable to create new content in namespace " + object.key.space + " because it is being terminated", d);
  if (object.key.kind == Kind::name_space) {
    Labels labels = *object.labels;
    labels["kubernetes.io/metadata.name"] = object.key.name;
    object.labels = Frozen(std::move(labels));
  }
  if (object.key.kind == Kind::node) {
    NodeSpec spec = node_spec(object);
    spec.taints.push_back({std::string(kNotReadyTaint), {}, Taint::Effect::no_schedule});
    object.spec = Stanza::of(std::move(spec));
  }
  if (object.key.kind != Kind::pod) return true;
  if (!complete_pod(object, d)) return false;
  for (const auto& [key, cached] : d.cache.all(Kind::resource_quota, object.key.space))
    if (const Ref quota = d.read(key); quota && !charge_quota(object, *quota, d)) return false;
  return true;
}

}  // namespace netsplit::kubernetes

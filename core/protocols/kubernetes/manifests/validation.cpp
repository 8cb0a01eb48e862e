#include "core/protocols/kubernetes/manifests/validation.h"

#include <algorithm>

#include "core/base/ascii.h"
#include "core/k8s/workloads.h"
#include "core/protocols/kubernetes/manifests/api_types.h"

namespace netsplit::kubernetes {
namespace {

void validate_annotations(const ManifestField& metadata) {
  check_api_fields(metadata, "annotations:{string} finalizers:[string]");
  for (const ManifestField& annotation : metadata["annotations"].members()) {
    // Unlike a label's key, this one may have capitals in its prefix.
    annotation.expect_label_key(lower_case(annotation.value().key));
  }
}

void validate_name(const ManifestField& name, Kind kind) {
  const std::string text = name.name(kind == Kind::stateful_set);
  if (text.empty()) return;
  if (kind == Kind::service && text[0] <= '9') name.invalid("a DNS-1035 label must start with an alphabetic character");
  // A Job's name becomes the value of a label, and a CronJob adds 11 characters for its Jobs.
  const std::size_t longest = kind == Kind::job ? 63 : kind == Kind::cron_job ? 52 : 253;
  if (text.size() > longest) name.invalid("must be no more than " + std::to_string(longest) + " characters");
  if (kind == Kind::priority_class && text.starts_with("system-") &&
      !is_one_of(text, "system-cluster-critical system-node-critical"))
    name.refuse("Forbidden: priority class names with 'system-' prefix are reserved for system use only");
}

void validate_template(const ManifestField& spec, const ManifestField& pod) {
  validate_annotations(pod["metadata"]);
  validate_pod_spec(pod["spec"], spec["volumeClaimTemplates"]);
  if (const ManifestField ephemeral = pod["spec"]["ephemeralContainers"]; !ephemeral.items().empty())
    ephemeral.refuse("Forbidden: ephemeral containers not allowed in pod template");
}

void validate_workload(const ManifestField& spec, const ManifestField& pod) {
  check_api_fields(spec,
                   "serviceName:label volumeClaimTemplates:[PersistentVolumeClaim] ordinals:Ordinals "
                   "persistentVolumeClaimRetentionPolicy:ClaimRetention");
  validate_selector(spec["selector"]);
  validate_template(spec, pod);
  if (const ManifestField deadline = pod["spec"]["activeDeadlineSeconds"])
    deadline.refuse("Forbidden: activeDeadlineSeconds is not supported in the pods of this kind");
}

void validate_job(const ManifestField& spec, const ManifestField& pod) {
  check_api_fields(spec,
                   "completionMode:NonIndexed|Indexed podFailurePolicy:FailurePolicy backoffLimitPerIndex:count "
                   "maxFailedIndexes:count podReplacementPolicy:Failed|TerminatingOrFailed manualSelector:bool "
                   "selector:LabelSelector");
  validate_template(spec, pod);
  const ManifestField labels = spec["selector"]["matchLabels"];
  const bool exported = labels["controller-uid"] || labels["batch.kubernetes.io/controller-uid"];
  if (!labels.members().empty() && !exported && !spec["manualSelector"].flag())
    spec["selector"].invalid("`selector` not auto-generated; remove it");
  const ManifestField mode = spec["completionMode"];
  if (mode.scalar() == "Indexed" && spec["parallelism"] && !spec["completions"])
    spec["completions"].refuse("Required value: when completion mode is Indexed");
  if (spec["backoffLimitPerIndex"] && mode.scalar() != "Indexed" && !mode.is_left_out())
    spec["backoffLimitPerIndex"].invalid("requires indexed completion mode");
  if (const ManifestField restart = pod["spec"]["restartPolicy"];
      spec["podFailurePolicy"] && restart.scalar() != "Never")
    restart.invalid("only \"Never\" is supported when podFailurePolicy is specified");
}

void validate_node_port(const ManifestField& port, const std::string& type) {
  const std::int64_t number = port.whole(0);
  if (number == 0) return;
  if (type == "ClusterIP") port.refuse("Forbidden: may not be used when `type` is 'ClusterIP'");
  if (number < 30'000 || number > 32'767)
    port.invalid("provided port is not in the valid range. The range of valid ports is 30000-32767");
  ManifestReading& reading = port.reading();
  const std::string service = reading.subject + " in " + reading.space;
  if (const std::string& owner = reading.node_ports.emplace(number, service).first->second; owner != service)
    port.invalid("provided port is already allocated, to " + owner);
}

void validate_service_ports(const ManifestField& spec, const std::string& type) {
  const std::vector<ManifestField> ports = spec["ports"].items();
  std::set<std::string> names;
  std::set<std::string> numbers;
  std::set<std::string> node_ports;
  for (const ManifestField& port : ports) {
    check_api_fields(port, "name:label protocol:TCP|UDP|SCTP appProtocol");
    if (ports.size() > 1 && port["name"].scalar().empty() && !port["name"].is_left_out())
      port["name"].refuse("Required value: a Service with several ports must name each");
    expect_unique(port["name"], port["name"].scalar(), names);
    if (!port["protocol"].is_left_out())
      expect_unique(port, std::string(port["port"].scalar()) + '/' + port["protocol"].text("TCP"), numbers);
    // A targetPort of 0 stands for the port itself.
    if (port["targetPort"].scalar() != "0") check_api_type(port["targetPort"], "port");
    validate_node_port(port["nodePort"], type);
    if (const ManifestField node_port = port["nodePort"]; node_port.whole(0) != 0)
      expect_unique(node_port, std::string(node_port.scalar()) + '/' + port["protocol"].text("TCP"), node_ports);
  }
}

void validate_service(const ManifestField& spec) {
  check_api_fields(spec,
                   "clusterIP externalIPs:[string] sessionAffinity:ClientIP|None sessionAffinityConfig:AffinityConfig "
                   "loadBalancerIP loadBalancerSourceRanges:[string] externalName externalTrafficPolicy:Cluster|Local "
                   "healthCheckNodePort:count ipFamilies:[IPv4|IPv6] allocateLoadBalancerNodePorts:bool "
                   "ipFamilyPolicy:PreferDualStack|RequireDualStack|SingleStack loadBalancerClass trafficDistribution");
  const std::string type = spec["type"].text("ClusterIP");
  validate_service_ports(spec, type);
  const ManifestField address = spec["clusterIP"];
  if (address.scalar() == "None" && is_one_of(type, "NodePort LoadBalancer"))
    address.invalid("may not be set to 'None' for " + type + " services");
  if (address.scalar() != "None" &&
      address.scalar().find_first_not_of("0123456789abcdefABCDEF.:") != std::string_view::npos)
    address.invalid("must be a valid IP address, or None");
  if (type == "ExternalName") spec["externalName"].required();
  if (const ManifestField policy = spec["externalTrafficPolicy"];
      !policy.scalar().empty() && type == "ClusterIP" && !spec["externalIPs"])
    policy.invalid("may only be set for externally-accessible services");
  if (const ManifestField ranges = spec["loadBalancerSourceRanges"]; !ranges.items().empty() && type != "LoadBalancer")
    ranges.refuse("Forbidden: may only be used when `type` is 'LoadBalancer'");
}

void validate_metrics(const ManifestField& metrics) {
  for (const ManifestField& metric : metrics.items()) {
    std::string source = metric["type"].text();
    if (source.empty()) continue;
    source[0] = static_cast<char>(source[0] - 'A' + 'a');
    if (!metric[source]) metric[source].refuse("Required value: must populate information for the given metric source");
  }
}

void validate_webhooks(const ManifestField& webhooks) {
  std::set<std::string> names;
  for (const ManifestField& webhook : webhooks.items()) {
    check_api_fields(webhook, "sideEffects:None|NoneOnDryRun matchPolicy:Equivalent|Exact");
    expect_unique(webhook["name"], webhook["name"].scalar(), names);
    // Manifests that are written for a scenario may leave out what only a real call needs.
    if (!webhook.reading().from_user_file) continue;
    check_api_fields(webhook, "sideEffects! admissionReviewVersions!:[string]");
    if (const std::string_view name = webhook["name"].scalar(); std::count(name.begin(), name.end(), '.') < 2)
      webhook["name"].invalid("should be a domain with at least three segments separated by dots");
  }
}

void validate_data_keys(const ManifestField& manifest) {
  for (const std::string_view list : words_in("data stringData binaryData"))
    for (const ManifestField& entry : manifest[list].members())
      if (entry.value().key.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_.") !=
          std::string::npos)
        entry.refuse("Invalid value: a valid config key must consist of alphanumeric characters, '-', '_' or '.'");
}

}  // namespace

void expect_unique(const ManifestField& field, std::string_view value, std::set<std::string>& seen) {
  if (!value.empty() && !seen.emplace(value).second)
    field.refuse("Duplicate value: \"" + std::string(value.substr(0, 100)) + '"');
}

void validate_manifest(const ManifestField& manifest, Kind kind) {
  validate_name(manifest["metadata"]["name"], kind);
  validate_annotations(manifest["metadata"]);
  const ManifestField spec = manifest["spec"];
  const auto pod = [&] { return k8s::pod_template(manifest, names_of(kind).kind); };
  switch (kind) {
    case Kind::pod: validate_pod_spec(spec, spec["volumeClaimTemplates"]); break;
    case Kind::replica_set:
    case Kind::deployment:
    case Kind::stateful_set:
    case Kind::daemon_set: validate_workload(spec, pod()); break;
    case Kind::job: validate_job(spec, pod()); break;
    case Kind::cron_job: validate_job(spec["jobTemplate"]["spec"], pod()); break;
    case Kind::service: validate_service(spec); break;
    case Kind::autoscaler: validate_metrics(spec["metrics"]); break;
    case Kind::disruption_budget: validate_selector(spec["selector"]); break;
    case Kind::resource_quota: check_api_fields(spec, "hard:{quantity}"); break;
    case Kind::validating_webhooks:
    case Kind::mutating_webhooks: validate_webhooks(manifest["webhooks"]); break;
    default: break;
  }
}

void validate_unmodelled(const ManifestField& manifest) {
  const std::string kind = manifest["kind"].text();
  if (!is_one_of(kind, "ConfigMap Secret ServiceAccount PersistentVolumeClaim Ingress NetworkPolicy")) return;
  check_api_type(manifest, kind);
  const ManifestField metadata = manifest["metadata"].required();
  if (!metadata["generateName"]) metadata["name"].required().name();
  metadata["namespace"].name(true);
  metadata["labels"].labels();
  validate_annotations(metadata);
  validate_data_keys(manifest);
}

}  // namespace netsplit::kubernetes

#include "core/mesh/mesh.h"

#include <algorithm>
#include <set>
#include <tuple>

#include "core/mesh/reading/reading.h"
#include "core/mesh/routing/headless.h"

namespace netsplit::mesh {
namespace {

using Reach = Caveat::Reach;

void set_product(Objects& objects, Product product) {
  objects.product = product;
  if (product != Product::istio) return;
  RetryPolicy& retry = objects.default_route.retry;
  retry.retries = 2;
  retry.on_connect_failure = true;
  retry.avoids_tried_hosts = true;
  retry.on_grpc = "unavailable,cancelled";
}

bool has_linkerd_mark(const Datum& value) {
  if (value.key.find("linkerd.io/") != std::string::npos)
    return is_mesh_annotation(value.key) && value.text != "disabled";
  return std::any_of(value.items.begin(), value.items.end(), has_linkerd_mark);
}

void choose_product(Objects& objects, const std::vector<Document>& documents) {
  bool istio = false, linkerd = false;
  for (const Document& document : documents) {
    istio |= document.product == Product::istio;
    linkerd |= document.product == Product::linkerd || has_linkerd_mark(document.yaml);
  }
  set_product(objects, linkerd && !istio ? Product::linkerd : Product::istio);
  if (istio && linkerd)
    objects.caveats.push_back({{.space = std::string(kRootSpace)},
                               "The files have settings of both Istio and Linkerd, and only Istio's were read",
                               Reach::space});
}

void flag_sidecar(Objects& objects, const Node& spec) {
  bool sees_all = spec["egress"].items().empty();
  for (const Node& egress : spec["egress"].items())
    sees_all |= !egress["port"] && has_text(egress["hosts"].texts(), "*/*");
  if (!sees_all) objects.add_caveat(spec["egress"], "a proxy that sees only some hosts is not simulated", Reach::run);
  for (const char* field : {"ingress", "inboundConnectionPool"})
    if (spec[field]) objects.add_caveat(spec[field], "this setting is not modelled", Reach::inbound);
}

void flag_traffic_policy(Objects& objects, const Node& policy, bool is_in_cluster) {
  if (const Node mode = policy["tls"]["mode"]; is_in_cluster && (mode.is("SIMPLE") || mode.is("MUTUAL")))
    objects.add_caveat(mode, "TLS with certificates from outside the mesh is not modelled", Reach::rule);
  if (const Node simple = policy["loadBalancer"]["simple"]; simple.is("PASSTHROUGH"))
    objects.add_caveat(simple, "calls that pass the balancer by are not modelled", Reach::rule);
  for (const Node& port : policy["portLevelSettings"].items()) flag_traffic_policy(objects, port, is_in_cluster);
}

void read_destination_rule(Objects& objects, const Node& spec) {
  const std::string host = full_host(spec["host"].text(), spec.document().origin.space);
  if (spec["workloadSelector"])
    objects.add_caveat(spec["workloadSelector"], "a rule for only some callers is not modelled", Reach::hosts, {host});
  else
    objects.host_rules.push_back({&spec.document(), host, spec["exportTo"].texts()});
  const bool is_in_cluster = hosts_overlap(host, "*.svc.cluster.local");
  flag_traffic_policy(objects, spec["trafficPolicy"], is_in_cluster);
  for (const Node& subset : spec["subsets"].items())
    flag_traffic_policy(objects, subset["trafficPolicy"], is_in_cluster);
}

void read_settings(Objects& objects, const Document& document) {
  for (const Origin& field : document.unmodelled) {
    const bool is_in_rule = document.kind == Kind::destination_rule || field.field.find('[') != std::string::npos;
    objects.caveats.push_back({field, "this setting is not modelled", is_in_rule ? Reach::rule : Reach::space});
  }
  for (const Origin& field : document.unsimulated)
    objects.caveats.push_back({field, "this setting is not simulated", Reach::run});
  objects.ignored.insert(objects.ignored.end(), document.ignored.begin(), document.ignored.end());
  const Node spec = document.spec();
  switch (document.kind) {
    case Kind::harmless: objects.ignored.push_back(document.origin.kind); break;
    case Kind::unmodelled:
      objects.add_caveat(
          document.root(), document.origin.kind == "RequestAuthentication" ? kJwtNotRead : "this kind is not modelled",
          is_one_of(document.origin.kind, "RequestAuthentication HTTPLocalRateLimitPolicy") ? Reach::inbound
                                                                                            : Reach::space);
      break;
    case Kind::mesh_config:
      for (const Node& setting : spec["meshConfig"].items()) {
        objects.add_caveat(setting, "settings for the whole mesh are not modelled", Reach::space);
        objects.caveats.back().origin.line = document.origin.line;
      }
      break;
    case Kind::sidecar: flag_sidecar(objects, spec); break;
    case Kind::destination_rule: read_destination_rule(objects, spec); break;
    case Kind::service_entry:
      for (const Node& host : spec["hosts"].items())
        if (spec["workloadSelector"] || host.text().ends_with(".svc.cluster.local"))
          objects.add_caveat(host, "a ServiceEntry for workloads in the cluster is not modelled", Reach::hosts,
                             {host.text()});
      break;
    default: break;
  }
}

void take_documents(Objects& objects, std::vector<Document> documents) {
  std::vector<Document> manifests;
  std::map<std::tuple<std::string, std::string, std::string, std::size_t>, Document*> by_age;
  for (Document& document : documents) {
    for (const StrayMark& mark : document.stray_marks)
      if (mark.product == objects.product) objects.stray_marks.push_back(mark);
    if (document.kind == Kind::manifest && !is_service_or_namespace(document))
      manifests.push_back(std::move(document));
    else if (document.product.value_or(objects.product) != objects.product)
      objects.ignored.push_back(document.origin.kind);
    else
      by_age[{document.created, document.origin.name, document.origin.space, by_age.size()}] = &document;
  }
  for (const auto& entry : by_age) objects.documents.push_back(std::move(*entry.second));
  read_services(objects);
  read_workloads(objects, manifests);
}

void read_objects(Objects& objects, std::span<const std::string> files, const ReadOptions& options) {
  StandIns stand_ins;
  std::vector<Document> documents = load_documents(files, options, objects.refusals, stand_ins);
  if (options.product)
    set_product(objects, *options.product);
  else
    choose_product(objects, documents);
  take_documents(objects, std::move(documents));
  for (const Document& document : objects.documents) read_settings(objects, document);
  read_virtual_services(objects);
  read_gateway_api_routes(objects);
  read_service_profiles(objects);
  read_peer_authentications(objects);
  read_istio_policies(objects);
  read_linkerd_policies(objects);
  flag_detours_to_headless(objects);
  std::set<std::string> said;
  std::erase_if(objects.caveats, [&](const Caveat& caveat) { return !said.insert(caveat.sentence()).second; });
  std::vector<Caveat> distinct = objects.caveats;
  drop_repeated(distinct);
  for (const Caveat& caveat : distinct) objects.caveat_sentences.push_back(caveat.sentence());
  std::erase_if(objects.ignored, [&](const std::string& name) { return !said.insert(name).second; });
}

}  // namespace

ReadOptions stated_options(std::optional<std::string_view> product, std::optional<std::string_view> sidecars) {
  ReadOptions options;
  if (product) options.product = product == "istio" ? Product::istio : Product::linkerd;
  if (sidecars) options.unmarked = sidecars == "all" ? DataPlane::sidecar : DataPlane::none;
  return options;
}

Mesh::Mesh(Product product) {
  const auto objects = std::make_shared<Objects>();
  set_product(*objects, product);
  objects_ = objects;
}

std::variant<Mesh, ReadError> Mesh::read(std::span<const std::string> files, std::optional<Product> product) {
  return read_with(files, {.product = product});
}

std::variant<Mesh, ReadError> Mesh::read_with(std::span<const std::string> files, const ReadOptions& options) try {
  const auto objects = std::make_shared<Objects>();
  read_objects(*objects, files, options);
  if (!options.lists_refusals && !objects->refusals.empty()) return error_of(objects->refusals.front());
  Mesh mesh;
  mesh.objects_ = objects;
  objects->unmarked = options.unmarked ? *options.unmarked : plane_of_unmarked(mesh);
  for (Pods& pods : objects->pods)
    if (mesh.data_plane(pods.workload) == DataPlane::sidecar) add_injected_labels(mesh.product(), pods);
  return mesh;
} catch (const Unreadable& unreadable) {
  return unreadable.error;
}

Product Mesh::product() const { return objects_->product; }
const std::vector<std::string>& Mesh::caveats() const { return objects_->caveat_sentences; }
const std::vector<std::string>& Mesh::ignored() const { return objects_->ignored; }

bool Mesh::uses_waypoint(const ServiceName& service) const { return !objects_->waypoint_of(service).empty(); }

bool Mesh::is_external(std::string_view host) const {
  for (const Document* entry : objects_->all(Kind::service_entry))
    for (const std::string& pattern : entry->spec()["hosts"].texts())
      if (covers_host(pattern, host)) return true;
  return false;
}

}  // namespace netsplit::mesh

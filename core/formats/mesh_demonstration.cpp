#include "core/formats/mesh_demonstration.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "core/mesh/reading/documents.h"
#include "core/mesh/reading/stand_ins.h"
#include "core/protocols/importer.h"
#include "core/text/cursor.h"
#include "core/text/plain_text.h"
#include "core/text/words.h"

namespace netsplit {
namespace {

using Shown = mesh::Demonstration;

constexpr std::string_view kSummaries[] = {
    "One request is sent, and the last service fails every call. Select it, and count the calls that it gets.",
    "The last service answers too slowly. See which attempts are cut off, and which go on when nobody waits.",
    "One pod fails every call, and is never ejected. Your routes are left out, since retries would hide it.",
    "The pods in zone b fail every call. The caller in zone a keeps sending them half of its calls. Your routes are "
    "left out, since retries would hide it."};

/// Such a finding is about a DestinationRule alone. The routes' retries, weights and faults could hide it.
bool is_about_endpoints(const Shown& shown) {
  return shown.kind == Shown::Kind::impossible_ejection || shown.kind == Shown::Kind::no_locality_failover;
}

/// A VirtualService that sends all requests for a backend's host to that backend.
Datum direct_route(const mesh::Backend& backend, const std::string& space) {
  const std::string host = mesh::host_of(backend.service);
  Datum destination = Datum::map({{"host", host}});
  if (!backend.subset.empty()) destination.add("subset", backend.subset);
  if (backend.port != 0) destination.add("port", Datum::map({{"number", backend.port}}));
  const Datum rule = Datum::map({{"route", Datum::list({Datum::map({{"destination", destination}})})}});
  return Datum::map({{"apiVersion", "networking.istio.io/v1"},
                     {"kind", "VirtualService"},
                     {"metadata", Datum::map({{"name", "direct"}, {"namespace", space}})},
                     {"spec", Datum::map({{"hosts", Datum::list({host})}, {"http", Datum::list({rule})}})}});
}

Datum entry_in_zone(std::string_view name, std::string_view role, std::string_view zone, const Datum& config) {
  return Datum::map({{"name", name}, {"role", role}, {"zone", zone}, {"config", config}});
}

/// The config of a service that takes this one step.
Datum with_only_step(const Datum& step) { return Datum::map({{"steps", Datum::list({step})}}); }

class DemonstrationWriter {
 public:
  DemonstrationWriter(const mesh::Mesh& mesh, const Shown& shown, const std::string& first_space)
      : mesh_(mesh), shown_(shown), first_space_(first_space) {}

  /// The entries of the scenario's "nodes".
  Datum nodes(const Datum& objects) && {
    std::string next;  // the nodes that the callee before this one addresses
    for (std::size_t i = shown_.path.size(); i-- > 0;) {
      const std::string callee =
          i + 1 == shown_.path.size() ? add_last_callee() : add_workload(shown_.path[i], 1, calling(next, i + 1));
      next = is_about_endpoints(shown_) ? callee : add_rest_of_route(i, callee);
    }
    std::reverse(entries_.begin(), entries_.end());
    add_entrance();
    const Datum config =
        Datum::map({{"product", mesh_.product() == mesh::Product::istio ? "istio" : "linkerd"},
                    {"some_services", true},
                    {"error_status", shown_.kind == Shown::Kind::multiplied_retries ? shown_.failure_status : 503},
                    {"workloads", workloads_},
                    {"mesh", objects}});
    // tidy: allow family, because no contract says which roles stand for a mesh's objects
    return Datum::list(entries_).add({}, node_entry("control-plane", "mesh.control_plane", config));
  }

 private:
  const std::string& caller_space(std::size_t hop) const {
    return hop == 0 ? first_space_ : shown_.path[hop - 1].service.space;
  }

  Datum calling(const std::string& nodes, std::size_t hop) const {
    return with_only_step(
        Datum::map({{"do", "call"}, {"to", nodes}, {"timeout", "10min"}, {"path", shown_.requests[hop].path}}));
  }

  /// Returns the name of the first of the new nodes. Those of one Service are numbered on.
  std::string add_workload(const mesh::Backend& backend, std::int64_t count, const Datum& config = Datum::map(),
                           std::string_view zone = "a") {
    std::string stem = backend.service.name.substr(0, 24);
    std::erase_if(stem, [](char c) { return (c < 'a' || c > 'z') && c != '-'; });
    if (stem.empty() || stem[0] == '-') stem.insert(0, "s");
    std::int64_t& last = numbers_[stem];
    const std::string first = fmt::format("{}{}", stem, last + 1);
    const std::string nodes = count == 1 ? first : fmt::format("{}..{}{}", first, stem, last + count);
    last += count;
    const auto policy = mesh_.policy(is_about_endpoints(shown_) ? first_space_ : backend.service.space, backend);
    std::vector<std::string> labels;
    for (const auto& label : policy ? policy->subset_labels : mesh::Labels())
      labels.push_back(label.first + '=' + label.second);
    entries_.push_back(entry_in_zone(nodes, "service", zone, config));
    workloads_.add({}, Datum::map({{"nodes", nodes},
                                   {"service", backend.service.name},
                                   {"namespace", backend.service.space},
                                   {"labels", fmt::to_string(fmt::join(labels, ","))},
                                   {"proxy", "sidecar"}}));
    added_.emplace(backend.service, backend.subset);
    return first;
  }

  std::string add_last_callee() {
    const mesh::Backend& callee = shown_.path.back();
    const Datum failing = Datum::map({{"errors", 1}});
    if (shown_.kind == Shown::Kind::multiplied_retries) return add_workload(callee, 1, failing);
    if (shown_.kind == Shown::Kind::timeout_below_retries)
      return add_workload(callee, 1, with_only_step(Datum::map({{"do", "wait"}, {"time", shown_.slow_answer}})));
    if (shown_.kind == Shown::Kind::no_locality_failover) {
      add_workload(callee, 2);
      return add_workload(callee, 2, failing, "b");
    }
    if (shown_.hosts > 1) add_workload(callee, shown_.hosts - 1);
    return add_workload(callee, 1, failing);
  }

  /// The route's other backends answer. Returns a node of the Service that the caller addresses.
  std::string add_rest_of_route(std::size_t hop, const std::string& callee) {
    const mesh::HttpRequest& request = shown_.requests[hop];
    const bool at_gateway = hop == 0 && shown_.through_gateway;
    const mesh::PodIdentity caller{.space = caller_space(hop)};
    const mesh::ServiceName addressed = mesh::service_at(mesh::full_host(request.host, caller.space));
    const mesh::RouteMatch match = mesh_.route({&caller, at_gateway ? "*" : ""}, addressed, 0, request);
    for (const mesh::Backend& other : match.route ? match.route->backends : std::vector<mesh::Backend>())
      if (!other.service.space.empty() && !added_.contains({other.service, other.subset})) add_workload(other, 1);
    return at_gateway || addressed == shown_.path[hop].service ? callee : add_workload({addressed}, 1);
  }

  /// The first request carries the headers that the later routes match, since applications pass them on.
  void add_entrance() {
    mesh::Labels headers;
    for (const mesh::HttpRequest& request : shown_.requests)
      headers.insert(request.headers.begin(), request.headers.end());
    const mesh::HttpRequest& first = shown_.requests[0];
    if (first.method != "GET") headers.emplace("x-http-method-override", first.method);
    std::string lines;
    for (const auto& header : headers) lines += header.first + ": " + header.second + '\n';
    Datum users = Datum::map({{"servers", "entrance"}, {"start", "1s"}});
    if (shown_.kind == Shown::Kind::multiplied_retries)
      users.add("most", 1);
    else if (shown_.kind == Shown::Kind::timeout_below_retries)
      users.add("gaps", "2s").add("most", 10);
    else
      users.add("rate", 50).add("stop", "30s");
    users.add("timeout", "10min").add("patience", "10min");
    users.add("mix", Datum::list({Datum::map({{"path", first.path}, {"headers", lines}})}));
    const Datum gateway = Datum::map({{"kind", shown_.through_gateway ? "ingress" : "caller"},
                                      {"host", first.host},
                                      {"namespace", caller_space(0)}});
    // tidy: allow family, because no contract says which roles stand for a mesh's objects
    entries_.insert(entries_.begin(), {entry_in_zone("users", "service.client", "a", users),
                                       entry_in_zone("entrance", "mesh.gateway", "a", gateway)});
  }

  const mesh::Mesh& mesh_;
  const Shown& shown_;
  const std::string& first_space_;  ///< The namespace of the first caller.
  std::vector<Datum> entries_;
  Datum workloads_ = Datum::list();
  std::map<std::string, std::int64_t> numbers_;
  std::set<std::pair<mesh::ServiceName, std::string>> added_;
};

/// The stand-ins have none of the identities that policies about access name.
bool is_needed(const Datum& document, const Shown& shown) {
  constexpr std::string_view kRoutes =
      "VirtualService Gateway HTTPRoute GRPCRoute ReferenceGrant ServiceProfile TrafficSplit";
  const std::string_view kind = Cursor(document)["kind"].text();
  return is_one_of(kind, "DestinationRule Service") || (!is_about_endpoints(shown) && is_one_of(kind, kRoutes));
}

}  // namespace

std::string demonstration_scenario(std::span<const std::string> files, const mesh::Mesh& mesh,
                                   const mesh::ConfigFinding& finding) {
  mesh::StandIns stand_ins;
  const auto kept = mesh::documents_to_keep(files, stand_ins);
  const auto* documents = std::get_if<std::vector<Datum>>(&kept);
  if (!documents) return {};
  Shown shown = *finding.demonstration;
  Datum objects = Datum::list();
  for (const Datum& document : *documents)
    if (is_needed(document, shown)) objects.add({}, document);
  for (mesh::HttpRequest& request : shown.requests) mesh::put_stand_ins(request, stand_ins);
  std::string space = shown.path[0].service.space;
  if (is_about_endpoints(shown)) {
    space = finding.origin.space;  // A DestinationRule may hold only for callers in its own namespace.
    shown.through_gateway = false;
    shown.requests[0] = {.host = mesh::host_of(shown.path[0].service)};
    objects.add({}, direct_route(shown.path[0], space));
  }
  const Duration until = std::min<Duration>(40s + 5 * shown.slow_answer, 10min);
  return printed(Datum::map(
      {{"version", 1},
       {"title", one_line(fmt::format("{}: {} {}", finding.rule, finding.origin.kind, finding.origin.name), 80)},
       {"summary", kSummaries[static_cast<std::size_t>(shown.kind)]},
       {"until", fmt::format("{}s", until / 1s)},
       {"nodes", DemonstrationWriter(mesh, shown, space).nodes(objects)},
       {"network", constant_datum(R"({"default": {"latency": "1ms"}})")}}));
}

}  // namespace netsplit

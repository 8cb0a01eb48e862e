#pragma once
#include <span>
#include <string>
#include <vector>

#include "core/k8s/workloads.h"
#include "core/mesh/mesh.h"
#include "core/mesh/objects.h"
#include "core/mesh/reading/stand_ins.h"

// The steps of Mesh::read. Each fills a part of Objects.
namespace netsplit::mesh {

/// The option by which a listener uses the certificate of its workload.
inline constexpr std::string_view kTerminateMode = "gateway.istio.io/tls-terminate-mode";

/// Thrown for input that cannot be read at all or is past a limit.
struct Unreadable {
  ReadError error;
};
[[noreturn]] void give_up(const Origin& where, const std::string& text);
ReadError error_of(const Remark& refusal);

/// The objects of the files that matter to a mesh, in the order of the files, and each name once. Mesh objects have been checked,
/// and have lost the values that decide nothing.
std::vector<Document> load_documents(std::span<const std::string> files, const ReadOptions& options,
                                     std::vector<Remark>& refusals, StandIns& stand_ins);
/// Removes from mesh objects, Namespaces and Services what may be a secret or decides nothing.
void remove_secrets(std::vector<Document>& documents, bool keeps_secrets);
/// No client in a run follows a redirect, so a scenario does without its host and path.
void remove_redirect_targets(Datum& value);
/// Whether a header or a query parameter with this name usually carries a credential.
bool is_secret_name(std::string_view name);
/// Whatever header has it: a generated key, a bearer's token, a login, or a parameter that is named like a secret.
bool looks_secret(const Datum& value);
/// In lower case. An entry of `headers` or `set` is a member of a map in Istio, and has a `name` in the Gateway API.
std::string entry_name(const Datum& entry);
/// In lower case, of a policy's key such as `request.headers[X-Plan]`. Empty for a key of another kind.
std::string header_in_key(std::string_view key);
bool is_service_or_namespace(const Document& document);

std::vector<StrayMark> find_stray_marks(const Document& manifest);

/// The proxy that the files mean an unmarked workload to have.
DataPlane plane_of_unmarked(const Mesh& mesh);
/// The labels that the injector adds to a pod with a sidecar. Policies may select by them.
void add_injected_labels(Product product, Pods& pods);

void read_services(Objects& objects);
void read_workloads(Objects& objects, const std::vector<Document>& manifests);
void read_virtual_services(Objects& objects);
void read_gateway_api_routes(Objects& objects);
void read_service_profiles(Objects& objects);
void read_peer_authentications(Objects& objects);
void read_istio_policies(Objects& objects);
void read_linkerd_policies(Objects& objects);

/// Refuses an invalid pattern, and adds a caveat for one that was not kept. `pattern` is the text of `where`, or is made of it.
TextMatch text_match(Objects& objects, TextMatch::Form form, const Node& where, std::string pattern);
/// Gives up when the tables of routes grow past their limit.
void count_entry(Objects& objects, const Origin& where, std::size_t cost = 1);
VirtualHost& virtual_host(Objects& objects, const std::string& gateway, std::int64_t port, const std::string& host,
                          const std::string& section = {});
/// "namespace/name" for any of the ways in which a VirtualService may name a gateway.
std::string gateway_name(std::string_view written, std::string_view space);

/// One host of a Gateway's listener.
struct Listener {
  Node node;
  std::int64_t port = 0;
  std::string host = "*";
};
/// The HTTP listeners that admit routes from this namespace. Without a Gateway, one that admits all is assumed.
std::vector<Listener> listeners_for(const Objects& objects, const Document* gateway, std::string_view space,
                                    bool any_protocol = false);

/// What a route of the Gateway API attaches to.
struct Parent {
  std::string kind;
  ServiceName name;
  std::int64_t port = 0;
  static Parent read(const Node& reference);
};
/// The listeners of its Gateway that a route attaches to, each with the hosts that both have.
std::vector<Listener> listeners_of_route(const Objects& objects, const Node& parent_reference);
/// Whether a route or a Gateway may refer to an object, which in another namespace needs a ReferenceGrant.
bool is_granted(const Objects& objects, const Origin& referrer, const ServiceName& target,
                std::string_view kind = "Service");

/// Linkerd's retry.linkerd.io and timeout.linkerd.io annotations of a route and of its Service. `rule` may be missing.
void apply_linkerd_annotations(const Document& own, const Node& rule, const Service* parent, Route& route);
std::optional<FailureAccrual> failure_accrual(const Labels& annotations);

}  // namespace netsplit::mesh

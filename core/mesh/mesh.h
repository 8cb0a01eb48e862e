#pragma once
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/mesh/checks/rules.h"
#include "core/text/input_error.h"
#include "core/text/yaml.h"

// The configuration of a service mesh, and the questions that a proxy asks of it. Nothing here runs a simulation.
namespace netsplit::mesh {

struct Match;
struct Objects;
struct Rule;

struct ReadError {
  std::size_t file = 0;
  InputError error;  ///< Its path is "line 3", or empty.
};

struct ReadOptions {
  std::optional<Product> product = {};
  /// Rules keep the values that they compare with cookies, tokens and keys. Such a Mesh must not make a scenario.
  bool keeps_secrets = false;
  /// What a cluster would refuse is listed in `Objects::refusals` and read as far as possible.
  bool lists_refusals = false;
  /// The proxy of a workload that no mark is for, if the user has stated it.
  std::optional<DataPlane> unmarked = {};
  /// Rules have the values that a scenario keeps of them (reading/stand_ins.h).
  bool has_stand_ins = false;
};

/// From the values that the user has given to the assumptions `mesh-product` and `sidecars`.
ReadOptions stated_options(std::optional<std::string_view> product, std::optional<std::string_view> sidecars);

/// Who routes a request: the sidecar of a workload, or a gateway.
struct Source {
  const PodIdentity* workload = nullptr;  ///< May be null.
  /// "namespace/name" of a Gateway of either API, or "*" for all of them. Empty for a sidecar or a waypoint.
  std::string_view gateway = {};
};

struct RouteMatch {
  /// Null if the host has rules and none matches, or if a gateway has none for the host: the answer is 404.
  /// Otherwise it lives as long as the Mesh or a copy of it.
  const Route* route = nullptr;
  /// No rule names the host. `route` then has the product's defaults and no backends, and the request goes to the Service.
  bool is_default = false;
  std::optional<std::string> rewritten_path = {};
  const Origin* undecided = nullptr;  ///< A rule that might match instead, by something that is not modelled.
  const Rule* rule = nullptr;         ///< Null for a default, and for a Gateway's httpsRedirect.
  const Match* match = nullptr;       ///< The match of `rule` that holds.
};

/// The other end of a connection, as the receiving proxy knows it.
struct Peer {
  const PodIdentity* identity = nullptr;  ///< Proved by a certificate; null for plaintext.
};

/// Where authorization is decided.
enum class Enforcer : std::uint8_t {
  sidecar,
  ztunnel,   ///< It sees no HTTP: an ALLOW rule with HTTP fields matches nothing, and a DENY rule matches without them.
  waypoint,  ///< It applies the policies whose targetRefs name the Service or the waypoint.
};

struct Verdict {
  bool allowed = true;
  Origin origin = {};  ///< The rule that refused. For a request that no ALLOW rule matches, the first such policy.
  bool by_deny_rule = false;
  int status = 403;                    ///< Of a refusal. It is 404 if a Linkerd Server has routes and none matches.
  const Origin* allowed_by = nullptr;  ///< A pointer, so that an allowed request costs no copy. Null without a policy.
  const Origin* undecided = nullptr;   ///< A rule that might turn the verdict, by something that is not modelled.
};

/// Immutable. Copies share it, also across threads.
class Mesh {
 public:
  /// Has no objects.
  explicit Mesh(Product product = Product::istio);
  /// Reads YAML or JSON files with any Kubernetes objects; a later object replaces an earlier one of the same name. Refuses
  /// what the API server or the product's webhook would refuse. Without `product`, the objects decide, and else it is Istio.
  static std::variant<Mesh, ReadError> read(std::span<const std::string> files, std::optional<Product> product = {});
  static std::variant<Mesh, ReadError> read_with(std::span<const std::string> files, const ReadOptions& options);

  Product product() const;
  const Objects& objects() const { return *objects_; }
  /// What is not modelled and could change what happens to a request. Sentences without values, which may be secrets.
  const std::vector<std::string>& caveats() const;
  /// The names of fields and kinds that change nothing here, each once.
  const std::vector<std::string>& ignored() const;

  /// `to` is the Service that the caller has addressed. A gateway goes by the request's host instead, and `port` is
  /// that of its listener. Port 0 stands for the first one.
  RouteMatch route(const Source& from, const ServiceName& to, std::int64_t port, const HttpRequest& request) const;
  /// Nothing if no DestinationRule defines the subset. `passes_through`: see headless.h.
  std::optional<TrafficPolicy> policy(std::string_view caller_space, const Backend& backend,
                                      bool passes_through = false) const;
  /// The pool between a server's sidecar and its application, which all callers share. Nothing if it has no limit.
  std::optional<TrafficPolicy> inbound_pool(const ServiceName& service, std::int64_t port) const;
  MtlsMode mtls(const PodIdentity& server, const ServicePort& port) const;
  /// `service` is needed only by a waypoint.
  Verdict authorize(Enforcer enforcer, const PodIdentity& server, const ServiceName& service, const ServicePort& port,
                    const Peer& peer, const HttpRequest& request) const;
  /// The proxy of a workload of the files, or of one of its pods. Every command decides by this.
  DataPlane data_plane(const PodIdentity& workload) const;
  /// The same for a workload that is not in the files, and so may have marks that are not known.
  DataPlane data_plane_of_guess(const PodIdentity& workload) const;
  /// Whether its proxy is an assumption, since neither it nor its Namespace has a mark.
  bool is_unmarked(const PodIdentity& workload) const;
  /// By the marks on the workload and on its Namespace. `unmarked` holds if neither has one.
  DataPlane data_plane(const PodIdentity& workload, DataPlane unmarked) const;
  /// Whether the Service or its Namespace has the label istio.io/use-waypoint.
  bool uses_waypoint(const ServiceName& service) const;
  /// Whether a ServiceEntry names this host.
  bool is_external(std::string_view host) const;

 private:
  std::shared_ptr<const Objects> objects_;
};

/// Whether Istio, Linkerd, SMI or the Gateway API defines this kind.
bool is_mesh_kind(std::string_view api_version, std::string_view kind);
/// Whether a mesh reads this annotation of a pod, a Service or a Namespace.
bool is_mesh_annotation(std::string_view name);

}  // namespace netsplit::mesh

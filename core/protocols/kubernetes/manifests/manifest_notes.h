#pragma once
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/contracts/input_caveat.h"
#include "core/protocols/kubernetes/objects/network_policy.h"

// What reading a file of manifests finds besides its objects. Nothing here holds a value that may be a secret.
namespace netsplit::kubernetes {

struct ObjectName {
  std::string kind;  ///< "ConfigMap"
  std::string space;
  std::string name;
  bool operator==(const ObjectName&) const = default;
};

/// A use of another object by its name.
struct ObjectReference {
  std::string user;  ///< `Deployment "web"`
  ObjectName object;
  std::string key;            ///< The key of a ConfigMap or a Secret, or the port of a Service; may be empty.
  bool several_pods = false;  ///< The user can have two pods at once, if only during a rollout.
  bool operator==(const ObjectReference&) const = default;
};

/// An object that others can refer to.
struct DeclaredObject {
  ObjectName object;
  std::set<std::string> keys;  ///< Its keys, or the ports of a Service.
  bool operator==(const DeclaredObject&) const = default;
};

/// A host name within the cluster, found in a container's command or settings.
struct ServiceAddress {
  std::string user;   ///< `Container app of Pod "web"`
  std::string space;  ///< The namespace of that user.
  std::string host;   ///< "db", "db.shop" or "db.shop.svc"
  std::string port;   ///< Empty if none is given.
  bool operator==(const ServiceAddress&) const = default;
};

/// A setting or a command that may name a Service.
struct NamedService {
  std::string user;  ///< `Deployment "web"`, or a ConfigMap
  std::string space;
  std::string address;  ///< "db", "db.shop:5432"
  std::string setting;  ///< Empty for a command.
  bool operator==(const NamedService&) const = default;
};

/// A PersistentVolumeClaim, a volumeClaimTemplate, a PersistentVolume or a StorageClass.
struct StorageObject {
  ObjectName object;
  std::string owner;  ///< The StatefulSet of a template.
  std::optional<std::string> storage_class;
  std::string partner;  ///< A claim's volumeName, or a volume's claimRef as "namespace/name".
  std::vector<std::string> modes;
  std::int64_t bytes = 0;
  std::string driver;           ///< The provisioner, or the source of a volume.
  std::vector<Selector> nodes;  ///< nodeAffinity, or allowedTopologies
  bool waits = false;           ///< WaitForFirstConsumer
  bool is_default = false;
  bool is_understood = true;  ///< The import of an earlier version has not left out its values.
  bool operator==(const StorageObject&) const = default;
};

/// A field with which a container is not expected to run.
struct BrokenContainer {
  std::string user;  ///< `Deployment "web"`
  std::string space;
  std::string container;
  std::string field;
  std::string problem;  ///< Continues "its container web ...".
  bool is_certain = true;
  bool operator==(const BrokenContainer&) const = default;
};

struct ManifestNotes {
  std::vector<std::string> rejected;  ///< The API server's error for each object that it does not take.
  std::vector<std::string> warnings;
  std::map<std::string, std::uint32_t> assumed;  ///< The ids of statements, each with the first line that needs it.
  /// Given before a user's file is read: the programs that the user states, by repository. The empty key is for all others.
  std::map<std::string, std::string> programs;
  std::vector<InputCaveat> caveats;
  std::vector<InputCaveat> without_mesh;  ///< Those that hold only in a scenario without a service mesh.
  std::vector<ObjectReference> references;
  std::vector<ServiceAddress> addresses;
  std::vector<DeclaredObject> declared;
  std::vector<NamedService> named;
  std::vector<StorageObject> storage;
  std::vector<NetworkPolicy> policies;
  std::vector<BrokenContainer> broken;
  bool operator==(const ManifestNotes&) const = default;
};

// Values of InputCaveat::reason. Any other is the id of the assumption that the drill makes in its place.
inline constexpr const char* kShownByFaults = "shown-by-faults";
inline constexpr const char* kMiswired = "miswired";         ///< The subject is a wiring_subject.
inline constexpr const char* kUnknownKind = "unknown-kind";  ///< The subject is the kind.

/// `user` is as in ObjectReference, and `what` is the name, the port or the field that it gets wrong.
inline std::string wiring_subject(std::string_view space, std::string_view user, std::string_view what) {
  return std::string(space).append(" ").append(user).append(" ").append(what);
}

inline void set_reason(InputCaveat& caveat, std::string reason, std::string subject = {}) {
  caveat.reason = std::move(reason);
  caveat.subject = std::move(subject);
}

/// A caveat about whether pods start and become ready, and so also about what users get.
InputCaveat caveat_about_pods(std::string text);
/// A caveat about where requests go.
InputCaveat caveat_about_requests(std::string text);

/// Says that the last caveat is about this.
inline void note_broken(ManifestNotes& notes, BrokenContainer broken) {
  set_reason(notes.caveats.back(), kMiswired, wiring_subject(broken.space, broken.user, broken.field));
  notes.broken.push_back(std::move(broken));
}

}  // namespace netsplit::kubernetes

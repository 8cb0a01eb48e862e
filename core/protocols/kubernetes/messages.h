#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/protocols/kubernetes/client/cache.h"

// What clients say to an API server, and its answers. Lists and watches are also what an API server says to etcd.
namespace netsplit::kubernetes {

/// Who asks, as far as priority and fairness care.
enum class User : std::uint8_t { admin, leader_election, node, controller, workload };

enum class Verb : std::uint8_t {
  get,
  create,
  apply,          ///< creates it, or sets its labels and spec; and its replicas, if they are said
  update,         ///< labels, owner, finalizer, replicas and spec
  update_status,  ///< the status alone
  scale,          ///< the replicas alone
  remove,
  bind,   ///< a pod to `object->node`
  evict,  ///< removes a pod if its disruption budget allows
};

enum class Status : std::uint8_t {
  ok,
  not_found,
  already_exists,
  conflict,
  invalid,
  forbidden,
  too_many_requests,
  internal_error,
  unavailable,
  timeout,  ///< it may have been done, or may yet be
};
/// "Conflict"
std::string_view name_of(Status status);

/// The object's uid and revision are preconditions, unless they are 0.
struct Request {
  static constexpr std::string_view kName = "api request";
  Verb verb = Verb::get;
  Ref object;
  std::optional<Duration> grace;  ///< remove, evict: in the place of the pod's own
  Propagation propagation = Propagation::background;
  std::uint64_t id = 0;
  User user = User::controller;
  Revision as_of = 0;  ///< of the cache by which a controller has decided it: only watchers of claims read it
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const;
  bool operator==(const Request&) const = default;
};
/// About whatever object has this key.
Request request_for(Verb verb, Key key);
/// About this object however it has changed since, but no other of its name.
Request patch(Verb verb, Object object);

struct Response {
  static constexpr std::string_view kName = "api response";
  std::uint64_t id = 0;
  Status status = Status::ok;
  Ref object;             ///< as it is stored; empty when it is gone
  Revision revision = 0;  ///< of its change; 0: nothing has changed
  std::string message;    ///< of a refusal, in the API server's words
  std::uint64_t incarnation = 0;
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const { return 100 + (object ? bytes_of(*object) : 0); }
  bool operator==(const Response&) const = default;
};

struct Filter {
  Kinds kinds = 0;
  std::string node;  ///< of pods and nodes, only those of this node
  bool passes(const Object& object) const;
  bool operator==(const Filter&) const = default;
};

struct List {
  static constexpr std::string_view kName = "list";
  std::uint64_t id = 0;
  Filter filter;
  Revision not_older_than = 0;  ///< 0: any, however stale
  bool consistent = false;      ///< with all that was committed before
  User user = User::controller;
  void describe(Describer& d) const;
  bool operator==(const List&) const = default;
};

struct Listed {
  static constexpr std::string_view kName = "listed";
  std::uint64_t id = 0;
  Status status = Status::ok;
  Revision revision = 0;
  std::vector<Ref> objects;  ///< by key
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const;
  bool operator==(const Listed&) const = default;
};

struct Watch {
  static constexpr std::string_view kName = "watch";
  std::uint64_t id = 0;
  std::uint8_t lane = 0;  ///< replaces its sender's last watch of the same lane
  Filter filter;
  Revision after = 0;
  void describe(Describer& d) const;
  bool operator==(const Watch&) const = default;
};

/// Asks whether a silent watch is still there. The answer is a WatchEvents without changes: a bookmark.
struct Ping {
  static constexpr std::string_view kName = "ping";
  std::uint64_t id = 0;
  std::uint8_t lane = 0;
  void describe(Describer&) const {}
  bool operator==(const Ping&) const = default;
};

struct WatchEvents {
  static constexpr std::string_view kName = "watch events";
  enum class End : std::uint8_t { none, closed, gone };  ///< gone: 410, the history doesn't reach back so far
  std::uint64_t id = 0;
  std::uint64_t number = 0;  ///< counts them within the watch
  End end = End::none;
  Revision revision = 0;  ///< with these, the watcher has all up to here
  std::vector<Change> changes;
  std::uint64_t incarnation = 0;
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const;
  bool operator==(const WatchEvents&) const = default;
};

}  // namespace netsplit::kubernetes

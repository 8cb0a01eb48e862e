#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/protocols/kubernetes/client/cache.h"

// Requests to an API server, and its responses. An API server sends the same lists and watches to etcd.
namespace netsplit::kubernetes {

/// The sender of a request, as API Priority and Fairness classifies it.
enum class User : std::uint8_t { admin, leader_election, node, controller, workload };

enum class Verb : std::uint8_t {
  get,
  create,
  apply,          ///< creates the object, or sets its labels and spec, and its replicas if they are given
  update,         ///< sets labels, owner, finalizer, replicas and spec
  update_status,  ///< sets only the status
  scale,          ///< sets only the replicas
  remove,
  bind,   ///< binds a pod to `object->node`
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
  timeout,  ///< the request may have taken effect, or may still do so
};
/// "Conflict"
std::string_view name_of(Status status);

/// The object's uid and revision are preconditions, unless they are 0.
struct Request {
  static constexpr std::string_view kName = "api request";
  Verb verb = Verb::get;
  Ref object;
  std::optional<Duration> grace;  ///< For remove and evict: overrides the pod's grace period.
  Propagation propagation = Propagation::background;
  std::uint64_t id = 0;
  User user = User::controller;
  Revision as_of = 0;  ///< The cache revision on which a controller decided this. Only monitors read it.
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const;
  bool operator==(const Request&) const = default;
};
/// A request without preconditions, on whatever object has this key.
Request request_for(Verb verb, Key key);
/// A request on this object at any revision, but not on another object with its name.
Request patch(Verb verb, Object object);

struct Response {
  static constexpr std::string_view kName = "api response";
  std::uint64_t id = 0;
  Status status = Status::ok;
  Ref object;             ///< As stored; empty if it was deleted.
  Revision revision = 0;  ///< The revision of the change; 0 if nothing changed.
  std::string message;    ///< The API server's message for a refusal.
  std::uint64_t incarnation = 0;
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const { return 100 + (object ? bytes_of(*object) : 0); }
  bool operator==(const Response&) const = default;
};

struct Filter {
  Kinds kinds = 0;
  std::string node;  ///< If set, only this node and its pods pass; other kinds are not affected.
  bool passes(const Object& object) const;
  bool operator==(const Filter&) const = default;
};

struct List {
  static constexpr std::string_view kName = "list";
  std::uint64_t id = 0;
  Filter filter;
  Revision not_older_than = 0;  ///< 0 accepts any revision, however stale.
  bool consistent = false;      ///< The result must include everything committed before the request.
  User user = User::controller;
  void describe(Describer& d) const;
  bool operator==(const List&) const = default;
};

struct Listed {
  static constexpr std::string_view kName = "listed";
  std::uint64_t id = 0;
  Status status = Status::ok;
  Revision revision = 0;
  std::vector<Ref> objects;  ///< Sorted by key.
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const;
  bool operator==(const Listed&) const = default;
};

struct Watch {
  static constexpr std::string_view kName = "watch";
  std::uint64_t id = 0;
  std::uint8_t lane = 0;  ///< A watch replaces its sender's previous watch on the same lane.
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
  enum class End : std::uint8_t { none, closed, gone };  ///< `gone` is 410: the history is too short.
  std::uint64_t id = 0;
  std::uint64_t number = 0;  ///< Counts the messages of one watch.
  End end = End::none;
  Revision revision = 0;  ///< With this message, the watcher has all changes up to this revision.
  std::vector<Change> changes;
  std::uint64_t incarnation = 0;
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const;
  bool operator==(const WatchEvents&) const = default;
};

}  // namespace netsplit::kubernetes

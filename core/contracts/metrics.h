#pragma once
#include <cstdint>
#include <initializer_list>
#include <span>
#include <string>
#include <string_view>

#include "core/contracts/service.h"
#include "core/sim/role.h"

namespace netsplit {
class World;
}

// What a family exposes to a monitoring system. Requests and machines need nothing here: instruments see them by themselves.
namespace netsplit::metrics {

struct Tag {
  std::string_view name;
  std::string_view value;
};

/// Takes the samples of one scrape. It copies the texts.
class Writer {
 public:
  /// A name that ends in `_total` is a counter. The scraper adds `job` and `instance`, unless the tags have them.
  virtual void sample(std::string_view name, std::span<const Tag> tags, double value) = 0;
  void sample(std::string_view name, std::initializer_list<Tag> tags, double value) {
    sample(name, std::span<const Tag>(tags.begin(), tags.size()), value);
  }

 protected:
  ~Writer() = default;
};

/// A `/metrics` endpoint, such as kube-state-metrics. It is a target of its own on each host where it runs.
struct Exporter {
  std::string_view job;  ///< The usual one, which public rule files select.
  bool (*runs_beside)(const Role& role);
  /// Writes the same series in the same order while nothing changes. It reads the node's own state wherever that will do.
  void (*collect)(const World& world, NodeId node, Writer& out);
  /// The names of all metrics that it can write, separated by spaces. A rule about one that has no series yet is quiet; a rule about
  /// a metric that nobody lists cannot be judged.
  std::string_view names;
  /// Whether its process runs, for one that can stop while its host goes on. If not, its scrapes fail.
  bool (*answers)(const Role& role) = nullptr;
};

/// A process that a role runs inside itself, as a Kubernetes node runs containers. All empty: the role's own process.
struct Guest {
  std::string job;    ///< The workload's name.
  std::string space;  ///< The namespace.
  std::string pod;
  bool operator==(const Guest&) const = default;
};

/// A request that has ended, as a metrics library sees it. Instruments derive it from the messages of a role
/// (parts/request_tracker.h). A role with guests emits it for them instead, if Outbox::instrumented.
struct RequestEnded {
  static constexpr std::string_view kName = "request ended";
  enum class Side : std::uint8_t {
    server,     ///< It answered a request of the service contract.
    client,     ///< One attempt of such a request.
    operation,  ///< A call to a store, a database or a queue, with all its attempts.
  };
  Side side = Side::server;
  Guest guest = {};
  std::string route = {};  ///< The path; of an operation, its kind.
  bool writes = false;
  service::Status status = service::Status::ok;
  bool answered = true;  ///< False: the client gave up waiting, so there is no status code.
  Duration took{};
  NodeId peer = kNobody;
  std::uint32_t key = 0;  ///< What it was about: a page, a customer.
  void describe(Describer& d) const { d.duration("took", took); }
  bool operator==(const RequestEnded&) const = default;
};

/// A caller has stopped waiting for the reply to this attempt. Emitted if Outbox::instrumented, because no message shows it.
struct AttemptTimedOut {
  static constexpr std::string_view kName = "attempt timed out";
  std::uint64_t id = 0;  ///< service::Request::id
  void describe(Describer&) const {}
  bool operator==(const AttemptTimedOut&) const = default;
};

/// A guest's process has ended, and its counters with it.
struct GuestEnded {
  static constexpr std::string_view kName = "guest ended";
  Guest guest;
  void describe(Describer& d) const { d.text("pod", guest.pod); }
  bool operator==(const GuestEnded&) const = default;
};

/// The HTTP status code that stands for a status.
constexpr int http_code(service::Status status) {
  switch (status) {
    case service::Status::ok: return 200;
    case service::Status::failed: return 500;
    case service::Status::unavailable:
    case service::Status::overloaded: return 503;
    case service::Status::late: return 504;
    case service::Status::denied: return 403;
  }
  return 500;
}

/// The job of a node's own process: its name without a number at the end. "api2" belongs to "api".
constexpr std::string_view job_of(std::string_view node) {
  const std::size_t last = node.find_last_not_of("0123456789-_");
  return last == std::string_view::npos ? node : node.substr(0, last + 1);
}

}  // namespace netsplit::metrics

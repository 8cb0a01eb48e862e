#pragma once
#include <deque>
#include <map>
#include <set>
#include <vector>

#include "core/base/sketch.h"
#include "core/contracts/service.h"
#include "core/protocols/kubernetes/api_server/flow_control.h"
#include "core/protocols/kubernetes/api_server/registry.h"
#include "core/protocols/kubernetes/client/reflector.h"
#include "core/protocols/kubernetes/objects/policies.h"
#include "core/protocols/parts/deadlines.h"

// The only one who talks to etcd. Lists and watches are served from its watch cache, which may lag; gets and writes never are.
// A request waits for a seat, for the CPU, for each webhook, and for its transaction, in this order.
namespace netsplit::kubernetes {

/// Its watch cache takes in nothing for a while.
struct StallCache {
  static constexpr std::string_view kName = "kubernetes.stall_cache";
  Duration lasts = 30s;
  void options(Options& o);
  void describe(Describer& d) const { d.duration("for", lasts); }
  bool operator==(const StallCache&) const = default;
};

inline ConnectionConfig to_etcd() { return {.timeout = 5s}; }

struct ApiServer {
  struct Config {
    std::vector<NodeId> members;
    ConnectionConfig etcd = to_etcd();
    RegistryConfig registry;
    FlowConfig flow;
    Duration lag{};
    Duration history = 75s;
    Duration request_timeout = 60s;
    Duration work_per_object = us(10);
    Duration work_per_write{};
    void options(Options& o);
    bool operator==(const Config&) const = default;
  };
  struct Job {
    enum class Stage : std::uint8_t { queued, working, webhook, blocked, storing, catching_up };
    Stage stage = Stage::queued;
    NodeId client = kNobody;
    Value request;  ///< a Request or a List
    User user = User::admin;
    std::int64_t seats = 1;
    Duration work{};
    Time ends{};
    Time deadline{};                                          ///< of this stage
    std::vector<std::vector<Webhook>> webhooks;               ///< the rounds that have yet to begin
    std::map<std::uint64_t, std::pair<Webhook, Time>> asked;  ///< by the id of the call, with its deadline
    Response verdict;                                         ///< the first refusal of a webhook
    std::uint64_t call = 0;                                   ///< the id of its transaction
    NodeId member = kNobody;                                  ///< of etcd, that was asked
    Decision decision;
    Objects read_from_etcd;
    Revision revision = 0;  ///< that a list waits for
    bool operator==(const Job&) const = default;
  };

  /// TCP delivers nothing twice, so a copy of a request is dropped.
  struct KnownRequests {
    std::uint32_t all_up_to = 0;
    std::set<std::uint32_t> beyond;
    bool operator==(const KnownRequests&) const = default;
  };

  /// A Watch or a Ping. It needs no seat, but a server that is busy gets to it late.
  struct QueuedWatch {
    Time due{};
    NodeId client = kNobody;
    Value message;
    bool operator==(const QueuedWatch&) const = default;
  };

  Config config;
  Connection etcd;
  Reflector reflector;
  std::deque<std::pair<Time, Value>> lagging;  ///< updates, and when the cache takes them in
  Time stalled_until{};
  bool ready = false;
  Cache cache;
  Watchers watchers;
  FlowControl flow;
  std::uint64_t last_id = 0;
  std::map<std::uint64_t, Job> jobs;
  std::map<std::uint64_t, std::uint64_t> calls;  ///< their jobs
  std::set<std::pair<Time, std::uint64_t>> deadlines;
  std::map<Key, std::deque<std::uint64_t>> writing;  ///< keys with a write under way, and the jobs that wait for that
  std::deque<std::uint64_t> unblocked;
  std::set<std::pair<Revision, std::uint64_t>> catching_up;
  std::map<std::pair<NodeId, std::uint64_t>, KnownRequests> known_requests;  ///< by client and its life
  std::deque<Stanza> pod_specs;  ///< the latest that differ, for new pods to share
  Time cpu_free{};
  std::deque<QueuedWatch> queued_watches;
  DeadlineTimer deadline_timer;
  std::int64_t requests = 0;
  std::int64_t conflicts = 0;
  std::int64_t rejected = 0;
  std::int64_t webhook_failures = 0;
  Sketch pod_deletions;  ///< how long each took

  void start(Outbox& out);
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer timer, Outbox& out);
  void describe(Describer& d) const;
  bool operator==(const ApiServer&) const = default;

 private:
  // api_server.cpp
  void settle(Outbox& out);
  void take_updates(Outbox& out);
  // api_requests.cpp
  void on_request(NodeId from, const Value& message, Outbox& out);
  bool is_copy(NodeId from, std::uint64_t id);
  void enter(std::uint64_t id, Job::Stage stage, Time deadline);
  void begin(std::uint64_t id, Outbox& out);
  void execute(std::uint64_t id, Outbox& out);
  void call_webhooks(std::uint64_t id, Outbox& out);
  void on_webhook(std::uint64_t id, std::uint64_t call, service::Status status, std::string_view why, Outbox& out);
  void await_webhooks(std::uint64_t id, Outbox& out);
  void store(std::uint64_t id, Outbox& out);
  void share_pod_spec(Txn::Op& op);
  void on_stored(std::uint64_t id, const TxnResult& result, Outbox& out);
  void end_call(Job& job);
  void serve_list(std::uint64_t id, Outbox& out);
  void on_deadline(std::uint64_t id, Outbox& out);
  void finish(std::uint64_t id, Response response, Outbox& out);
  void forget(std::uint64_t id);
};

}  // namespace netsplit::kubernetes

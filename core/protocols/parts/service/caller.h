#pragma once
#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "core/base/derived.h"
#include "core/contracts/discovery.h"
#include "core/contracts/service.h"
#include "core/protocols/parts/calls/deadlines.h"
#include "core/protocols/parts/service/balancer.h"
#include "core/protocols/parts/service/breaker.h"
#include "core/protocols/parts/service/policy.h"
#include "core/protocols/parts/service/wire.h"

namespace netsplit::service {

/// Draws the wait before a retry. The parameters are those of `backoff`.
Duration draw_backoff(const CallPolicy& policy, std::uint32_t retry, Duration last, Outbox& out);

/// Whether a running Caller finds its servers in the same way under both policies.
inline bool same_lookup(const BalancePolicy& a, const BalancePolicy& b) {
  return a.resolver == b.resolver && a.name == b.name && a.resolve_once == b.resolve_once;
}

/// Makes the calls to one dependency (a service, a store, a queue or a driver): load balancing, timeouts, retries, hedging, circuit breaker
/// and bulkhead. A client, a service or a load balancer holds it by value, passes it replies and due deadlines, and takes finished
/// calls out of `done`.
struct Caller {
  /// A call to make.
  struct Ask {
    std::uint64_t ticket = 0;  ///< Chosen by the owner; returned in Done.
    std::uint64_t operation = 0;
    std::uint32_t key = 0;
    std::uint32_t bytes = 200;
    Time deadline = kForever;  ///< On the owner's monotonic clock. A later answer is useless.
    bool writes = false;
    std::uint8_t hops = 0;
    Value body;             ///< A kv::Op for a store, a queue::Publish for a queue.
    NodeId only = kNobody;  ///< If set, call only this server.
    Shared<RequestHead> head = {};
    std::uint32_t part = 0;       ///< For a driver: which of the step's calls this is.
    std::uint64_t step_seed = 0;  ///< Request::step_seed, if the owner itself may have to make this call again.
  };
  struct Done {
    std::uint64_t ticket = 0;
    std::uint32_t attempts = 0;
    bool maybe_done = false;  ///< Some attempt may have taken effect.
    Reply reply;              ///< An attempt's reply, or only a status if there was none.
    NodeId from = kNobody;
    bool operator==(const Done&) const = default;
  };
  /// For a driver: an attempt that the owner has to pass on, or to call off.
  struct Handover {
    std::uint64_t id = 0;
    bool abandoned = false;
    bool operator==(const Handover&) const = default;
  };
  struct Policies {
    const CallPolicy& call;
    const BalancePolicy& balance;
    Contract contract = Contract::service;
  };
  enum class Due : std::uint32_t { timeout, retry, hedge, resolve };
  static constexpr std::uint32_t kKinds = 4;

  struct Try {
    NodeId server = kNobody;  ///< kNobody unless the attempt is in flight.
    std::uint32_t serial = 0;
    std::uint32_t probe = 0;  ///< The result of Breaker::probe for this attempt.
    bool operator==(const Try&) const = default;
  };
  struct Slot {
    enum class State : std::uint8_t { idle, waiting, trying, pausing };
    State state = State::idle;
    bool writes = false;
    bool maybe_done = false;
    std::uint8_t attempts = 0;
    std::uint8_t hops = 0;
    std::uint8_t redirects = 0;
    OpId op = 0;               ///< For a store: the operation in the history.
    std::uint32_t serial = 0;  ///< Identifies the pending retry or hedge deadline.
    std::uint32_t key = 0;
    std::uint32_t bytes = 0;
    NodeId only = kNobody;
    std::array<Try, 2> tries;
    Try twin;  ///< For a tied request: where the second copy will go.
    std::uint64_t ticket = 0;
    std::uint64_t operation = 0;
    std::uint64_t step_seed = 0;
    Time deadline{};
    Duration pause{};
    Value body;
    Shared<RequestHead> head;
    std::uint32_t part = 0;
    std::vector<NodeId> failed_at;  ///< Only with `retry_elsewhere`.
    bool operator==(const Slot&) const = default;
  };

  Balancer balancer;
  Breaker breaker;
  RetryBudget budget;
  Wire wire;
  std::vector<Done> done;  ///< Finished calls, for the owner to take.
  std::vector<Handover> handovers;

  std::uint64_t calls = 0;
  std::uint64_t ok = 0;
  std::uint64_t failed = 0;
  std::uint64_t attempts = 0;
  std::uint64_t retries = 0;
  std::uint64_t hedges = 0;
  std::uint64_t timeouts = 0;
  std::uint64_t refused_locally = 0;  ///< Refused by the breaker, the bulkhead or the budget.
  std::uint64_t fallbacks = 0;        ///< Calls that were answered by the fallback.
  std::uint64_t too_late = 0;         ///< Replies to attempts that had been given up.
  Derived<std::uint64_t> bulkhead_rejections;
  std::uint32_t link = 0;
  std::uint32_t next_serial = 0;
  std::uint32_t resolving = 0;  ///< Identifies the deadline of the next name lookup.
  std::uint32_t busy = 0;       ///< Calls that have passed the bulkhead.
  std::vector<Slot> slots;
  std::vector<std::uint32_t> idle;
  AppendLog<std::uint32_t> queue;  ///< Calls that wait for the bulkhead.

  /// `as` becomes the link, which tells this caller's replies from those of the owner's other callers. REQUIRES: as < 256.
  void start(std::uint32_t as, Policies p, std::span<const NodeId> servers, DeadlineQueue& deadlines, Outbox& out);
  /// Like `start`, but stores nothing about the servers. Call `balancer.meet` before the first call.
  void start_unmet(std::uint32_t as, Policies p, std::size_t servers, DeadlineQueue& deadlines, Outbox& out);
  /// The policies or the listed servers have changed. REQUIRES: same_lookup. Calls may finish.
  void reconfigured(Policies old, Policies p, std::span<const NodeId> servers, DeadlineQueue& deadlines, Outbox& out);
  /// Handles a resolver's answer with this caller's link.
  void on_addresses(Policies p, const discovery::Addresses& answer, DeadlineQueue& deadlines, Outbox& out);
  void begin(Policies p, Ask ask, DeadlineQueue& deadlines, Outbox& out);
  /// The link that a reply is for.
  static std::uint32_t link_of(std::uint64_t id) { return static_cast<std::uint32_t>(id >> 56); }
  void on_reply(Policies p, const Reply& reply, DeadlineQueue& deadlines, Outbox& out);
  void on_stored(Policies p, NodeId from, const kv::Reply& reply, DeadlineQueue& deadlines, Outbox& out);
  /// Returns false if no call waits for that message.
  bool on_published(Policies p, NodeId from, const queue::Published& kept, DeadlineQueue& deadlines, Outbox& out);
  /// The call that has this attempt in flight; null if the attempt has ended.
  const Slot* call_of(std::uint64_t attempt) const;
  void on_due(Policies p, const DeadlineQueue::Entry& entry, DeadlineQueue& deadlines, Outbox& out);
  bool is_live(const DeadlineQueue::Entry& entry) const;
  std::size_t under_way() const { return busy; }
  void describe(Policies p, Describer& d) const;
  bool operator==(const Caller&) const = default;

  // For caller.cpp and caller_contracts.cpp.
  void resolve(Policies p, DeadlineQueue& deadlines, Outbox& out);
  std::uint32_t free_slot();
  void launch_waiting(Policies p, DeadlineQueue& deadlines, Outbox& out);
  void launch(Policies p, std::uint32_t index, DeadlineQueue& deadlines, Outbox& out);
  void attempt(Policies p, std::uint32_t index, DeadlineQueue& deadlines, Outbox& out);
  void hedge(Policies p, std::uint32_t index, DeadlineQueue& deadlines, Outbox& out);
  void send_attempt(Policies p, std::uint32_t index, DeadlineQueue& deadlines, Outbox& out);
  void ended(Policies p, std::uint32_t index, Try& attempt, const Reply& reply, DeadlineQueue& deadlines, Outbox& out);
  void try_again(Policies p, std::uint32_t index, const Reply& reply, DeadlineQueue& deadlines, Outbox& out);
  void finish(Policies p, std::uint32_t index, Reply reply, NodeId from, DeadlineQueue& deadlines, Outbox& out);
  void refuse(Policies p, std::uint64_t ticket, Status status);
  void cancel_others(Policies p, Slot& slot, Outbox& out);
  void prepare_request(Policies p, std::uint32_t index, Outbox& out);
  void close(Policies p, std::uint32_t index, const Reply& reply, Outbox& out);
  static Try* try_at(Slot& slot, NodeId server);
  void succeed(Policies p, std::uint32_t index, NodeId from, Reply reply, DeadlineQueue& deadlines, Outbox& out);
  bool has_server(Policies p, const Slot& s, Time now) const;
  bool tied(Policies p, const Slot& slot) const;
  Try choose(Policies p, const Slot& slot, NodeId other, Outbox& out);
  void ask(Policies p, std::uint32_t index, const Try& attempt, const Try& twin, Duration wait, Outbox& out);
  bool pending(const Slot& slot) const { return slot.tries[0].server != kNobody || slot.tries[1].server != kNobody; }
  void add(Due due, Time at, std::uint32_t slot, std::uint32_t serial, DeadlineQueue& deadlines) const {
    deadlines.add({at, link * kKinds + static_cast<std::uint32_t>(due), slot, serial});
  }
};

}  // namespace netsplit::service

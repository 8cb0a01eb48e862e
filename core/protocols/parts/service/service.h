#pragma once
#include <cstdint>
#include <deque>
#include <string>
#include <vector>

#include "core/base/append_log.h"
#include "core/base/sketch.h"
#include "core/contracts/allow.h"
#include "core/protocols/parts/service/workflow.h"
#include "core/sim/role.h"

// A service: it handles requests in steps, and for their sake it calls others, reads and writes stores, and publishes to
// queues. What goes wrong here is what goes wrong in
// "Release It!" (Nygard, 2007), in chapters 21 and 22 of "Site Reliability Engineering" (Beyer and others, 2016) and in
// "Metastable failures in distributed systems" (Bronson and others, HotOS 2021): overload, retries that multiply, queues of
// work that nobody waits for any more.
// Simplified: a request's steps are the same for all requests, but for chance; there is one network connection to
// everybody, always open.
namespace netsplit::service {

struct ServiceConfig {
  enum class Order : std::uint8_t { fifo, lifo };
  enum class Mutation : std::uint8_t { none, one_too_many, forget_departed };
  std::vector<NodeId> members;
  std::vector<Step> steps;
  std::int64_t concurrency = 0;  ///< requests in work at once; 0: no limit
  std::int64_t queue = 1000;     ///< requests that may wait for that
  Duration queue_time{};         ///< who has waited for longer is turned away; 0: nobody
  Order order = Order::fifo;
  std::int64_t depth = 0;  ///< requests that came through so many services are denied; 0: none
  Ratio errors;
  std::int64_t reply_bytes = 1000;
  AllowList allow;
  Mutation mutation = Mutation::none;
  /// All options but the mutation, for a role that embeds a service.
  void common_options(Options& o);
  /// The options of the role `service`. Its family defines this.
  void options(Options& o);
  bool operator==(const ServiceConfig&) const = default;
};

struct Service {
  using Config = ServiceConfig;
  using Job = Workflow::Job;  ///< a request that is here

  /// A tied request that another server has begun before its copy came here.
  struct Untied {
    NodeId caller = kNobody;
    std::uint64_t id = 0;
    bool operator==(const Untied&) const = default;
  };

  Config config;
  Workflow flow;
  std::deque<Untied> untied;        ///< the latest in front
  std::vector<std::uint32_t> idle;  ///< free ones
  AppendLog<std::uint32_t> queue;   ///< that wait
  std::uint32_t next_serial = 0;
  std::uint32_t in_work = 0;
  std::uint32_t waiting = 0;  ///< in the queue and still wanted
  std::uint64_t came = 0;
  std::uint64_t ok = 0;
  std::uint64_t failed = 0;
  std::uint64_t shed = 0;       ///< turned away: too many wait, or it waited for too long
  std::uint64_t denied = 0;     ///< came through too many services, or from somebody who may not ask
  std::uint64_t abandoned = 0;  ///< nobody waited for the answer any more
  std::uint64_t left = 0;       ///< all of these
  Time handled{};               ///< on its own clock: when it did something last
  /// Nanoseconds, as sums that wrap around: of a long run with many requests they are more than any number here holds.
  std::uint64_t came_sum = 0;   ///< when those that are here came
  std::uint64_t spent_sum = 0;  ///< how long those that have left were here
  Sketch latency;               ///< of those that were answered with ok
  std::uint64_t last_message = 0;

  void start(Outbox& out);
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer timer, Outbox& out);
  void describe(Describer& d) const;
  bool operator==(const Service&) const = default;

  std::size_t present() const { return in_work + waiting; }

 private:
  Workflow::Owner owner(Outbox& out);
  void on_request(NodeId from, const Request& request, Outbox& out);
  void on_cancel(NodeId from, const Cancel& cancel);
  void untie(const Untied& copy);
  bool begun_elsewhere(const Untied& copy);
  void begin(std::uint32_t index, Outbox& out);
  void ended(std::uint32_t index, Workflow::End end, Outbox& out);
  void leave(std::uint32_t index, Status status, Outbox& out);
  void answer(const Job& job, Status status, Outbox& out) const;
  void forget(std::uint32_t index, Outbox& out);
  bool may_begin() const;
  void let_in(Outbox& out);
};

}  // namespace netsplit::service

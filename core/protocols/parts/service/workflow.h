#pragma once
#include <cstdint>
#include <functional>
#include <vector>

#include "core/protocols/parts/service/driver.h"

namespace netsplit::service {

/// Takes jobs through steps, and makes the calls for them. A role with steps holds it by value: a service for its requests, a
/// consumer for its messages. The owner puts jobs into `jobs`, begins them, and is told how each ends.
struct Workflow {
  struct Job {
    enum class State : std::uint8_t { free, waiting, in_work };
    State state = State::free;
    bool writes = false;
    bool failed = false;
    bool degraded = false;
    bool unwanted = false;  ///< Its caller has cancelled it.
    Status status = Status::ok;
    std::uint8_t hops = 0;
    NodeId from = kNobody;
    std::uint16_t step = 0;     ///< The next step.
    std::uint32_t pending = 0;  ///< Unfinished parts of the current steps.
    Duration cpu{};             ///< The CPU time of the current steps.
    std::uint32_t serial = 0;
    std::uint32_t key = 0;
    std::uint64_t id = 0;
    std::uint64_t operation = 0;
    std::uint64_t step_seed = 0;  ///< As in Request.
    Time came{};
    Time deadline = kForever;
    NodeId twin = kNobody;  ///< For a tied request: the server with the other copy.
    std::uint64_t twin_id = 0;
    std::uint16_t end = kNoStep;  ///< The step behind the last one of its route.
    /// The `begin` of the transaction that it is in, and how its attempts have gone.
    std::uint16_t transaction = kNoStep;
    std::uint16_t transaction_attempts = 0;
    Duration transaction_pause{};
    bool is_past_retry = false;  ///< It was denied, or may have committed.
    bool rolls_back = false;     ///< A step of the transaction itself has failed.
    JobData data = {};
    Shared<RequestHead> head = {};
    Value versions_read = {};  ///< A VersionsRead, if the request wants one and the job has read anything.
    bool operator==(const Job&) const = default;
  };
  /// The body of the reply to a cache access that found its key.
  struct CacheHit {
    static constexpr std::string_view kName = "cache hit";
    void describe(Describer&) const {}
    bool operator==(const CacheHit&) const = default;
  };
  enum class End : std::uint8_t { done, failed, unwanted };

  /// The owner's data and callback, valid for one handling.
  struct Owner {
    const std::vector<Step>& steps;
    std::uint64_t& last_message;  ///< The number of the last published message.
    std::function<void(std::uint32_t job, End end)> ended;
    std::int64_t time_percent = 100;  ///< How long `work` and `wait` steps take, of their usual time.
  };

  static constexpr std::uint32_t kWaited = 0xffffffff;  ///< The tag of the deadline that ends a `wait` step.

  std::vector<Caller> callers;  ///< One for each step; used by the steps that make calls.
  std::vector<Driver> drivers;
  std::vector<DriverResult> driver_results;  ///< Empty between handlings.
  DeadlineQueue deadlines;
  std::vector<Job> jobs;
  std::uint32_t first = 0;  ///< The timer key of jobs[0].

  void start(const Owner& owner, Outbox& out);
  /// The steps have changed. REQUIRES: are_interchangeable(old, owner.steps).
  void reconfigured(const Owner& owner, const std::vector<Step>& old, Outbox& out);
  /// Runs a job's first step. `nothing_sent`: this handling has sent nothing yet.
  void begin(const Owner& owner, std::uint32_t job, bool nothing_sent, Outbox& out) {
    advance(owner, job, nothing_sent, out);
  }
  /// Returns false if the message is not a reply of a kind that steps get.
  bool receive(const Owner& owner, NodeId from, const Value& message, Outbox& out);
  /// Returns false if the timer is the owner's.
  bool timeout(const Owner& owner, Timer timer, Outbox& out);
  /// Call this at the end of each handling.
  void settle(Outbox& out);
  /// Tells the drivers that the process dies while its host lives on.
  void close(const Owner& owner, Outbox& out);
  /// Drops all jobs and calls, because the process has died. Their late replies and timers will match nothing new.
  void die();
  void describe(const std::vector<Step>& steps, Describer& d) const;
  bool operator==(const Workflow&) const = default;

  // For workflow.cpp and workflow_drivers.cpp.
  void advance(const Owner& owner, std::uint32_t index, bool nothing_sent, Outbox& out);
  void work(std::uint32_t index, Outbox& out);
  bool do_step(const Owner& owner, std::uint32_t index, std::size_t number, Outbox& out);
  void ask(const Owner& owner, std::uint32_t index, std::size_t number, Outbox& out);
  void on_stored(const Owner& owner, NodeId from, const kv::Reply& reply, Outbox& out);
  void on_published(const Owner& owner, NodeId from, const queue::Published& kept, Outbox& out);
  void part_ended(const Owner& owner, std::uint32_t index, Outbox& out);
  void take_done(const Owner& owner, Outbox& out);
  void take_due(const Owner& owner, Outbox& out);
  void take_result(const Step& step, Job& job, const Caller::Done& done, Outbox& out);
  void end_job(const Owner& owner, std::uint32_t index, End end, Outbox& out);
  void wait(std::uint32_t index, Duration time, Outbox& out);
  void start_drivers(const Owner& owner, Outbox& out);
  DriverContext context(const Owner& owner, std::size_t driver, Outbox& out);
  bool offer_to_drivers(const Owner& owner, NodeId from, const Value& message, Outbox& out);
  bool exchange_with_drivers(const Owner& owner, Outbox& out);
  void hand_over(const Owner& owner, std::size_t link, const Caller::Handover& attempt, Outbox& out);
  void roll_back(const Owner& owner, std::uint32_t index, Outbox& out);
  std::uint64_t ticket_of(std::uint32_t index) const { return std::uint64_t{jobs[index].serial} << 32 | index; }
};

}  // namespace netsplit::service

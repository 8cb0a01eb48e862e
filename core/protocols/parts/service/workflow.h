#pragma once
#include <cstdint>
#include <functional>
#include <vector>

#include "core/protocols/parts/service/step.h"

namespace netsplit::service {

/// Takes jobs through steps, one after the other, and calls others for their sake. A plain part that whoever has steps
/// holds by value: a service for its requests, a consumer for the messages of its queue. Its owner puts jobs into `jobs`,
/// begins them, and is told how each ends.
struct Workflow {
  struct Job {
    enum class State : std::uint8_t { free, waiting, in_work };
    State state = State::free;
    bool writes = false;
    bool failed = false;
    bool degraded = false;
    bool unwanted = false;  ///< its caller has given it up
    Status status = Status::ok;
    std::uint8_t hops = 0;
    NodeId from = kNobody;
    std::uint16_t step = 0;     ///< the next one
    std::uint32_t pending = 0;  ///< parts of the steps before it that have not ended
    Duration cpu{};             ///< of the steps that are being done
    std::uint32_t serial = 0;
    std::uint32_t key = 0;
    std::uint64_t id = 0;
    std::uint64_t operation = 0;
    Time came{};
    Time deadline = kForever;
    NodeId twin = kNobody;  ///< a tied request: who has the other copy
    std::uint64_t twin_id = 0;
    bool operator==(const Job&) const = default;
  };
  enum class End : std::uint8_t { done, failed, unwanted };

  /// What is its owner's, for the time of one handling.
  struct Owner {
    const std::vector<Step>& steps;
    std::uint64_t& last_message;  ///< number of the message published last
    bool emits;                   ///< Whether monitors are told when a queue confirms a published message.
    std::function<void(std::uint32_t job, End end)> ended;
  };

  std::vector<Caller> callers;  ///< one for each step, used by those that ask somebody
  DeadlineQueue deadlines;
  std::vector<Job> jobs;
  std::uint32_t first = 0;  ///< by which number timers know jobs[0]

  void start(const Owner& owner, Outbox& out);
  /// Does a job's first step. `silent`: nothing was sent in this handling yet.
  void begin(const Owner& owner, std::uint32_t job, bool silent, Outbox& out) { advance(owner, job, silent, out); }
  /// False when it is no answer to anything that it asks.
  bool receive(const Owner& owner, NodeId from, const Value& message, Outbox& out);
  /// False when the timer is its owner's.
  bool timeout(const Owner& owner, Timer timer, Outbox& out);
  /// To be called at the end of each handling.
  void settle(Outbox& out);
  /// Its process has died, with all that was under way: what still comes for that is not taken for anything new.
  void die();
  void describe(const std::vector<Step>& steps, Describer& d) const;
  bool operator==(const Workflow&) const = default;

  // For workflow.cpp.
  void advance(const Owner& owner, std::uint32_t index, bool silent, Outbox& out);
  void work(std::uint32_t index, Outbox& out);
  bool do_step(const Owner& owner, std::uint32_t index, std::size_t number, Outbox& out);
  void ask(const Owner& owner, std::uint32_t index, std::size_t number, Outbox& out);
  void on_stored(const Owner& owner, NodeId from, const kv::Reply& reply, Outbox& out);
  void on_kept(const Owner& owner, NodeId from, const queue::Published& kept, Outbox& out);
  void part_ended(const Owner& owner, std::uint32_t index, Outbox& out);
  void take_done(const Owner& owner, Outbox& out);
  void take_due(const Owner& owner, Outbox& out);
};

}  // namespace netsplit::service

#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/append_log.h"
#include "core/base/rate.h"
#include "core/base/sketch.h"
#include "core/protocols/catalog.h"
#include "core/protocols/parts/service/caller.h"
#include "core/sim/role.h"

// People and programs who ask services for something. Open loop: they come as they will, whatever the answers do; closed
// loop: each waits for the answer, thinks, and asks again (Schroeder, Wierman, Harchol-Balter: "Open versus closed: a
// cautionary tale", NSDI 2006). Under overload the two behave as differently as can be.
namespace netsplit::service {

/// So long an answer may take to count as service (Beyer and others, "Site Reliability Engineering", 2016, chapter 4).
struct Objective {
  Duration within{};  ///< 0: as long as it likes
  bool is_there() const { return within > Duration::zero(); }
  bool is_met(Duration took) const { return !is_there() || took <= within; }
  /// One that says nothing counts as nothing.
  void hash_into(Hasher& h) const {
    if (is_there()) netsplit::hash_into(h, within);
  }
  bool operator==(const Objective&) const = default;
};

/// One kind of request that a client makes.
struct MixEntry {
  std::string path;
  std::int64_t weight = 1;
  std::string headers;  ///< As written, one a line.
  bool writes = false;
  bool is_private = false;
  Duration max_staleness{};
  void options(Options& o);
  /// The lines of `headers` that are not empty.
  std::vector<std::string_view> header_lines() const;
  /// Leaves out lines that are no headers; loading refuses those.
  RequestHead head() const;
  bool operator==(const MixEntry&) const = default;
};

struct ClientConfig {
  enum class Loop : std::uint8_t { open, closed };
  enum class Keys : std::uint8_t { uniform, zipf, hot };
  enum class Mutation : std::uint8_t { none, ignore_budget };
  std::vector<NodeId> servers;
  Loop loop = Loop::open;
  Rate rate = 10;
  Distribution gaps;  ///< open loop: between arrivals; zero: Poisson with `rate`
  std::int64_t clients = 1;
  Distribution think_time = Distribution::constant(ms(100));
  std::int64_t keys = 100;
  Keys key_choice = Keys::uniform;
  Ratio zipf_exponent = Ratio::one();
  Ratio hot_share = Ratio::percent(90);
  Ratio writes;
  bool check_reads = false;
  std::vector<MixEntry> mix;
  std::int64_t bytes = 200;
  Duration patience{};  ///< Reading the options replaces zero.
  Objective objective;
  std::int64_t most = 0;
  Duration start{};
  Duration stop = kLongest;
  CallPolicy call;
  BalancePolicy balance;
  Mutation mutation = Mutation::none;
  void options(Options& o);
  bool operator==(const ClientConfig&) const = default;
};

struct Client {
  using Config = ClientConfig;
  struct Open {
    OpId op = 0;
    std::uint32_t serial = 0;
    bool busy = false;
    Time began{};
    std::uint32_t kind = 0;  ///< The index in `kinds`.
    bool operator==(const Open&) const = default;
  };
  /// The state of one entry of the mix.
  struct Kind {
    Shared<RequestHead> head;
    std::uint64_t weight_sum = 0;  ///< Of this entry and those before it.
    std::uint64_t ok = 0;
    std::uint64_t failed = 0;
    bool operator==(const Kind&) const = default;
  };

  Config config;
  Caller caller;
  DeadlineQueue deadlines;
  std::vector<Open> open;
  std::vector<std::uint32_t> idle;  ///< Indexes in `open` that neither have a request nor think.
  std::vector<Kind> kinds;
  AppendLog<std::uint64_t> zipf_table;
  std::uint64_t first_operation = 0;
  std::uint32_t next_serial = 0;
  std::uint64_t begun = 0;
  std::uint64_t ok = 0;
  std::uint64_t degraded = 0;  ///< of them, with a substitute
  std::uint64_t failed = 0;    ///< surely not done
  std::uint64_t unknown = 0;
  std::uint64_t error_answers = 0;  ///< of them, those that did not end by a timeout
  std::uint64_t in_a_row = 0;       ///< the last so many were ok, within the objective and without a substitute
  Status last = Status::ok;
  Duration latency_sum{};
  Sketch latency;                         ///< of those that were ok
  std::uint64_t calls_before_budget = 0;  ///< Made before `retry_budget` last changed.
  std::uint64_t retries_before_budget = 0;

  void start(Outbox& out);
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer timer, Outbox& out);
  void describe(Describer& d) const;
  std::optional<ConfigProblem> problem_of_change(const Config& next) const;
  bool needs_restart(const Config& next) const;
  void reconfigured(const Config& old, Outbox& out);
  bool operator==(const Client&) const = default;

 private:
  Caller::Policies policies() const { return {config.call, config.balance}; }
  bool may_begin(const Outbox& out) const;
  Duration gap(std::uint64_t arrivals, Outbox& out) const;
  void read_workload(Outbox& out);
  void begin_arrivals(Outbox& out);
  void arrive(Outbox& out);
  void begin(std::uint32_t index, Outbox& out);
  std::uint32_t pick_key(Outbox& out) const;
  std::uint32_t pick_kind(Outbox& out) const;
  void take_done(Outbox& out);
  void settle(Outbox& out);
};

}  // namespace netsplit::service

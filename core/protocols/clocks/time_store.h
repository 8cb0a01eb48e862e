#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/append_log.h"
#include "core/base/derived.h"
#include "core/base/options.h"
#include "core/protocols/clocks/events.h"
#include "core/protocols/clocks/stamp.h"
#include "core/protocols/clocks/time_client.h"
#include "core/protocols/parts/storage/btree_map.h"
#include "core/sim/role.h"

// One replica of a key-value store in which each takes writes by itself, tells the others, and of two writes to one key all
// keep the later one. Which one is later? That is what this store is for: it can be told to ask the clock on the wall, one of
// the clocks that count (core/contracts/logical_clocks.h), or a clock with bounds, as Spanner does: a write is stamped with the
// latest time that it may be, and confirmed when that has surely passed (Corbett et al., OSDI 2012, sections 3 and 4.1.2).
// Writes travel by the protocol of Wuu and Bernstein (PODC 1984): a log, and a matrix clock that says who lacks
// what; what all have is dropped from the log.
// Simplified: a write counts as knowing all that its replica has; the members never change; requests that are sent twice are
// done twice; while one write waits for its time to pass, the others queue up behind it (Spanner locks the rows that it
// writes); what is erased leaves its stamp behind for ever.
namespace netsplit::clocks {

struct TimeStoreConfig {
  enum class Mutation : std::uint8_t { none, forget_to_merge, count_first, no_commit_wait, drop_concurrent };
  std::vector<NodeId> members;
  OrderBy order_by = OrderBy::wall_clock;
  TimekeeperConfig time;
  Duration repair = 1s;
  Mutation mutation = Mutation::none;
  void options(Options& o);
  bool operator==(const TimeStoreConfig&) const = default;
};

struct TimeStoreDisk {
  static constexpr std::string_view kName = "time store's disk";
  MatrixClock known;       ///< who has which writes, as far as this one knows
  VectorClock past;        ///< what those knew of whom it has heard: it may not have all of that yet
  std::vector<Write> log;  ///< those that somebody may lack
  parts::BTreeMap<std::vector<Write>> values;  ///< by key; several only where none is the latest
  LamportClock lamport;
  HybridClock hybrid;
  Time last_stamp{};  ///< truetime: none is given twice
  void describe(Describer& d) const { d.number("keys", as_number(values.size())); }
  bool operator==(const TimeStoreDisk&) const = default;
};

struct TimeStore {
  using Config = TimeStoreConfig;
  using Disk = TimeStoreDisk;
  struct Question {
    NodeId from = kNobody;
    bool informed = false;
    kv::Request request;
    Heard heard;
    bool operator==(const Question&) const = default;
  };
  struct Answer {
    std::uint32_t after = 0;  ///< when this write to the disk is done
    NodeId to = kNobody;
    bool informed = false;
    kv::Reply reply;
    std::optional<Stamp> confirms;
    bool operator==(const Answer&) const = default;
  };
  struct Waiting {  ///< a write whose time has not surely passed
    Question question;
    kv::Result result;
    Write write;
    Time since{};
    bool operator==(const Waiting&) const = default;
  };

  Config config;
  Disk disk;
  Timekeeper keeper;
  std::optional<Waiting> waiting;
  AppendLog<Question> queue;  ///< behind it
  std::vector<Answer> answers;
  std::uint32_t syncs = 0;                                           ///< asked for
  std::vector<std::pair<std::uint32_t, VectorClock>> being_written;  ///< what is on disk when they are done
  VectorClock durable;
  std::uint64_t told = 0;   ///< so many of its own writes the others have been sent once
  bool repairing = false;   ///< the timer is armed
  std::uint64_t taken = 0;  ///< writes of clients
  std::uint64_t refused = 0;
  std::uint64_t passed_over = 0;  ///< writes that came in and were not the latest
  /// The last of those, until its key gets a new value. It is only shown.
  Derived<std::optional<Write>> discarded;
  Duration commit_wait{};  ///< the last one
  Reading reading;         ///< truetime: what its clock showed last

  void start(Outbox& out);
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer timer, Outbox& out);
  void describe(Describer& d) const;
  std::string value_of(const std::string& key, bool* found) const;
  bool operator==(const TimeStore&) const = default;

  // For ReplicasAgree (core/contracts/convergence.h).
  static std::uint64_t reading_of(const Disk& image) { return image.values.digest(); }
  bool settled(NodeId) const { return disk.log.empty() && !disk.values.empty() && !waiting; }

 private:
  void end_event(Outbox& out);
  void ask(Question question, Outbox& out);
  void take(Question question, Outbox& out);
  HybridTime next_time(const HybridTime& heard, Outbox& out);
  bool time_has_passed(Outbox& out);
  void commit(const Question& question, const kv::Result& result, Write write, Outbox& out);
  void answer(const Question& question, kv::Status status, kv::Result result, std::optional<Stamp> confirms,
              Outbox& out);
  void apply(const Write& write, Outbox& out);
  bool is_later(const Stamp& a, const Stamp& b) const;
  void hear(const Receipt& receipt, Outbox& out);
  void hear(const Gossip& gossip, Outbox& out);
  void forget_what_all_have();
  void save(Outbox& out);
  void saved(std::uint32_t sync, Outbox& out);
  void tell_others(Outbox& out);
  void tell_again(Outbox& out);
  void send_writes(NodeId peer, std::vector<Write> writes, Outbox& out) const;
  Heard heard() const;
};

}  // namespace netsplit::clocks

#pragma once
#include <cstdint>
#include <deque>
#include <map>
#include <vector>

#include "core/base/options.h"
#include "core/protocols/aurora/messages.h"
#include "core/protocols/aurora/traffic.h"
#include "core/protocols/parts/sql/engine.h"
#include "core/sim/role.h"

// A database instance (Verbitski et al., SIGMOD 2017, sections 3.2, 4.2 and 4.3): the writer, which sends only its redo log to
// storage, or a replica, which gets the same log. It has no disk: after a restart it learns from storage what it is.
// Simplified: a transaction is logged when it commits, as one mini-transaction, so nothing has to be undone. The cache holds
// the whole database, and is read from one segment when the instance opens.
namespace netsplit::aurora {

enum class InstanceMutation : std::uint8_t {
  none,
  commit_before_vdl,
  small_write_quorum,
  recover_from_one,
  apply_before_vdl
};

struct InstanceConfig {
  std::vector<NodeId> members;
  std::vector<NodeId> storage;
  sql::Product engine = sql::Product::mysql;
  database::Level isolation = database::Level::as_default;
  std::int64_t promotion_tier = 1;
  std::int64_t write_quorum = 0;
  std::int64_t read_quorum = 0;
  Duration boxcar_wait = us(500);
  std::int64_t boxcar_records = 256;
  std::int64_t lsn_allocation_limit = kAllocationLimit;
  Duration apply_delay = ms(10);
  Duration max_replica_lag = 60s;
  Distribution statement_cost = Distribution::constant(us(200));
  bool autocommit = true;
  std::uint32_t cores = 1;  ///< Of its host.
  InstanceMutation mutation = InstanceMutation::none;
  void options(Options& o);
  std::size_t to_write() const;  ///< the quorums, also where they are not given
  std::size_t to_read() const;
  bool operator==(const InstanceConfig&) const = default;
};

/// Of the instance that writes, or is about to.
struct Writing {
  struct Follower {
    Lsn needs = 0;  ///< its read point
    Time moved{};
    bool operator==(const Follower&) const = default;
  };
  Shared<Volume> volume;
  bool fencing = false;  ///< it waits for a read quorum to promise these epochs
  std::map<NodeId, SegmentState> promises;
  std::map<NodeId, Lsn> scl;  ///< as acknowledged under these epochs
  Lsn recovered = 0;          ///< the VDL at which it began
  Lsn vcl = 0;
  Lsn vdl = 0;
  Chain tail;  ///< from the lowest read point on
  Lsn sent = 0;
  Lsn overdue = 0;  ///< sent more than a tick ago
  Lsn sent_at_tick = 0;
  bool boxcar_waits = false;
  std::deque<sql::Commit> throttled;                       ///< by the limit of LSN allocation
  std::deque<std::pair<Lsn, database::TxnId>> committing;  ///< wait for the VDL
  Lsn acknowledged = 0;                                    ///< of the last commit that a client was told of
  std::map<NodeId, Follower> followers;
  bool operator==(const Writing&) const = default;
};

struct Following {
  std::uint32_t epoch = 0;
  Chain chain;  ///< its floor is what has been applied
  Early early;
  Lsn vdl = 0;
  Time vdl_sent{};
  Time current_at{};  ///< by the writer's clock: it shows all that was durable then
  Duration lag{};
  bool cut_off = false;  ///< the lag is only how long it has heard nothing
  bool applying = false;
  std::vector<NodeId> sources;  ///< segments to read the pages from
  bool operator==(const Following&) const = default;
};

struct Instance {
  using Config = InstanceConfig;
  enum class Stage : std::uint8_t { off, attaching, replica, fencing, truncating, loading, writer };

  Config config;
  Stage stage = Stage::off;
  sql::Engine engine;
  Appointment appointment;
  Membership membership;
  std::uint32_t highest_epoch = 0;
  Time recovery_began{};
  Duration patience{};  ///< with one attempt at recovery
  std::uint32_t ticks = 0;
  std::uint32_t silent_ticks = 0;  ///< since it heard from the writer
  bool restarting = false;         ///< it fell too far behind, and has not opened again
  Writing writing;
  Following following;
  Traffic traffic;

  void start(Outbox& out);
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer timer, Outbox& out);
  void describe(Describer& d) const;
  bool appointed() const { return stage >= Stage::fencing; }
  /// For how long a replica has heard nothing from the writer.
  Duration silence() const;
  bool operator==(const Instance&) const = default;

 private:
  void learn(const Appointment& newer, const Membership& members, Outbox& out);
  void take_part(Outbox& out);
  void close(Outbox& out);
  void on_request(NodeId from, const database::Request& request, Outbox& out);
  void on_pages(const PagesAt& m, Outbox& out);
  // recovery.cpp
  void begin_recovery(Outbox& out);
  void fence(Outbox& out);
  void ask_for_promises(Outbox& out) const;
  void on_state(NodeId from, const SegmentState& m, Outbox& out);
  void on_read_quorum(Outbox& out);
  std::vector<NodeId> complete_to(Lsn lsn) const;
  // writer.cpp
  void log_commits(Outbox& out);
  void send_boxcars(bool also_partial, Outbox& out);
  bool boxcar_timeout(Timer timer, Outbox& out);
  void resend(Lsn through, Outbox& out) const;
  void on_stored(NodeId from, const Stored& m, Outbox& out);
  void stream(const Records& records, Outbox& out) const;
  void on_follow(NodeId from, const Follow& m, Outbox& out);
  void writer_tick(Outbox& out);
  // replica.cpp
  void on_attach(const Attach& m, Outbox& out);
  void on_stream(const Stream& m, Outbox& out);
  bool apply_timeout(Timer timer, Outbox& out);
  void replica_tick(Outbox& out);
};

}  // namespace netsplit::aurora

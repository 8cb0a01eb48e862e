#pragma once
#include <cstdint>
#include <string_view>
#include <vector>

#include "core/base/options.h"
#include "core/protocols/aurora/messages.h"
#include "core/sim/role.h"

// A storage node with one segment (Verbitski et al., SIGMOD 2017, section 3.3): it makes redo records durable and acknowledges
// them, fills its holes by gossip, and coalesces records into pages in the background. It has no vote on what is committed.
// Simplified: records above a hole wait in memory; no backup and no scrubbing; copying a segment takes a fixed time.
namespace netsplit::aurora {

enum class StorageMutation : std::uint8_t { none, acknowledge_unsynced, ignore_volume_epoch };

struct StorageConfig {
  Duration gossip_interval = ms(100);
  Duration repair_time = 10s;
  StorageMutation mutation = StorageMutation::none;
  void options(Options& o);
  bool operator==(const StorageConfig&) const = default;
};

struct Storage {
  using Config = StorageConfig;
  struct Disk {
    static constexpr std::string_view kName = "segment";
    bool formatted = false;
    std::uint64_t identity = 0;
    std::uint32_t copied_for = 0;  ///< the Copy::since for which it has spent the time of a repair
    bool dismissed = false;        ///< it has heard of a membership without it
    Shared<Volume> promised;
    Shared<Volume> volume;  ///< under which its records are valid
    Shared<Membership> membership;
    Chain chain;  ///< ends at the SCL
    Pages pages;
    Lsn coalesced = 0;  ///< the CPL up to which `pages` have the records
    void describe(Describer& d) const { d.number("SCL", as_number(chain.end())); }
    bool operator==(const Disk&) const = default;
  };
  /// A write to the disk that is under way, and the answers that wait for it.
  struct Syncing {
    std::uint32_t number = 0;
    Lsn scl = 0;
    std::vector<std::pair<NodeId, Value>> answers;
    bool operator==(const Syncing&) const = default;
  };

  Config config;
  Disk disk;
  bool started = false;
  Early early;
  std::vector<Syncing> syncing;
  std::uint32_t syncs = 0;
  Lsn synced_scl = 0;
  Lsn vdl = 0;  ///< as the writer has told
  Lsn min_read_point = 0;
  Lsn scl_at_last_gossip = 0;
  std::uint32_t copying_for = 0;  ///< a repair is under way
  bool minds_hole = false;
  std::uint32_t next_peer = 0;
  std::uint64_t filled = 0;  ///< records that came by gossip
  std::uint64_t page_reads = 0;
  std::uint64_t refused = 0;

  void start(Outbox& out);
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer timer, Outbox& out);
  void describe(Describer& d) const;
  bool operator==(const Storage&) const = default;

 private:
  void save(Outbox& out);
  void answer(NodeId to, Value message, Outbox& out);
  void tell_state(NodeId to, Outbox& out);
  void acknowledge(NodeId writer, const Epochs& epochs, Outbox& out);
  void on_open(NodeId from, const Open& m, Outbox& out);
  void on_boxcar(NodeId from, const Boxcar& m, Outbox& out);
  void on_gossip(NodeId from, const Gossip& m, Outbox& out) const;
  void on_fill(NodeId from, const Fill& m, Outbox& out);
  void on_pages(NodeId from, const PagesAt& m, Outbox& out);
  void on_read(NodeId from, Lsn read_point, Outbox& out);
  void caught_up(Outbox& out);
  void gossip(bool with_all, Outbox& out);
  void coalesce();
};

}  // namespace netsplit::aurora

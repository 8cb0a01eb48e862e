#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/base/options.h"
#include "core/contracts/kv.h"
#include "core/protocols/own_code/cluster.h"

namespace netsplit::own_code {

/// The services that a program may call: lin-kv, seq-kv, lww-kv and lin-tso. Keys and values are kept as canonical JSON.
struct Services {
  struct Config {
    std::int64_t visible_states = 32;
    void options(Options& o) {
      o.integer("visible_states", visible_states, 1, 1'000,
                "Of how many of its last states seq-kv may show one. With 1 it is linearizable.");
    }
    bool operator==(const Config&) const = default;
  };
  using Entry = std::pair<std::string, std::string>;

  /// A request that changes nothing may see one of the last states, but none older than its caller has seen.
  struct Sequential {
    kv::Map latest;
    std::vector<Entry> overwritten;  ///< By the last changes, oldest first. A new key had the empty value.
    std::uint64_t changes = 0;
    std::map<NodeId, std::uint64_t> seen;
    bool operator==(const Sequential&) const = default;
  };
  /// Two replicas, which merge at random. The later write wins.
  struct LastWriteWins {
    kv::Map merged;
    std::vector<std::pair<std::uint64_t, Entry>> unmerged;  ///< Writes in order, each with its replica.
    bool operator==(const LastWriteWins&) const = default;
  };

  Config config;
  kv::Map linearizable;
  Sequential sequential;
  LastWriteWins last_write_wins;
  std::int64_t timestamp = 0;

  void start(Outbox&) {}
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer, Outbox&) {}
  void describe(Describer& d) const;
  bool operator==(const Services&) const = default;
};

}  // namespace netsplit::own_code

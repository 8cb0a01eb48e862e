#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "core/base/options.h"

namespace netsplit::cockroach {

/// In the order of mutations.h.
enum class Mutation : std::uint8_t {
  none,
  // Of ranges.
  take_live_lease,
  serve_after_transfer,
  split_keeps_keys,
  forget_closed,
  // Of transactions.
  ignore_reads,
  skip_refresh,
  abort_staging,
  revive_aborted,
  commit_unproven,
};

struct NodeConfig {
  std::vector<NodeId> members;
  Duration max_offset = ms(500);

  // Of transactions.
  bool write_pipelining = true;
  bool parallel_commits = true;
  bool linearizable = false;
  std::int64_t gc_ttlseconds = 30;
  Duration idle_in_transaction_timeout = 5s;

  Mutation mutation = Mutation::none;
  void options(Options& o);
  bool operator==(const NodeConfig&) const = default;
};

}  // namespace netsplit::cockroach

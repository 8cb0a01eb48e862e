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
};

struct NodeConfig {
  std::vector<NodeId> members;
  Duration max_offset = ms(500);

  // Of transactions.

  Mutation mutation = Mutation::none;
  void options(Options& o);
  bool operator==(const NodeConfig&) const = default;
};

}  // namespace netsplit::cockroach

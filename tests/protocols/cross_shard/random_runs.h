#pragma once
#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/rng.h"

namespace netsplit::cross_shard {

enum class Below : std::uint8_t { raft, paxos, zab, chain, router, mixed, stale_zab, async_replicas };

struct Trial {
  Below below = Below::raft;
  std::string_view workload = "transfers";
  std::string_view isolation = "serializable";
  std::string_view decision = "replicated";
  std::string_view mutation = {};
  std::string_view resend = "40ms";
};

/// Two gateways over such stores. Until 3 s anybody may crash, pause or be cut off; a client that begins at 6 s has to commit.
std::string trial_text(Rng& rng, const Trial& trial);
/// A short one over shard.servers, which cost least.
std::string random_run(Rng& rng, std::string_view mutation);

}  // namespace netsplit::cross_shard

#pragma once
#include "core/contracts/suspect_setting.h"
#include "core/protocols/raft/safety.h"
#include "core/protocols/raft/server.h"

// Settings of this family that may be why a run went wrong (core/contracts/suspect_setting.h).
namespace netsplit::raft {

inline void list_suspects(const WorldSpec& spec, std::vector<SuspectSetting>& suspects) {
  for_each_of<Server>(spec, [&](NodeId id, const Server& server) {
    if (server.config.read_mode != ReadMode::lease) return;
    suspects.push_back({
        .node = id,
        .claims = {std::string(kFreshReads.name), "Linearizability"},
        .what = called(id) + " had answered under a lease, {} by its own clock, without asking whether it still leads",
        .cure = "reads through a majority",
        .otherwise =
            [](WorldSpec& other) { reconfigure<Server>(other, [](Config& c) { c.read_mode = ReadMode::read_index; }); },
        .limit = server.config.lease,
    });
  });
}

}  // namespace netsplit::raft

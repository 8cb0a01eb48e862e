#pragma once
#include "core/contracts/suspect_setting.h"
#include "core/protocols/multi_leader/claims.h"
#include "core/protocols/multi_leader/server.h"

// Settings of this family that may be why a run went wrong (core/contracts/suspect_setting.h).
namespace netsplit::multi_leader {

inline void list_suspects(const WorldSpec& spec, std::vector<SuspectSetting>& suspects) {
  for_each_of<Server>(spec, [&](NodeId id, const Server& server) {
    if (server.config.resolve != Resolve::last_writer_wins) return;
    suspects.push_back({
        .node = id,
        .claims = {std::string(kNoUnseenWriteLost.name)},
        .what = "two leaders had taken writes of one key, and only the one with the later time was kept " +
                std::string("(last writer wins)"),
        .cure = "both values kept",
        .otherwise =
            [](WorldSpec& other) { reconfigure<Server>(other, [](auto& c) { c.resolve = Resolve::siblings; }); },
    });
  });
}

}  // namespace netsplit::multi_leader

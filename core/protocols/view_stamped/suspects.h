#pragma once
#include "core/contracts/suspect_setting.h"
#include "core/protocols/view_stamped/server.h"

// Settings of this family that may be why a run went wrong (core/contracts/suspect_setting.h).
namespace netsplit::view_stamped {

inline void list_suspects(const WorldSpec& spec, std::vector<SuspectSetting>& suspects) {
  for_each_of<Server>(spec, [&](NodeId id, const Server& server) {
    suspects.push_back({
        .node = id,
        .sign = kBeganViewChange.name,
        .what = called(id) + " began a view change, and replicas wait only {} for a primary",
        .cure = "a longer view timeout",
        .otherwise = [](WorldSpec& other) { reconfigure<Server>(other, [](Config& c) { c.view_timeout *= 8; }); },
        .limit = server.config.view_timeout,
    });
  });
}

}  // namespace netsplit::view_stamped

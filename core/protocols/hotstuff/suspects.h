#pragma once
#include <string>
#include <vector>

#include "core/contracts/suspect_setting.h"
#include "core/protocols/hotstuff/claims.h"
#include "core/protocols/hotstuff/server.h"
#include "core/protocols/parts/library.h"

// Settings of this family that may be why a run went wrong (core/contracts/suspect_setting.h).
namespace netsplit::hotstuff {

inline void list_suspects(const WorldSpec& spec, std::vector<SuspectSetting>& suspects) {
  parts::suspect_too_few<Server>(spec, {std::string(kOneCommittedBranch.name), "Linearizability"}, suspects);
  parts::suspect_plain_clients<Server>(spec, suspects);
  for_each_of<Server>(spec, [&](NodeId id, const Server& server) {
    if (server.config.views_per_turn == 1)
      suspects.push_back({
          .node = id,
          .sign = kAskedForLeader.name,
          .what = called(id) + " had a new leader in each view, so a commit needed four working leaders in a row",
          .cure = "longer turns",
          .otherwise =
              [](WorldSpec& other) {
                reconfigure<Server>(other, [](Config& c) { c.views_per_turn = Config{}.views_per_turn; });
              },
      });
  });
}

}  // namespace netsplit::hotstuff

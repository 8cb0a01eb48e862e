#pragma once
#include "core/contracts/suspect_setting.h"
#include "core/protocols/crdt/claims.h"
#include "core/protocols/crdt/replica.h"

// Settings of this family that may be why a run went wrong (core/contracts/suspect_setting.h).
namespace netsplit::crdt {

inline void list_suspects(const WorldSpec& spec, std::vector<SuspectSetting>& suspects) {
  for_each_of<Replica>(spec, [&](NodeId id, const Replica& replica) {
    if (!replica.config.deduplicate)
      suspects.push_back({
          .node = id,
          // Nothing says what a plain text should show, only that all show the same.
          .claims = replica.config.type == Type::plain_text
                        ? std::vector{std::string(kStrongConvergence.name)}
                        : std::vector{std::string(kIntentPreserved.name), std::string(kStrongConvergence.name)},
          .what = called(id) + " had applied an update twice, because it came again when no confirmation had arrived",
          .cure = "replicas that remember what they have applied",
          .otherwise =
              [](WorldSpec& other) { reconfigure<Replica>(other, [](ReplicaConfig& c) { c.deduplicate = true; }); },
      });
    // Names for characters would help against updates that come twice, too.
    if (replica.config.type == Type::plain_text && replica.config.deduplicate)
      suspects.push_back({
          .node = id,
          .claims = {std::string(kStrongConvergence.name)},
          .what = "an update says at which position to change the text, but other changes had moved that position",
          .cure = "names for characters instead of positions",
          .otherwise =
              [](WorldSpec& other) { reconfigure<Replica>(other, [](ReplicaConfig& c) { c.type = Type::text; }); },
      });
  });
}

}  // namespace netsplit::crdt

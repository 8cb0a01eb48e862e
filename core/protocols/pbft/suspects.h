#pragma once
#include "core/contracts/suspect_setting.h"
#include "core/protocols/pbft/claims.h"

// Settings of this family that may be why a run went wrong (core/contracts/suspect_setting.h).
namespace netsplit::pbft {

inline void list_suspects(const WorldSpec& spec, std::vector<SuspectSetting>& suspects) {
  parts::suspect_too_few<Server>(
      spec,
      {std::string(kOnePrepared.name), std::string(kOneOrder.name), std::string(kOneState.name), "Linearizability"},
      suspects);
  parts::suspect_plain_clients<Server>(spec, suspects);
}

}  // namespace netsplit::pbft

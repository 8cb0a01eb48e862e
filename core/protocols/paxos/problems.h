#pragma once
#include <optional>
#include <span>
#include <vector>

#include "core/contracts/suspect_setting.h"
#include "core/protocols/catalog.h"

namespace netsplit::paxos {

/// Acceptors that are none, quorums larger than there are acceptors, and nodes that disagree on what all must agree on.
std::optional<ConfigProblem> problem_of(std::span<const Role> roles, NodeId node);

/// What is allowed but dangerous: quorums that need not meet, proposers that never back off, reads that rest on clocks.
void list_suspects(const WorldSpec& spec, std::vector<SuspectSetting>& suspects);

}  // namespace netsplit::paxos

#pragma once
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/sim/world.h"

namespace netsplit {

/// A setting that may be why a run went wrong, as described by the family that has it. `why` replays the run with the setting
/// changed, and blames the setting only if that run goes well.
struct SuspectSetting {
  NodeId node = kNobody;  ///< the node that has the setting; kNobody if several have it
  /// The claims that it can break; later ones follow from the first. Empty if it can only stop clients from being served. For an
  /// objective about a figure of a node, this is the figure's name, or "bill".
  std::vector<std::string> claims;
  /// The label of a note or message of the node that shows the setting taking effect; empty if there is none.
  std::string_view sign;
  /// The label of the note with which the node granted what `sign` is about; empty if the sign is enough.
  std::string_view given;
  std::string what;                           ///< what happened, as a clause: "the lease of #3, {}, ran out"
  std::string cure;                           ///< the changed setting in words: "a longer lease"
  std::function<void(WorldSpec&)> otherwise;  ///< changes the setting
  Duration limit{};                           ///< replaces {} in `what`
};

/// Changes the configuration of every node with this role.
template <class R, class Change>
void reconfigure(WorldSpec& spec, const Change& change) {
  for (Role& role : spec.roles) {
    const R* known = role.as<R>();
    if (!known) continue;
    R other = *known;
    change(other.config);
    role = Role::of(std::move(other));
  }
}

/// Calls f with each node that has this role.
template <class R, class F>
void for_each_of(const WorldSpec& spec, const F& f) {
  for (std::size_t i = 0; i < spec.roles.size(); ++i)
    if (const R* role = spec.roles[i].as<R>()) f(node_id(i), *role);
}

}  // namespace netsplit

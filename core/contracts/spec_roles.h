#pragma once
#include <utility>

#include "core/sim/world.h"

namespace netsplit {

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

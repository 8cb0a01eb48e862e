#pragma once
#include <span>

#include "core/contracts/console.h"
#include "core/protocols/family.h"

namespace netsplit {

/// The console of the first family that has one and a role among these hosts; null when there is none.
inline const Console* console_of(std::span<const HostSpec> hosts) {
  for (const Family* family : families()) {
    if (!family->console) continue;
    for (const HostSpec& host : hosts)
      for (const RoleEntry& role : family->roles)
        if (role.name == host.role_name) return family->console;
  }
  return nullptr;
}

}  // namespace netsplit

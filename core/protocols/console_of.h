#pragma once
#include <span>

#include "core/contracts/console.h"
#include "core/contracts/manifests.h"
#include "core/protocols/family.h"

namespace netsplit {

/// That of the first family with one that has a role among these hosts; null when there is none. Inlined, because every page asks.
[[gnu::always_inline]] inline const Console* console_of(std::span<const HostSpec> hosts) {
  for (const Family* family : families()) {
    if (!family->manifests) continue;
    for (const HostSpec& host : hosts)
      for (const RoleEntry& role : family->roles)
        if (role.name == host.role_name) return family->manifests->console;
  }
  return nullptr;
}

}  // namespace netsplit

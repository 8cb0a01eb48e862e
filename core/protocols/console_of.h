#pragma once
#include <span>

#include "core/contracts/console.h"
#include "core/protocols/family_tools.h"

namespace netsplit {

/// The first family that has a console and a role among these hosts; null when there is none.
inline const Family* family_with_console(std::span<const HostSpec> hosts) {
  for (const Family* family : families()) {
    if (!family->console) continue;
    for (const HostSpec& host : hosts)
      for (const RoleEntry& role : family->roles)
        if (role.name == host.role_name) return family;
  }
  return nullptr;
}

inline const Console* console_of(std::span<const HostSpec> hosts) {
  const Family* family = family_with_console(hosts);
  return family ? family->console : nullptr;
}

/// Null also in a program without tools.
inline const ConsoleCommands* console_commands_of(std::span<const HostSpec> hosts) {
  const Family* family = family_with_console(hosts);
  return family ? tools_of(*family).console : nullptr;
}

}  // namespace netsplit

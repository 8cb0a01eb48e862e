#pragma once
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/protocols/kubernetes/kubectl/commands.h"

// Names of Services in commands and settings. An address is "host" or "host:port", and its host is "db", "db.shop" or
// "db.shop.svc". Nothing else of the text is returned, since it may have a password.
namespace netsplit::kubernetes {

/// The URLs and the names with `.svc` among the words of a command. `space` is the namespace of its pod.
std::vector<std::string> addresses_in_command(std::string_view line, std::string_view space);
/// Those in the value of a variable, a flag or a ConfigMap's key. Without a scheme, only a name such as DB_HOST makes it one.
std::vector<std::string> configured_addresses(std::string_view name, std::string_view value, std::string_view space);

/// Adds the address to what the file uses.
void note_address(ManifestNotes& notes, std::string user, std::string space, std::string_view address);

struct AddressFindings {
  std::vector<InputCaveat> caveats;
  std::vector<ObjectReference>
      assumed;  ///< A setting names a Service that no file has, and nothing suggests a mistake.
};
AddressFindings check_addresses(std::span<const ManifestFile* const> files);

}  // namespace netsplit::kubernetes

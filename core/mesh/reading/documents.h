#pragma once
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "core/mesh/mesh.h"

// The part of a user's files that a scenario keeps.
namespace netsplit::mesh {

enum class Marks : std::uint8_t {
  none,
  some,  ///< Mesh objects or marks among other objects.
  only,  ///< Nothing but mesh objects.
};
/// Quick for a text that has none. A text that does not parse is judged by the API groups that it names.
Marks marks_in(std::string_view file);

/// The mesh objects of the files, and of Namespaces and Services only what a mesh reads. Values without
/// effect are removed, since they may be secrets. Mesh::read gives the same answers and caveats for these as for the files.
/// Workloads and the targets of redirects are left out, and values that rules match have stand-ins (stand_ins.h).
std::variant<std::vector<Datum>, ReadError> documents_to_keep(std::span<const std::string> files);

/// Replaces the segments of a path that look like generated keys.
std::string without_keys(std::string path);

}  // namespace netsplit::mesh

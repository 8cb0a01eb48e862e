#pragma once
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/ids.h"
#include "core/sim/host.h"
#include "core/sim/role.h"

// Manifests are texts among a role's options. The loader knows their syntax, and the family what they mean.
namespace netsplit {

/// A document of YAML or JSON, or a part of one. Aliases and merge keys are resolved.
struct Document {
  enum class Shape : std::uint8_t { null, plain, quoted, list, map };
  Shape shape = Shape::null;
  std::string key;   ///< in the map that holds it
  std::string text;  ///< of a scalar; a plain one may mean a number or a truth value
  std::vector<Document> items;
  std::uint32_t line = 0;  ///< from 1
};

/// Gives the documents of a text, or else why it has none: "line 3: found ..., expected ...".
using ParseDocuments = std::optional<std::string> (*)(std::string_view text, std::vector<Document>& documents);

struct ManifestProblem {
  NodeId node = kNobody;
  std::string path;  ///< within its config
  std::string message;
};

struct ManifestReader {
  /// Completes the family's roles with what their manifests and their hosts say. The others stay as they are.
  std::optional<ManifestProblem> (*read)(std::span<Role> roles, std::span<const HostSpec> hosts, ParseDocuments parse);
};

}  // namespace netsplit

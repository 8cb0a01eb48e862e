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

/// A text option of this name may also be written as an array of its lines, or of its documents.
inline constexpr std::string_view kManifestsOption = "manifests";

/// A document of YAML or JSON, or a part of one. Aliases and merge keys are resolved.
struct Yaml {
  enum class Shape : std::uint8_t { null, truth, number, text, list, map };
  Shape shape = Shape::null;
  std::string key;   ///< in the map that holds it
  std::string text;  ///< of a scalar; a number or a truth value as JSON writes it
  std::vector<Yaml> items;
  std::uint32_t line = 0;  ///< from 1; of its key, if it has one. 0 when the whole text is one line
};

/// What the loader lends to a family.
struct ManifestTools {
  /// Gives the documents of a text, or else why it has none: "line 3: found ..., expected ...". Empty ones are left out, and
  /// one that is a list stands for its items.
  std::optional<std::string> (*parse)(std::string_view text, std::vector<Yaml>& documents);
  /// The name that was probably meant; empty when none is near.
  std::string_view (*nearest)(std::string_view found, std::span<const std::string_view> names);
};

struct ManifestProblem {
  NodeId node = kNobody;
  std::string path;  ///< within its config
  std::string message;
};

struct Console;

struct ManifestReader {
  std::string_view role;      ///< that is given pasted manifests
  std::string_view scenario;  ///< the built-in one for those who have none with that role
  std::string_view mark;      ///< a field that every manifest has, and no other input
  /// Completes the family's roles with what their manifests and their hosts say. The others stay as they are.
  std::optional<ManifestProblem> (*read)(std::span<Role> roles, std::span<const HostSpec> hosts,
                                         const ManifestTools& tools);
  /// What changes nothing in the manifests of completed roles, each once.
  std::vector<std::string> (*ignored)(std::span<const Role> roles);
  /// Puts pasted documents among those that a role has, or says what is wrong with them. Values that change nothing are left
  /// out, since they may be secret. `taken`: the names of the pasted objects that will run.
  std::optional<std::string> (*add)(std::vector<Yaml>& documents, std::vector<Yaml> pasted, const ManifestTools& tools,
                                    std::vector<std::string>& taken);
  /// How what runs them is looked at (console.h).
  const Console* console;
};

}  // namespace netsplit

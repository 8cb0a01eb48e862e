#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/protocols/file_option.h"
#include "core/protocols/importer.h"
#include "core/protocols/system_description.h"
#include "core/protocols/version_defaults.h"
#include "core/scenario/fields/directory.h"
#include "core/scenario/fields/fields.h"
#include "core/text/json_tree.h"
#include "core/text/refusal.h"

namespace netsplit {

/// The state that the fields of one document share while they are read.
struct ReadContext {
  Directory directory;
  std::vector<PendingOptions> role_options;  ///< one for each entry of nodes
  std::vector<Mention>* mentions = nullptr;  ///< if not null, receives each reference to nodes
  ReadField* recorded = nullptr;             ///< if not null, receives the fields of the object that is being read
  std::uint64_t version = kScenarioVersion;  ///< of the scenario, which chooses the defaults
};

/// Reads one JSON object as `visit` declares it: first all names are compared, then the values are read.
void read_object(Json json, const std::string& path, ReadContext& context, const Fields::Visit& visit);

/// What was noticed while a role's options were read.
struct RoleOptionsRead {
  std::vector<std::string> given;   ///< the options that were given
  std::vector<std::string> nobody;  ///< those of them that were an empty list of nodes
};
/// Whether an empty list is allowed where nodes are named, meaning "nobody yet".
enum class AskNobody : bool { never, may };
/// Reads the options of a role or a request. `json` may be missing, which is an error only if an option is required.
RoleOptionsRead read_options(const std::optional<Json>& json, const std::string& path, ReadContext& context,
                             const std::function<void(Options&)>& visit, AskNobody nobody = AskNobody::never);

}  // namespace netsplit

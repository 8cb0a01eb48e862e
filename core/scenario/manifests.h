#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "core/contracts/manifests.h"
#include "core/text/json_tree.h"

// How manifests get into a scenario: written in a role's config, or pasted. A family says what they mean (contracts/manifests.h).
namespace netsplit {

inline constexpr std::size_t kLongestManifestError = 600;

const ManifestTools& manifest_tools();
/// The option as one text, whether it is a text, an array of lines or an array of objects. Refuses anything else.
std::string manifests_text(Json option, const std::string& path);
/// Fields and kinds in its manifests that change nothing, each once.
std::vector<std::string> ignored_in_manifests(const Scenario& scenario);

/// Whether somebody who hands in this text means it as manifests.
bool looks_like_manifests(std::string_view text);
/// Whether a scenario has a node that applies them.
bool takes_manifests(std::string_view scenario);
/// The built-in scenario for those who have none that does.
std::string_view scenario_for_manifests();

struct PastedManifests {
  std::string scenario;            ///< with the changes, and otherwise as it was written
  std::vector<Setting> changes;    ///< the same, one by one
  std::vector<std::string> taken;  ///< "deployment/web"
};
/// Adds the objects of a file to the manifests of the first node that applies some, as an array of objects. One of the same name
/// is replaced. Of what changes nothing only the names are kept. What the scenario meant to break, it means no longer.
Expected<PastedManifests> paste_manifests(std::string_view scenario, std::string_view file);

}  // namespace netsplit

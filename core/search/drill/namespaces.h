#pragma once
#include <map>
#include <span>
#include <string>
#include <vector>

#include "core/search/drill/systems.h"

// Kustomize, Argo CD, Flux and other objects can put an object into a namespace that its own file does not name.
namespace netsplit::drill {

/// Rewrites the system's manifests. Returns the namespace that they imply, if any.
std::string move_to_namespaces(const Sources& sources, System& system);

/// For each object that moves, from "shop/deployment/web" to "deployment/web". A name that an unmoved object has is left out.
std::map<std::string, std::string> written_names(const Sources& sources);

/// An override may name an object as its file does. In the result, it names each object that this has become.
std::vector<Override> with_deployed_names(std::span<const Override> overrides,
                                          const std::map<std::string, std::string>& written_names);

}  // namespace netsplit::drill

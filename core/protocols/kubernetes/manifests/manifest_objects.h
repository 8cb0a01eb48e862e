#pragma once
#include <optional>
#include <string>
#include <vector>

#include "core/contracts/manifests.h"
#include "core/protocols/kubernetes/kubectl/commands.h"

// From documents to objects, as `kubectl apply -f` and the API server take them. Kinds that are not modelled are left out, and
// so are objects that a controller here will make itself. What the server has added to an exported object is dropped.
namespace netsplit::kubernetes {

/// Gives a file its objects in the place of its text, or says what is wrong with it.
std::optional<std::string> read_manifest_file(ManifestFile& file, const ManifestTools& tools);

/// See ManifestReader::add. Objects that are called "netsplit-sample" only stand in until somebody pastes others.
std::optional<std::string> add_manifests(std::vector<Yaml>& documents, std::vector<Yaml> pasted,
                                         const ManifestTools& tools, std::vector<std::string>& taken);

}  // namespace netsplit::kubernetes

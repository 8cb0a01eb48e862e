#pragma once
#include "core/protocols/importer.h"

namespace netsplit::kubernetes {

/// Adds the objects of a file to the manifests of a scenario's first kubectl, as an array of objects. An object replaces one with the
/// same kind, namespace and name. Of fields and kinds without effect only the names are kept, and the names of the objects
/// that they refer to. Files that leave the scenario without a pod are refused.
extern const Importer kManifestImporter;
extern const FileOption kManifestFileOption;

/// What an import would refuse in this file, whichever files come with it.
std::optional<InputError> error_in_manifests(const UserFile& file);

}  // namespace netsplit::kubernetes

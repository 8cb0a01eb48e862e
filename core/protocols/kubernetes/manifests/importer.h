#pragma once
#include "core/protocols/importer.h"

namespace netsplit::kubernetes {

/// Adds the objects of a file to the manifests of a scenario's first kubectl, as an array of objects. An object replaces one with the
/// same kind, namespace and name. Of fields and kinds without effect only the names are kept.
extern const Importer kManifestImporter;

}  // namespace netsplit::kubernetes

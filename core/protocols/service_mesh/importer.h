#pragma once
#include "core/protocols/importer.h"

namespace netsplit::service_mesh {

extern const Importer kMeshImporter;
extern const FileOption kMeshFileOption;

}  // namespace netsplit::service_mesh

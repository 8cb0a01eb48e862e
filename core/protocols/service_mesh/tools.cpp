#include "core/protocols/family_tools.h"
#include "core/protocols/parts/advice/family_tables.h"
#include "core/protocols/service_mesh/importer.h"

namespace netsplit::service_mesh {

const FamilyTools& family_tools() {
  static constexpr std::array kImporters{&kMeshImporter};
  static constexpr FamilyTools kTools{.importers = kImporters, .rules = &rule_table};
  return kTools;
}

}  // namespace netsplit::service_mesh

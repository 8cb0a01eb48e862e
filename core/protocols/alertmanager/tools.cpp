#include "core/protocols/alertmanager/importer.h"
#include "core/protocols/family_tools.h"
#include "core/protocols/parts/advice/family_tables.h"

namespace netsplit::alertmanager {

const FamilyTools& family_tools() {
  static constexpr std::array kImporters{&kConfigImporter};
  static constexpr FamilyTools kTools{.importers = kImporters, .rules = &rule_table};
  return kTools;
}

}  // namespace netsplit::alertmanager

#include "core/protocols/aws_cloud/importer.h"
#include "core/protocols/family_tools.h"
#include "core/protocols/parts/advice/family_tables.h"

namespace netsplit::aws_cloud {

const FamilyTools& family_tools() {
  static constexpr std::array kImporters{&kIamImporter};
  static constexpr FamilyTools kTools{.importers = kImporters, .rules = &rule_table};
  return kTools;
}

}  // namespace netsplit::aws_cloud

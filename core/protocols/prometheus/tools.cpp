#include "core/protocols/family_tools.h"
#include "core/protocols/parts/advice/family_tables.h"
#include "core/protocols/prometheus/dashboard_importer.h"
#include "core/protocols/prometheus/rule_importer.h"

namespace netsplit::prometheus {

const FamilyTools& family_tools() {
  static constexpr std::array kImporters{&kRuleImporter, &kDashboardImporter};
  static constexpr FamilyTools kTools{.importers = kImporters, .rules = &rule_table};
  return kTools;
}

}  // namespace netsplit::prometheus

#include "core/protocols/family_tools.h"
#include "core/protocols/parts/advice/family_tables.h"

namespace netsplit::service {

const FamilyTools& family_tools() {
  static constexpr FamilyTools kTools{.rules = &rule_table};
  return kTools;
}

}  // namespace netsplit::service

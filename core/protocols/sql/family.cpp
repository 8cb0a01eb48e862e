// All that the rest of the program knows of this family.
#include "core/protocols/family.h"

namespace netsplit::sql {

const Family& family() {
  static constexpr Family kFamily{.title = "PostgreSQL and MySQL", .about = "", .roles = {}};
  return kFamily;
}

}  // namespace netsplit::sql

// All that the rest of the program knows of this family.
#include "core/protocols/family.h"

namespace netsplit::database {

const Family& family() {
  static constexpr Family kFamily{.title = "database clients", .about = "", .roles = {}};
  return kFamily;
}

}  // namespace netsplit::database

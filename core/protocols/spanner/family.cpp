// All that the rest of the program knows of this family.
#include "core/protocols/family.h"

namespace netsplit::spanner {

const Family& family() {
  static constexpr Family kFamily{.title = "Spanner", .about = "", .roles = {}};
  return kFamily;
}

}  // namespace netsplit::spanner

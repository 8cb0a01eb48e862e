// All that the rest of the program knows of this family.
#include "core/protocols/family.h"

namespace netsplit::cockroach {

const Family& family() {
  static constexpr Family kFamily{.title = "CockroachDB", .about = "", .roles = {}};
  return kFamily;
}

}  // namespace netsplit::cockroach

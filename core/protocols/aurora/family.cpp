// All that the rest of the program knows of this family.
#include "core/protocols/family.h"

namespace netsplit::aurora {

const Family& family() {
  static constexpr Family kFamily{.title = "Aurora", .about = "", .roles = {}};
  return kFamily;
}

}  // namespace netsplit::aurora

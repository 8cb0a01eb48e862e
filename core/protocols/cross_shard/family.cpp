// All that the rest of the program knows of this family.
#include "core/protocols/family.h"

namespace netsplit::cross_shard {

const Family& family() {
  static constexpr Family kFamily{.title = "commit across shards", .about = "", .roles = {}};
  return kFamily;
}

}  // namespace netsplit::cross_shard

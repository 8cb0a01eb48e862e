#include "core/protocols/cells/router.h"
#include "core/protocols/parts/advice/suspect.h"

namespace netsplit::cells {
namespace {

void suspect_shared_workers(NodeId id, const Router& router, advice::Suspects& suspects) {
  if (router.config.layout.sharding == Sharding::shuffle) return;
  suspects.push_back(
      {.node = id, .what = {"{} gives many customers the same workers, so they fail together (sharding)", called(id)}});
}

constexpr advice::Rule kRules[] = {
    {"fixed-cells", "fixed cells", "a customer can use only its cell's capacity",
     advice::Fix("cells.router", "sharding=cells")},
    {"shuffle-sharding", "shuffle sharding", "more customers need a retry",
     advice::Fix("cells.router", "sharding=shuffle"), &advice::at_each<suspect_shared_workers>},
};

}  // namespace

advice::RuleTable rule_table() { return advice::table_of(kRules); }

}  // namespace netsplit::cells

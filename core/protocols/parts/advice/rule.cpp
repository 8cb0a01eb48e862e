#include "core/protocols/parts/advice/rule.h"

#include <algorithm>
#include <cassert>

#include "core/protocols/family_tools.h"

namespace netsplit::advice {

const RuleTable& family_rules() {
  static const RuleTable all = [] {
    RuleTable joined;
    for (const Family* family : families())
      if (const auto rules = tools_of(*family).rules)
        for (const Rule* rule : rules()) joined.push_back(rule);
    return joined;
  }();
  return all;
}

const Rule& rule_with_id(const RuleTable& table, std::string_view id) {
  const auto found = std::find_if(table.begin(), table.end(), [&](const Rule* rule) { return rule->id == id; });
  assert(found != table.end());
  return **found;
}

}  // namespace netsplit::advice

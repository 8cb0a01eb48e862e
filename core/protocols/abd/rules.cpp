#include "core/protocols/parts/advice/rule.h"

namespace netsplit::abd {
namespace {

constexpr advice::Rule kRules[] = {
    {"more-servers", "two more servers", "two more machines, and each write waits for one more server",
     advice::Fix("abd.server", 2)},
};

}  // namespace

advice::RuleTable rule_table() { return advice::table_of(kRules); }

}  // namespace netsplit::abd

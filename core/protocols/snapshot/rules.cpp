#include "core/protocols/parts/advice/suspect.h"
#include "core/protocols/snapshot/account.h"
#include "core/protocols/snapshot/claims.h"

namespace netsplit::snapshot {
namespace {

void suspect_clock_cut(NodeId id, const Account& account, advice::Suspects& suspects) {
  if (account.config.method == AccountConfig::Method::clocks)
    suspects.push_back({.node = id,
                        .claims = {std::string(kAllMoneyFound.name), std::string(kConsistentCut.name)},
                        .what = "each account records its balance by its own clock, and nobody records the transfers "
                                "in flight (method: clocks)"});
}

constexpr advice::Rule kRules[] = {
    {"markers", "markers in place of clocks", "a marker on each channel",
     advice::Fix("snapshot.account", "method=markers"), &advice::at_each<suspect_clock_cut>},
};

}  // namespace

advice::RuleTable rule_table() { return advice::table_of(kRules); }

}  // namespace netsplit::snapshot

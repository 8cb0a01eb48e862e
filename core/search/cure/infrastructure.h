#pragma once
#include "core/protocols/parts/advice/rule.h"

namespace netsplit::search {

/// The rules for what belongs to no family: clocks, certificates, domains and the network.
advice::RuleTable infrastructure_rules();

}  // namespace netsplit::search

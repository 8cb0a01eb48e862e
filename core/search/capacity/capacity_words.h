#pragma once
#include <string>

#include "core/search/capacity/capacity.h"

namespace netsplit::capacity {

/// "$584", "$1,240", "$0.40".
std::string dollar_words(double dollars);
/// "+$89 a month", "-$30 a month"; empty if it makes no difference.
std::string price_change_words(double dollars);
/// "3 x m7g.large", "1 machine", "paid for by use".
std::string machine_words(const PartCost& part);
/// "AWS on demand in us-east-1, Linux, 2026-06"; empty if the list names no source and no date.
std::string source_words(const PriceList& prices);

/// The report of `netsplit capacity`, in lines.
std::string capacity_text(const Scenario& scenario, const Capacity& capacity);
std::string capacity_json(const Scenario& scenario, const Capacity& capacity, std::span<const Assumption> assumed);

}  // namespace netsplit::capacity

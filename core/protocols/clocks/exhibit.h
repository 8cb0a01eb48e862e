#pragma once
#include "core/protocols/exhibit.h"

namespace netsplit::clocks {

void add_exhibits(const ExhibitSource& source, std::vector<Exhibit>& all);

}  // namespace netsplit::clocks

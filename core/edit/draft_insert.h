#pragma once
#include <cstddef>
#include <string>
#include <string_view>

#include "core/edit/draft.h"

namespace netsplit {

struct NewPart {
  std::string text;
  std::string name;
};
/// A further part in touch with the one that is chosen, if a line can join them. What passes requests on, such as a load
/// balancer, comes between a service and those who ask it. `beside` may be no part at all.
Expected<NewPart> with_part_beside(std::string_view text, const PartKind& kind, std::size_t beside);

}  // namespace netsplit

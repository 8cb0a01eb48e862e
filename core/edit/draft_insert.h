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
/// Adds a part and connects it to the part `beside`, if a line can join them. A part that forwards requests, such as a load
/// balancer, goes between a service and its callers. `beside` may be out of range: then nothing is connected.
Expected<NewPart> with_part_beside(std::string_view text, const PartKind& kind, std::size_t beside);

}  // namespace netsplit

#pragma once
#include <span>
#include <string_view>

#include "web/base/words.h"

namespace netsplit {

/// What a system of one's own can begin with.
struct Template {
  std::string_view scenario;  ///< that is built in; empty: an empty stage
  const char* title;
  const char* summary;
  const char* icon;
};
std::span<const Template> templates();

}  // namespace netsplit

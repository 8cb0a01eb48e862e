#pragma once
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "core/scenario/scenario.h"

// The syntax of a .properties file, as java.util.Properties reads it.
namespace netsplit {

struct Property {
  std::string key;
  std::string value;     ///< without blanks around it
  std::size_t line = 0;  ///< where it begins, from 1
  bool assigns = false;  ///< has "=" or ":", not only blanks
};

inline constexpr std::size_t kMostProperties = 2'000;

/// In the order of the text; of several with one key, the last. An error has "line N" as its path, and tells no value.
Expected<std::vector<Property>> parse_properties(std::string_view text);

}  // namespace netsplit

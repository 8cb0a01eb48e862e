#pragma once
#include <fstream>
#include <string>
#include <string_view>

namespace netsplit {

/// The text of a built-in scenario as the checkout has it now; empty if there is none of this name.
inline std::string scenario_on_disk(std::string_view name) {
  std::string text;
  for (const char* folder : {"scenarios/", "core/scenario/archive/superseded/"})
    if (text.empty()) std::getline(std::ifstream(folder + std::string(name) + ".json"), text, '\0');
  return text;
}

}  // namespace netsplit

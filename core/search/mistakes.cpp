#include "core/search/mistakes.h"

#include <algorithm>

#include "core/protocols/parts/written_config.h"

namespace netsplit::search {

std::vector<Mistake> mistakes_in(const Scenario& scenario) {
  std::vector<Mistake> mistakes;
  if (!scenario.mutation.empty()) mistakes.push_back({scenario.mutation, {{"/mutation", ""}}});
  parts::for_each_item(scenario.text, "nodes", [&](const std::string& path, Json node) {
    const std::string_view name = parts::field_text(json_field(node, "config"), "mutation");
    if (name.empty() || name == "none") return;
    auto known = std::find_if(mistakes.begin(), mistakes.end(), [&](const Mistake& m) { return m.name == name; });
    if (known == mistakes.end()) known = mistakes.insert(known, Mistake{std::string(name), {}});
    known->removal.push_back({path + "/config/mutation", ""});
  });
  return mistakes;
}

}  // namespace netsplit::search

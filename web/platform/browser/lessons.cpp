#include "web/platform/browser/lessons.h"

#include <forward_list>
#include <string>

#include "core/base/label.h"
#include "web/base/built_in.h"

namespace netsplit::page {
namespace {

std::size_t place_of(const EmbeddedScenario& scenario) {
  return static_cast<std::size_t>(&scenario - scenario_table().data());
}

}  // namespace

bool is_abridged(std::string_view scenario) {
  const EmbeddedScenario* found = find_embedded(scenario);
  return found && lacking_texts()[place_of(*found)] != 0;
}

bool make_whole(std::string_view scenario, std::string_view text) {
  const EmbeddedScenario* found = find_embedded(scenario);
  if (!found) return false;
  std::uint64_t& lacking = lacking_texts()[place_of(*found)];
  if (lacking == 0) return true;
  if (lacking != fnv1a(text)) return false;
  static std::forward_list<std::string> fetched;
  scenario_table()[place_of(*found)].text = fetched.emplace_front(text);
  lacking = 0;
  return true;
}

}  // namespace netsplit::page

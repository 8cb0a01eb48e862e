#include "core/base/assumption.h"

#include <algorithm>
#include <cassert>

namespace netsplit {

std::string Assumption::text() const {
  if (stated && kind->check) return "As you state, " + name() + " is " + *stated + '.';
  std::string sentence = is_denied() ? "You deny this: " : stated ? "You confirm this: " : "";
  std::string_view rest = kind->sentence;
  for (const std::string& argument : arguments) {
    const std::size_t at = rest.find("{}");
    assert(at != std::string_view::npos);
    sentence.append(rest.substr(0, at)).append(argument);
    rest.remove_prefix(at + 2);
  }
  assert(rest.find("{}") == std::string_view::npos);
  return sentence.append(rest);
}

Assumption make_assumption(std::span<const AssumptionKind> table, std::string_view id,
                           std::vector<std::string> arguments) {
  const auto row = std::find_if(table.begin(), table.end(), [&](const AssumptionKind& kind) { return kind.id == id; });
  assert(row != table.end());
  return {&*row, std::move(arguments)};
}

void assume_once(std::vector<Assumption>& assumed, Assumption assumption) {
  if (std::find(assumed.begin(), assumed.end(), assumption) == assumed.end()) assumed.push_back(std::move(assumption));
}

std::vector<std::string> assumption_texts(std::span<const Assumption> assumed) {
  std::vector<std::string> texts;
  for (const Assumption& assumption : assumed) texts.push_back(assumption.text());
  return texts;
}

}  // namespace netsplit

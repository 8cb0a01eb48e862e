#pragma once
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "core/contracts/spec_roles.h"
#include "core/protocols/parts/advice/rule.h"
#include "core/text/finding.h"

namespace netsplit::advice {

/// A setting that may be why a run went wrong. `why` replays the run with its rule's fix, and blames it only if that run goes well.
/// It is dropped if the fix changes nothing.
struct Suspect {
  NodeId node = kNobody;  ///< kNobody if several nodes have the setting.
  /// The claims that it can break; later ones follow from the first. Empty if it can only stop clients from being served. For an
  /// objective about a figure of a node, this is the figure's name, or "bill".
  std::vector<std::string> claims;
  /// The label of a note or message of the node that shows the setting taking effect; empty if there is none.
  std::string_view sign;
  /// The label of the note with which the node granted what `sign` is about; empty if the sign is enough.
  std::string_view given;
  Message what;    ///< What happened, with nodes named by `called`. If empty, the fix says it.
  Message change;  ///< Follows "With". Empty if the rule's words fit.
  /// In place of the rule's fix: a change that rules this cause out, such as a lease without end.
  std::function<void(WorldSpec&)> otherwise;
  std::string_view
      extends;  ///< The id of a rule whose change is a part of this one. If that is enough, this is not blamed.
  const Rule* rule = nullptr;  ///< Set by suspects_in.
};

/// A Suspect::otherwise that changes the configuration of every node with this role.
template <class R, class Change>
std::function<void(WorldSpec&)> reconfigured(Change change) {
  return [change](WorldSpec& spec) { reconfigure<R>(spec, change); };
}

/// Makes a Rule::suspect of a function that looks at one node of a role.
template <auto kLook>
void at_each(const WorldSpec& spec, Suspects& suspects) {
  [&]<class R>(void (*look)(NodeId, const R&, Suspects&)) {
    for_each_of<R>(spec, [&](NodeId id, const R& role) { look(id, role, suspects); });
  }(kLook);
}

/// In the order of the rules, each with its `rule` and its `change`.
inline Suspects suspects_in(const WorldSpec& spec, const RuleTable& rules) {
  Suspects all;
  for (const Rule* rule : rules) {
    const std::size_t first = all.size();
    if (rule->suspect) rule->suspect(spec, all);
    for (Suspect& suspect : std::span(all).subspan(first)) {
      suspect.rule = rule;
      if (suspect.change.empty()) suspect.change = rule->change;
    }
  }
  return all;
}

}  // namespace netsplit::advice

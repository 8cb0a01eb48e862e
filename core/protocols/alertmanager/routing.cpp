#include "core/protocols/alertmanager/routing.h"

#include <algorithm>
#include <utility>

namespace netsplit::alertmanager {
namespace {

/// A route takes an alert itself only if none of its children does.
bool collect_routes(const Routing& routing, std::size_t index, const promql::Labels& alert,
                    std::vector<std::size_t>& found) {
  const Route& route = routing.routes[index];
  if (!route.matchers.match(alert)) return false;
  const std::size_t before = found.size();
  for (const std::size_t child : route.children)
    if (collect_routes(routing, child, alert, found) && !routing.routes[child].continues) break;
  if (found.size() == before) found.push_back(index);
  return true;
}

}  // namespace

bool Receiver::sends_resolved() const {
  return std::any_of(integrations.begin(), integrations.end(), [](const Integration& i) { return i.send_resolved; });
}

bool InhibitRule::inhibits(const promql::Labels& firing, const promql::Labels& other) const {
  const auto is_equal = [&](const std::string& name) { return firing.get(name) == other.get(name); };
  if (!source.match(firing) || !target.match(other) || !std::all_of(equal.begin(), equal.end(), is_equal)) return false;
  // Alerts that match both sides would mute each other, and themselves.
  return !(source.match(other) && target.match(firing));
}

std::vector<std::size_t> Routing::match(const promql::Labels& alert) const {
  std::vector<std::size_t> found;
  collect_routes(*this, 0, alert, found);
  return found;
}

SharedRouting::SharedRouting(Routing routing)
    : routing_(std::make_shared<const Routing>(std::move(routing))), hash_(hash_of(*routing_)) {}

}  // namespace netsplit::alertmanager

#include "core/protocols/parts/advice/remedies.h"

#include <fmt/format.h>

#include <utility>

#include "core/text/json_text.h"

namespace netsplit::advice {
namespace {

Remedy empty_remedy(const Rule& rule) { return {&rule, rule.change, rule.costs, {}, {}}; }

}  // namespace

Remedies::Remedies(std::string_view scenario, const WorldSpec& loaded)
    : text(scenario), spec(loaded), tree(std::get<JsonTree>(JsonTree::parse(scenario))) {
  std::map<std::string_view, NodeId> hosts;
  for (std::size_t i = 0; i < spec.hosts.size(); ++i) hosts.emplace(spec.hosts[i].name, node_id(i));
  parts::for_each_item(tree, "nodes", [&](const std::string& path, Json node) {
    const std::string_view name = parts::field_text(node, "name");
    if (const auto first = hosts.find(name.substr(0, name.find(".."))); first != hosts.end())
      entries_.push_back(
          {path, std::string(name), parts::field_text(node, "role"), node, json_field(node, "config"), first->second});
  });
}

std::vector<Remedy> Remedies::of(const RuleTable& rules) {
  for (const Rule* rule : rules) {
    if (!rule->fix.make) continue;
    draft = empty_remedy(*rule);
    rule->fix.make(*this);
    offer_draft();
  }
  return std::exchange(offered_, {});
}

std::vector<Remedies::Entry> Remedies::entries(std::string_view role) const {
  std::vector<Entry> found;
  for (const Entry& entry : entries_)
    if (role.empty() || entry.role == role) found.push_back(entry);
  return found;
}

void Remedies::set_option(std::string_view role, std::string_view option, const std::string& value) {
  for (const Entry& entry : entries(role)) set(entry.path_of(option), value);
}

void Remedies::append(std::string_view list, JsonText item) {
  JsonText all;
  all.array();
  parts::for_each_item(tree, list, [&](const std::string&, Json old) { all.put({}, old); });
  set(path_to({}, list), std::move(all.put({}, item).end()).take());
  draft.lines.push_back(fmt::format("add to \"{}\": {}", list, std::move(item).take()));
}

void Remedies::offer_draft() {
  Remedy ended = std::exchange(draft, empty_remedy(*draft.rule));
  if (!ended.patch.empty()) offered_.push_back(std::move(ended));
}

}  // namespace netsplit::advice

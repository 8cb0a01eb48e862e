#include "core/edit/references.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "core/protocols/catalog.h"
#include "core/protocols/file_option.h"
#include "core/scenario/fields/read_fields.h"
#include "core/scenario/fields/scenario_fields.h"
#include "core/text/json_edit.h"
#include "core/text/json_tree.h"

namespace netsplit {

Expected<References> References::read(std::string_view text) {
  const auto parsed = JsonTree::parse(text);
  if (const auto* error = std::get_if<InputError>(&parsed)) return *error;
  References references;
  ScenarioDraft draft;
  draft.scenario.text = text;
  draft.context.mentions = &references.mentions;
  try {
    read_object(std::get<JsonTree>(parsed).root(), "", draft.context, [&](Fields& f) { scenario_fields(f, draft); });
    for (std::size_t i = 0; i < draft.entries.size(); ++i) {
      const ScenarioDraft::Entry& entry = draft.entries[i];
      Entry& named = references.entries.emplace_back();
      named.name = plain_json(json_at(text, fmt::format("/nodes/{}/name", i)));
      named.role = draft.scenario.spec.hosts[entry.first].role_name;
      for (std::size_t host = entry.first; host < entry.first + entry.count; ++host)
        named.nodes.push_back(draft.scenario.spec.hosts[host].name);
      const PendingOptions& pending = draft.context.role_options[i];
      const auto role = find_role(named.role)->draft();
      read_options(
          pending.json, pending.path, draft.context, [&](Options& o) { visit_config(named.role, *role, pending, o); },
          AskNobody::may);
    }
  } catch (const Refusal& refusal) {
    return refusal.error;
  }
  references.directory = std::move(draft.context.directory);
  return references;
}

std::vector<std::size_t> References::parts_called(std::string_view reference) const {
  std::vector<bool> named(directory.size());
  for (const NodeId id : directory.many(reference).nodes) named[index_of(id)] = true;
  std::vector<std::size_t> parts;
  std::size_t node = 0;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    bool any = false;
    for (std::size_t n = 0; n < entries[i].nodes.size(); ++n, ++node) any = any || named[node];
    if (any) parts.push_back(i);
  }
  return parts;
}

bool References::names_part(std::string_view text, std::size_t from, std::size_t to) const {
  const std::string config = fmt::format("/nodes/{}/config/", from);
  return std::any_of(mentions.begin(), mentions.end(), [&](const std::string& place) {
    if (!place.starts_with(config)) return false;
    const std::vector<std::size_t> named = parts_called(plain_json(json_at(text, place)));
    return std::find(named.begin(), named.end(), to) != named.end();
  });
}

std::string plain_json(std::string_view value) {
  const auto parsed = JsonTree::parse(value);
  const auto* tree = std::get_if<JsonTree>(&parsed);
  return tree && !value.empty() ? std::string(tree->root().text()) : std::string();
}

}  // namespace netsplit

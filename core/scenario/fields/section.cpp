#include "core/scenario/fields/section.h"

#include "core/scenario/fields/read_fields.h"
#include "core/text/json_edit.h"

namespace netsplit {

bool read_section(const Scenario& scenario, const std::string& path, const Fields::Visit& visit) {
  const std::string_view text = scenario.text.empty() ? std::string_view() : json_at(scenario.text, path);
  if (text.empty()) return false;
  ReadContext context;
  for (const HostSpec& host : scenario.spec.hosts) context.directory.add_node(host);
  const auto groups = [](Fields& f) { f.groups("groups", {}); };
  const auto read = [&](std::string_view json, const Fields::Visit& fields) {
    const auto tree = JsonTree::parse(json);
    read_object(std::get<JsonTree>(tree).root(), path, context, fields);
  };
  try {
    if (const auto named = json_at(scenario.text, "/groups"); !named.empty())
      read(with_json("{}", "/groups", named), groups);
    read(text, visit);
  } catch (const Refusal&) {
    return false;  // An empty drawing has not been through the loader.
  }
  return true;
}

}  // namespace netsplit

#pragma once
#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "core/contracts/spec_roles.h"
#include "core/text/json_tree.h"

// Walks over a scenario as it is written.
namespace netsplit::parts {

/// The text of a field; empty if it is missing.
inline std::string_view field_text(const std::optional<Json>& object, std::string_view name) {
  const std::optional<Json> field = json_field(object, name);
  return field ? field->text() : std::string_view{};
}

using VisitJson = std::function<void(const std::string& path, Json value)>;

/// Visits each item of a list at the top of a scenario.
inline void for_each_item(const JsonTree& scenario, std::string_view list, const VisitJson& visit) {
  const std::optional<Json> items = json_field(scenario.root(), list);
  std::size_t index = 0;
  if (items) items->for_each([&](Json item) { visit(path_to(path_to({}, list), index++), item); });
}
inline void for_each_item(std::string_view scenario, std::string_view list, const VisitJson& visit) {
  const auto parsed = JsonTree::parse(scenario);
  if (const auto* tree = std::get_if<JsonTree>(&parsed)) for_each_item(*tree, list, visit);
}

/// Calls `visit` with the path and the value, if there is one, of the "config" of each entry of "nodes" with this role.
inline void for_each_config(
    std::string_view scenario, std::string_view role,
    const std::function<void(const std::string& path, const std::optional<Json>& config)>& visit) {
  for_each_item(scenario, "nodes", [&](const std::string& path, Json node) {
    if (field_text(node, "role") == role) visit(path + "/config", json_field(node, "config"));
  });
}

}  // namespace netsplit::parts

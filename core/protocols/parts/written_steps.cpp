#include "core/protocols/parts/written_steps.h"

#include "core/contracts/step_options.h"
#include "core/protocols/parts/written_config.h"

namespace netsplit::parts {
namespace {

void visit_objects_in(const std::string& path, Json value, const VisitJson& visit) {
  const bool is_object = value.is(Json::Kind::object);
  if (is_object) visit(path, value);
  std::size_t index = 0;
  value.for_each([&](Json child) {
    if (child.is(Json::Kind::object) || child.is(Json::Kind::array))
      visit_objects_in(is_object ? path_to(path, child.key()) : path_to(path, index), child, visit);
    ++index;
  });
}

VisitJson with_step_list(const VisitJson& visit) {
  return [&visit](const std::string& path, Json object) {
    if (const std::optional<Json> steps = json_field(object, kStepsOption); steps && steps->is(Json::Kind::array))
      visit(path_to(path, kStepsOption), *steps);
  };
}

}  // namespace

void for_each_options_object(const JsonTree& scenario, std::string_view role, const VisitJson& visit) {
  for_each_item(scenario, "nodes", [&](const std::string& path, Json node) {
    const std::optional<Json> config = json_field(node, "config");
    if (config && (role.empty() || field_text(node, "role") == role))
      visit_objects_in(path + "/config", *config, visit);
  });
}

void for_each_step_list(const JsonTree& scenario, std::string_view role, const VisitJson& visit) {
  for_each_options_object(scenario, role, with_step_list(visit));
}

void for_each_step_list_in(const std::string& path, Json value, const VisitJson& visit) {
  visit_objects_in(path, value, with_step_list(visit));
}

}  // namespace netsplit::parts

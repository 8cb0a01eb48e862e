#pragma once
#include <functional>
#include <string>
#include <string_view>

#include "core/protocols/parts/written_config.h"

// For remedies: finds options in a scenario, however deep they lie in routes, images and steps.
namespace netsplit::parts {

/// Visits the "config" of each entry of "nodes" and every object inside it. An empty `role` stands for all roles.
void for_each_options_object(const JsonTree& scenario, std::string_view role, const VisitJson& visit);
/// Visits every list of request steps in those.
void for_each_step_list(const JsonTree& scenario, std::string_view role, const VisitJson& visit);
/// The same inside one value, which is at this path.
void for_each_step_list_in(const std::string& path, Json value, const VisitJson& visit);

}  // namespace netsplit::parts

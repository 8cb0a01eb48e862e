#include "core/scenario/teaching/slider_field.h"

#include "core/scenario/document/document.h"
#include "core/scenario/settings.h"

namespace netsplit {

Expected<std::string> slider_setting(const ScenarioDocument& document, const std::string& path) {
  auto own = setting_at(document, path);
  if (std::holds_alternative<std::string>(own)) return own;
  const auto found = place_of(document, path);
  if (std::holds_alternative<InputError>(found)) return own;
  constexpr std::string_view kNodes = "/nodes/";
  const std::string& place = std::get<std::string>(found);
  const std::size_t field = place.starts_with(kNodes) ? place.find('/', kNodes.size()) : std::string::npos;
  if (field == std::string::npos) return own;
  auto inherited = setting_at(document, "/defaults" + place.substr(field));
  if (std::holds_alternative<std::string>(inherited)) return inherited;
  return own;
}

}  // namespace netsplit

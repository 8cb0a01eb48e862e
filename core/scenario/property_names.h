#pragma once
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/contracts/property_names.h"
#include "core/scenario/properties_text.h"
#include "core/text/json_tree.h"

// Whose setting a line of a .properties file is, and what its value means.
namespace netsplit {

/// Of the family whose roles read such files; empty if there is none.
const PropertyNames& property_names();

/// Nobody for a role that reads no properties. Two where its config makes it embed another.
Owners owners_of_role(std::string_view role, const std::optional<Json>& config);
/// The role of the first of them.
std::string_view role_of_owners(Owners owners);

/// Those who have it in the model.
Owners modelled_by(std::string_view key);
/// Those who have it in the real system.
Owners known_to(std::string_view key);
/// The setting that may be meant by a key that nobody knows; empty if there is none.
std::string_view setting_meant_by(std::string_view key);
bool differs_by_node(std::string_view key);
/// The key, or "?" if it doesn't look like a name: a stray line may be a part of a secret.
std::string_view harmless_key(const Property& property);

/// A line as the value of a role's option.
struct PropertyValue {
  std::string_view option;
  Property from;
  std::int64_t number = 0;  ///< a whole number, 0 or 1, parts per billion, the place of a word
  std::string json;
};
/// Of the lines that these owners model. An error has "line N" as its path.
Expected<std::vector<PropertyValue>> values_of(std::span<const Property> properties, Owners owners);

/// The field of an object; nothing where there is none.
std::optional<Json> field_of_config(const std::optional<Json>& object, std::string_view name);

}  // namespace netsplit

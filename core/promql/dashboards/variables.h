#pragma once
#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/promql/dashboards/dashboard.h"

// What the sources of this folder share about variables.
namespace netsplit::promql::dashboards {

/// `$name`, `${name}`, `${name:format}`, `[[name]]` or `[[name:format]]`.
struct VariableReference {
  std::string_view name;
  std::string_view format;
  std::size_t end = 0;
};
/// The reference that begins at this byte, if one does.
std::optional<VariableReference> reference_at(std::string_view text, std::size_t at);

/// The option that stands for `Variable::several`; empty if there is none.
std::string option_for_several(const Variable& variable);
/// The values that `chosen` stands for, without regard to `all_value`.
std::vector<std::string> chosen_values(const Variable& variable);
/// Sets the options, and keeps as much of the choice as is among them.
void set_options(Variable& variable, std::vector<std::string> options);

/// Why `refresh_variables` can find no options whatever is stored; empty if it can.
std::string why_no_options(const Variable& variable, std::span<const Variable> variables);

}  // namespace netsplit::promql::dashboards

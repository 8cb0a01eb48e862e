#pragma once
#include <cstdint>
#include <span>

#include "core/base/assumption.h"
#include "core/text/assumptions_json.h"
#include "core/text/input_error.h"

// The tables of assumptions, and how users override their rows. The manual has the users' page.
namespace netsplit {

/// The path of errors about overrides.
inline constexpr char kAssumeOption[] = "--assume";
/// The field in which a scenario keeps the names of denied statements. With any, its claims and its health are unknown.
inline constexpr std::string_view kDeniedField = "denied_assumptions";

/// ID[:SUBJECT]=VALUE, whose value has passed the check of its kind.
struct Override {
  const AssumptionKind* kind = nullptr;
  std::string subject;  ///< Empty for all subjects.
  std::string value;
};

/// The rows that belong to no family, and then those of each importer.
std::span<const AssumptionKind* const> assumption_kinds();
/// Null if there is none.
const AssumptionKind* find_assumption_kind(std::string_view id);

Expected<std::vector<Override>> parse_overrides(std::span<const std::string> typed,
                                                std::span<const AssumptionKind* const> kinds = assumption_kinds());
/// A value for the subject wins over one for all subjects, and a later value over an earlier one.
std::optional<std::string> stated_value(std::span<const Override> overrides, std::string_view id,
                                        std::string_view subject = {});
/// The error for the first override of something that was not assumed.
std::optional<InputError> unused_override(std::span<const Override> overrides, std::span<const Assumption> assumed);

/// For an answer that needs no run, and assumes only statements of `table`: why the user's denials make it unknown, or nothing.
Expected<std::string> denial_of(std::span<const std::string> typed, std::span<const AssumptionKind> table,
                                std::span<const Assumption> assumed);

// For AssumptionKind::check.
std::string check_choice(std::string_view value, std::span<const std::string_view> choices);
std::string check_yes_or_no(std::string_view value);
/// From 1 ms to 1 h.
std::string check_duration(std::string_view value);
std::string check_count(std::string_view value, std::int64_t most);
template <std::int64_t Most>
std::string check_count_to(std::string_view value) {
  return check_count(value, Most);
}
/// For a name that only the files can show to be wrong.
inline std::string check_not_empty(std::string_view value) { return value.empty() ? "a name" : ""; }

}  // namespace netsplit

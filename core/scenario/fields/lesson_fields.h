#pragma once
#include <optional>
#include <span>
#include <string_view>

#include "core/scenario/fields/directory.h"
#include "core/scenario/fields/fields.h"
#include "core/scenario/lesson.h"
#include "core/scenario/scenario.h"

namespace netsplit {

/// Declares every field of a lesson. `directory` must already know the nodes.
void lesson_fields(Fields& f, Lesson& lesson, const Directory& directory);

/// Looks up the scenario's current value for each slider. Returns the error, if there is one.
std::optional<InputError> find_slider_values(Lesson& lesson, std::string_view text);

/// Checks what needs the whole scenario: claims that no monitor watches, moments after the end, an unknown next scenario.
/// `claims` and `scenarios` are the valid names. Returns the error, if there is one.
std::optional<InputError> check_lesson(const Lesson& lesson, Time until, std::span<const std::string_view> claims,
                                       std::span<const std::string_view> scenarios);

}  // namespace netsplit

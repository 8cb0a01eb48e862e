#pragma once
#include <cstdint>
#include <optional>
#include <string_view>

#include "core/text/json_tree.h"

namespace netsplit {

/// Histories are long, and a few gigabytes of memory are not forbidden to those who read one.
inline constexpr JsonLimits kHistoryJsonLimits{.text = std::size_t{1} << 28, .values = 20'000'000};

/// A field of an object, whatever the case of its name, as Go reads it; nothing when it isn't there, is null, or this is no object.
std::optional<Json> field_of(std::optional<Json> object, std::string_view name);
/// Its text as it was written; empty when it isn't there.
std::string_view text_of(std::optional<Json> object, std::string_view name);
/// 0 when it is no whole number.
std::int64_t number_of(std::optional<Json> object, std::string_view name);

/// Reads JSON values that stand one after another in a text: one a line, or however many lines each takes.
class JsonValues {
 public:
  explicit JsonValues(std::string_view text) : rest_(text) {}
  /// The next value; nothing at the end of the text or at an error.
  std::optional<JsonTree> next();
  std::uint32_t line() const { return line_; }  ///< where the last value began
  const std::optional<InputError>& error() const { return error_; }

 private:
  std::string_view rest_;
  std::uint32_t line_ = 1;
  std::uint32_t next_line_ = 1;
  std::optional<InputError> error_;
};

}  // namespace netsplit

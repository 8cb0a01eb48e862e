#pragma once
#include <cassert>
#include <concepts>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace netsplit {

class Json;

/// A streaming JSON writer: for a run of a million records it holds only the text, never a tree. Strings may hold anything;
/// bytes that are not UTF-8 become U+FFFD. A value needs a name if and only if it is inside an object.
class JsonText {
 public:
  JsonText& object(std::string_view name = {}) { return open(name, '{', '}'); }
  JsonText& array(std::string_view name = {}) { return open(name, '[', ']'); }
  /// Closes the innermost object or array. REQUIRES: one is open.
  JsonText& end();

  JsonText& put(std::string_view name, std::string_view value);
  JsonText& put(std::string_view name, double value);
  JsonText& put(std::string_view name, std::integral auto value) {
    if constexpr (std::same_as<decltype(value), bool>)
      return raw(name, value ? "true" : "false");
    else
      return raw(name, std::to_string(value));
  }
  /// Inserts a value from another writer. REQUIRES: nothing is open in that one.
  JsonText& put(std::string_view name, const JsonText& value) {
    assert(value.open_.empty());
    return raw(name, value.text_);
  }

  /// Copies a parsed value, with its children.
  JsonText& put(std::string_view name, Json value);

  /// The next value begins on a new line.
  JsonText& break_line() {
    breaks_ = true;
    return *this;
  }

  /// The size of the text that has not been handed over yet.
  std::size_t bytes() const { return text_.size(); }
  /// Returns the text so far and empties the buffer; writing continues where it was.
  std::string hand_over() { return std::exchange(text_, {}); }

  /// REQUIRES: nothing is open.
  std::string take() && {
    assert(open_.empty());
    return std::move(text_);
  }

 private:
  JsonText& open(std::string_view name, char opening, char closing);
  JsonText& raw(std::string_view name, std::string_view value);
  void lead_in(std::string_view name);

  std::string text_;
  std::vector<char> open_;  ///< the closing bracket of each open value
  bool first_ = true;       ///< the innermost open value is still empty
  bool breaks_ = false;
};

/// The text as a JSON string, with quotation marks and escapes. Bytes that are not UTF-8 become U+FFFD.
std::string quoted_json(std::string_view text);

/// Adds a space after each comma and colon of compact JSON, as in the built-in scenarios.
std::string spaced_json(std::string_view tight);

}  // namespace netsplit

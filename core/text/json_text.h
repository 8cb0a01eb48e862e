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

/// Writes JSON as it goes: of a run of a million records only the text is held, never a tree. Strings may hold anything;
/// bytes that are not UTF-8 become U+FFFD. A name is given exactly inside an object.
class JsonText {
 public:
  JsonText& object(std::string_view name = {}) { return open(name, '{', '}'); }
  JsonText& array(std::string_view name = {}) { return open(name, '[', ']'); }
  /// Ends what was opened last. REQUIRES: something is open.
  JsonText& end();

  JsonText& put(std::string_view name, std::string_view value);
  JsonText& put(std::string_view name, double value);
  JsonText& put(std::string_view name, std::integral auto value) {
    if constexpr (std::same_as<decltype(value), bool>)
      return raw(name, value ? "true" : "false");
    else
      return raw(name, std::to_string(value));
  }
  /// A whole value that was written apart. REQUIRES: nothing is open there.
  JsonText& put(std::string_view name, const JsonText& value) {
    assert(value.open_.empty());
    return raw(name, value.text_);
  }

  /// A value that was read, and all in it.
  JsonText& put(std::string_view name, Json value);

  /// What comes next begins on a line of its own.
  JsonText& break_line() {
    breaks_ = true;
    return *this;
  }

  /// Of what was written, and not handed over.
  std::size_t bytes() const { return text_.size(); }
  /// Gives that away, and goes on behind it.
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
  std::vector<char> open_;  ///< how each ends
  bool first_ = true;       ///< nothing stands before in what is open
  bool breaks_ = false;
};

/// JSON without blanks, with a space after each comma and colon: as in the scenarios that come with the program.
std::string spaced_json(std::string_view tight);

}  // namespace netsplit

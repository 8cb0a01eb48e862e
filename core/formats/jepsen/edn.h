#pragma once
#include <cstdint>
#include <list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/scenario/scenario.h"

namespace netsplit {

/// A value in EDN, the notation of Clojure that Jepsen's histories are written in (github.com/edn-format/edn). Tags are
/// read over: what is tagged is the value. JSON is read too, since all that it does otherwise is `"key": value` for
/// `:key value` and null for nil. A value lives no longer than its text and its reader.
struct Edn {
  /// Collections come last.
  enum class Kind : std::uint8_t { nil, boolean, number, character, string, keyword, symbol, list, vector, map, set };
  Kind kind = Kind::nil;
  std::uint32_t line = 1;  ///< where it begins
  std::string_view text;   ///< a string's characters; a keyword without its colon; all else as it is written
  std::vector<Edn> items;  ///< of a map: key, value, key, value ...

  bool is(Kind k) const { return kind == k; }
  bool is_sequence() const { return kind == Kind::vector || kind == Kind::list; }
  /// The value of this keyword or string in a map; null when it isn't there.
  const Edn* find(std::string_view key) const;
};

/// Reads one value after another out of a text. Never throws; nothing nests deeper than kDeepest.
class EdnReader {
 public:
  static constexpr int kDeepest = 64;

  explicit EdnReader(std::string_view text) : rest_(text) {}
  /// The next value; nothing at the end of the text or at an error.
  std::optional<Edn> next();
  /// The same, but a vector or list is no value here: its items come one after another, so that a long one isn't held.
  std::optional<Edn> next_item();
  /// Takes back a value that is done with, so that the next ones can use its memory.
  void recycle(Edn& value);
  /// True when nothing but blanks and comments is left.
  bool at_end() { return !skip_blank(); }
  const std::optional<InputError>& error() const { return error_; }

 private:
  /// False at the end of the text. Most values follow their bracket or one space at once.
  bool skip_blank() {
    if (rest_.starts_with(' ')) rest_.remove_prefix(1);
    return (!rest_.empty() && rest_.front() > ',' && rest_.front() != ';') || skip_more_blank();
  }
  bool skip_more_blank();
  bool read(Edn& value, int depth);
  bool read_items(Edn& value, char end, int depth);
  void skip_json_colon(const Edn& key);
  bool read_string(Edn& value);
  bool read_escape(std::string& text);
  std::optional<std::uint32_t> read_code();
  bool read_dispatch(Edn& value, int depth);
  bool read_word(Edn& value);
  bool fail(std::string message);
  char take();

  std::string_view rest_;
  std::uint32_t line_ = 1;
  std::string open_;                     ///< ends of the sequences that next_item stands in
  std::list<std::string> strings_;       ///< those that are not in the text as they are
  std::vector<std::vector<Edn>> spare_;  ///< empty, with room
  std::optional<InputError> error_;
};

/// "line 12", as errors in a text of lines name their place.
std::string line_path(std::uint32_t line);
inline InputError at_line(std::uint32_t line, std::string message) { return {line_path(line), std::move(message)}; }

}  // namespace netsplit

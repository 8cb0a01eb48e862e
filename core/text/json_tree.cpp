#include "core/text/json_tree.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <nlohmann/json.hpp>

#include "core/text/datum.h"
#include "core/text/json_mistake.h"
#include "core/text/plain_text.h"

namespace netsplit {
namespace {

/// An iterator over a text that counts lines.
class LineCounter {
 public:
  using iterator_category = std::input_iterator_tag;
  using value_type = char;
  using difference_type = std::ptrdiff_t;
  using pointer = const char*;
  using reference = const char&;

  LineCounter(const char* at, std::uint32_t& line) : at_(at), line_(&line) {}
  reference operator*() const { return *at_; }
  LineCounter& operator++() {
    if (*at_++ == '\n') ++*line_;
    return *this;
  }
  LineCounter operator++(int) {
    LineCounter before = *this;
    ++*this;
    return before;
  }
  bool operator==(const LineCounter& o) const { return at_ == o.at_; }

 private:
  const char* at_;
  std::uint32_t* line_;
};

/// As the parser decides it: an integer has to fit 64 bits.
Json::Kind kind_of_number(std::string_view text) {
  const char* end = text.data() + text.size();
  std::int64_t negative = 0;
  std::uint64_t positive = 0;
  const auto read =
      text.starts_with('-') ? std::from_chars(text.data(), end, negative) : std::from_chars(text.data(), end, positive);
  return read.ec == std::errc{} && read.ptr == end ? Json::Kind::integer : Json::Kind::decimal;
}

}  // namespace

/// Builds the tree from the parser's events. Returning false stops the parser at once.
class TreeBuilder {
 public:
  TreeBuilder(std::string_view text, std::size_t most_values) : text_(text), most_values_(most_values) {
    tree.characters_.reserve(text.size() + 32);
  }

  bool null() { return scalar(Json::Kind::null, "null"); }
  bool boolean(bool b) { return scalar(Json::Kind::boolean, b ? "true" : "false"); }
  bool number_integer(std::int64_t n) { return scalar(Json::Kind::integer, fmt::to_string(n)); }
  bool number_unsigned(std::uint64_t n) { return scalar(Json::Kind::integer, fmt::to_string(n)); }
  bool number_float(double, const std::string& written) { return scalar(Json::Kind::decimal, written); }
  bool string(const std::string& s) { return scalar(Json::Kind::string, s); }
  bool binary(const std::vector<std::uint8_t>&) { return false; }
  bool start_object(std::size_t) { return open(Json::Kind::object); }
  bool start_array(std::size_t) { return open(Json::Kind::array); }
  bool end_array() { return close(); }
  bool end_object() { return keys_are_distinct() && close(); }
  bool key(const std::string& name) {
    key_ = keep(name);
    key_pending_ = true;
    return true;
  }
  bool parse_error(std::size_t position, const std::string&, const nlohmann::json::exception& e) {
    error.path = key_pending_ ? path_to(path(), tree.view(key_)) : path();
    // The library's prefix and exception name don't help the user; the position and the reason do.
    std::string_view why = e.what();
    if (const auto at = why.find("] "); at != std::string_view::npos) why.remove_prefix(at + 2);
    const std::string_view cause = json_mistake(text_, position);
    const auto place = why.find(" at line ");
    // If the cause is known, it replaces the parser's own explanation.
    if (!cause.empty() && place != std::string_view::npos)
      error.message = fmt::format("found a mistake{}, expected valid JSON; {}",
                                  one_line(why.substr(place, why.find(':', place) - place), 60), cause);
    else
      error.message =
          fmt::format("found {}, expected valid JSON{}{}", one_line(why, 200), cause.empty() ? "" : "; ", cause);
    return false;
  }

  bool copy(const Datum& value) {
    line = value.line;
    if (value.shape == Datum::Shape::null) return null();
    if (value.shape == Datum::Shape::text) return string(value.text);
    if (value.shape == Datum::Shape::boolean) return boolean(value.text == "true");
    if (value.shape == Datum::Shape::number) return scalar(kind_of_number(value.text), value.text);
    if (!open(value.is_map() ? Json::Kind::object : Json::Kind::array)) return false;
    for (const Datum& item : value.items)
      if (value.is_list() ? !copy(item) : item && !(key(item.key) && copy(item))) return false;
    return value.is_map() ? end_object() : end_array();
  }

  JsonTree tree;
  InputError error;
  std::uint32_t line = 1;

 private:
  struct Open {
    std::uint32_t item;
    std::uint32_t last_child = JsonTree::kNone;
  };

  JsonTree::Piece keep(std::string_view s) {
    const auto offset = static_cast<std::uint32_t>(tree.characters_.size());
    tree.characters_ += s;
    return {offset, static_cast<std::uint32_t>(s.size())};
  }

  bool refuse(std::string where, std::string message) {
    error = {std::move(where), std::move(message)};
    return false;
  }

  bool add(Json::Kind kind, JsonTree::Piece text) {
    if (tree.items_.size() >= most_values_)
      return refuse(path(), fmt::format("found more than {} values, expected fewer", most_values_));
    const auto index = static_cast<std::uint32_t>(tree.items_.size());
    tree.items_.push_back({.kind = kind, .key = key_, .text = text});
    key_ = {};
    key_pending_ = false;
    if (open_.empty()) return true;
    Open& parent = open_.back();
    if (parent.last_child == JsonTree::kNone)
      tree.items_[parent.item].first = index;
    else
      tree.items_[parent.last_child].next = index;
    parent.last_child = index;
    ++tree.items_[parent.item].size;
    return true;
  }

  bool scalar(Json::Kind kind, std::string_view text) { return add(kind, keep(text)); }

  bool open(Json::Kind kind) {
    if (open_.size() >= kDeepest)
      return refuse(path(), fmt::format("found more than {} levels of nesting, expected fewer", kDeepest));
    if (!add(kind, {})) return false;
    open_.push_back({static_cast<std::uint32_t>(tree.items_.size() - 1)});
    tree.items_.back().line = line;
    return true;
  }
  bool close() {
    open_.pop_back();
    return true;
  }

  bool keys_are_distinct() {
    std::vector<std::string_view> keys;
    for (auto i = tree.items_[open_.back().item].first; i != JsonTree::kNone; i = tree.items_[i].next)
      keys.push_back(tree.view(tree.items_[i].key));
    std::sort(keys.begin(), keys.end());
    const auto twice = std::adjacent_find(keys.begin(), keys.end());
    if (twice == keys.end()) return true;
    std::string name = in_quotes(*twice);
    return refuse(path(), "found the field " + name + " twice, expected it once");
  }

  /// The parser's position as a JSON pointer: the last child of each open value.
  std::string path() const {
    std::string path;
    for (std::size_t depth = 0; depth < open_.size(); ++depth) {
      const JsonTree::Item& item = tree.items_[open_[depth].item];
      if (depth > 0) path = step(path, open_[depth - 1], item);
    }
    return path;
  }
  std::string step(const std::string& path, const Open& parent, const JsonTree::Item& child) const {
    const JsonTree::Item& holder = tree.items_[parent.item];
    return holder.kind == Json::Kind::object ? path_to(path, tree.view(child.key)) : path_to(path, holder.size - 1);
  }

  std::string_view text_;
  std::size_t most_values_;
  std::vector<Open> open_;
  JsonTree::Piece key_;       ///< of the value that comes next
  bool key_pending_ = false;  ///< the key has been read, and its value has not
};

Expected<JsonTree> JsonTree::parse(std::string_view text, const JsonLimits& limits) {
  if (text.size() > limits.text)
    return InputError{"", fmt::format("found {} bytes of text, expected at most {}", text.size(), limits.text)};
  TreeBuilder builder(text, limits.values);
  const LineCounter begin(text.data(), builder.line);
  const LineCounter end(text.data() + text.size(), builder.line);
  if (!nlohmann::json::sax_parse(begin, end, &builder)) return builder.error;
  // The parser stops at a NUL byte as at the end of the text, and would drop what follows without a word.
  if (text.find_first_not_of(std::string_view("\0 \t\r\n", 5), text.find('\0')) != std::string_view::npos)
    return InputError{
        "", fmt::format("found a NUL byte and more text at line {}, expected the end of the JSON; remove them",
                        builder.line)};
  return std::move(builder.tree);
}

Expected<JsonTree> tree_of(const Datum& value) {
  TreeBuilder builder({}, kMostScenarioValues);
  if (!builder.copy(value)) return builder.error;
  return std::move(builder.tree);
}

std::optional<Json> json_field(const std::optional<Json>& object, std::string_view name) {
  std::optional<Json> field;
  if (object && object->is(Json::Kind::object))
    object->for_each([&](Json j) {
      if (j.key() == name) field = j;
    });
  return field;
}

std::string path_to(std::string_view path, std::string_view key) {
  constexpr std::size_t kLongestStep = 60;
  // A document has a place for each option of each role, and their names need no care.
  const auto is_plain = [](char c) { return c > ' ' && c < '~' && c != '/' && c != '\\' && c != '"'; };
  std::string place;
  place.reserve(path.size() + 1 + std::min(key.size(), kLongestStep));
  place += path;
  if (key.size() < kLongestStep && std::all_of(key.begin(), key.end(), is_plain))
    (place += '/') += key;
  else
    place += pointer_step(one_line(key, kLongestStep));
  return place;
}

std::string path_to(std::string_view path, std::size_t index) { return path_to(path, std::to_string(index)); }

}  // namespace netsplit

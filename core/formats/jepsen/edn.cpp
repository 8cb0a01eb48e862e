#include "core/formats/jepsen/edn.h"

#include <fmt/format.h>

#include <array>
#include <charconv>
#include <utility>

#include "core/text/plain_text.h"
#include "core/text/text_encoding.h"

namespace netsplit {
namespace {

enum : std::uint8_t { kBlank = 1, kEndsWord = 2 };

/// What a byte is in a text of values.
constexpr std::array<std::uint8_t, 256> kClasses = [] {
  std::array<std::uint8_t, 256> classes{};
  for (const char c : std::string_view(" \t\n\r\f,")) classes[static_cast<unsigned char>(c)] = kBlank | kEndsWord;
  for (const char c : std::string_view("()[]{}\";")) classes[static_cast<unsigned char>(c)] = kEndsWord;
  return classes;
}();

bool is_blank(char c) { return kClasses[static_cast<unsigned char>(c)] & kBlank; }
bool ends_word(char c) { return kClasses[static_cast<unsigned char>(c)] & kEndsWord; }

bool is_number(std::string_view word) {
  const std::size_t sign = word[0] == '-' || word[0] == '+' ? 1 : 0;
  return word.size() > sign && word[sign] >= '0' && word[sign] <= '9';
}

}  // namespace

std::string line_path(std::uint32_t line) { return fmt::format("line {}", line); }

const Edn* Edn::find(std::string_view key) const {
  for (std::size_t i = 0; i + 1 < items.size(); i += 2)
    if (items[i].text == key && (items[i].is(Kind::keyword) || items[i].is(Kind::string))) return &items[i + 1];
  return nullptr;
}

bool EdnReader::fail(std::string message) {
  if (!error_) error_ = InputError{line_path(line_), std::move(message)};
  return false;
}

char EdnReader::take() {
  const char c = rest_.front();
  rest_.remove_prefix(1);
  if (c == '\n') ++line_;
  return c;
}

void EdnReader::recycle(Edn& value) {
  // Backwards, so that a value of the same shape gets each vector in the same place. Long ones would pile up.
  constexpr std::size_t kMostKept = 64;
  for (auto item = value.items.rbegin(); item != value.items.rend(); ++item)
    if (item->items.capacity() > 0) recycle(*item);
  value.items.clear();
  if (value.items.capacity() <= kMostKept) spare_.push_back(std::move(value.items));
}

bool EdnReader::skip_more_blank() {
  while (!rest_.empty()) {
    if (rest_.front() == ';') {
      while (!rest_.empty() && rest_.front() != '\n') take();
    } else if (is_blank(rest_.front())) {
      take();
    } else {
      return true;
    }
  }
  return false;
}

std::optional<Edn> EdnReader::next() {
  Edn value;
  if (error_ || !skip_blank() || !read(value, 0)) return std::nullopt;
  return value;
}

std::optional<Edn> EdnReader::next_item() {
  while (!error_ && skip_blank()) {
    if (rest_.starts_with("#_")) {
      Edn unwanted;
      read_dispatch(unwanted, 0);
      continue;
    }
    const char c = rest_.front();
    if (c == '[' || c == '(') {
      if (open_.size() > kDeepest) {
        fail(fmt::format("found values nested deeper than {}, expected fewer", kDeepest));
        return std::nullopt;
      }
      open_.push_back(c == '[' ? ']' : ')');
      take();
    } else if (!open_.empty() && c == open_.back()) {
      open_.pop_back();
      take();
    } else if (c == '#' && !rest_.starts_with("#{")) {
      Edn tag;
      take();
      if (!read_word(tag)) return std::nullopt;
    } else {
      return next();
    }
  }
  if (!error_ && !open_.empty()) fail(fmt::format("found the end of the text, expected '{}'", open_.back()));
  return std::nullopt;
}

bool EdnReader::read(Edn& value, int depth) {
  if (depth > kDeepest) return fail(fmt::format("found values nested deeper than {}, expected fewer", kDeepest));
  if (!skip_blank()) return fail("found the end of the text, expected a value");
  value.line = line_;
  switch (rest_.front()) {
    case '(': value.kind = Edn::Kind::list; return read_items(value, ')', depth);
    case '[': value.kind = Edn::Kind::vector; return read_items(value, ']', depth);
    case '{': value.kind = Edn::Kind::map; return read_items(value, '}', depth);
    case '"': return read_string(value);
    case '#': return read_dispatch(value, depth);
    case ')':
    case ']':
    case '}': return fail(fmt::format("found '{}', expected a value", rest_.front()));
    default: return read_word(value);
  }
}

/// JSON has a colon behind a key. In EDN one begins a keyword.
void EdnReader::skip_json_colon(const Edn& key) {
  if (!key.is(Edn::Kind::string)) return;
  const bool adjoins = rest_.starts_with(':');
  if (!skip_blank() || !rest_.starts_with(':')) return;
  if (adjoins || (rest_.size() > 1 && ends_word(rest_[1]))) take();
}

bool EdnReader::read_items(Edn& value, char end, int depth) {
  take();
  const bool is_map = value.is(Edn::Kind::map);
  if (!spare_.empty()) {
    value.items = std::move(spare_.back());
    spare_.pop_back();
  }
  value.items.reserve(is_map ? 12 : 4);  // Most are an operation, or a step of a transaction.
  while (true) {
    if (!skip_blank()) return fail(fmt::format("found the end of the text, expected '{}'", end));
    if (rest_.front() == end) break;
    if (rest_.starts_with("#_")) {
      Edn unwanted;
      if (!read_dispatch(unwanted, depth + 1)) return false;
      continue;
    }
    Edn& item = value.items.emplace_back();
    item.line = line_;
    const bool word = depth < kDeepest && !ends_word(rest_.front()) && rest_.front() != '#';
    if (!(word ? read_word(item) : read(item, depth + 1))) return false;
    if (is_map && value.items.size() % 2 != 0) skip_json_colon(item);
  }
  take();
  if (is_map && value.items.size() % 2 != 0) return fail("found a map with a key that has no value, expected pairs");
  return true;
}

/// Four hexadecimal digits.
std::optional<std::uint32_t> EdnReader::read_code() {
  std::uint32_t code = 0;
  const char* const end = rest_.data() + std::min<std::size_t>(rest_.size(), 4);
  if (rest_.size() < 4 || std::from_chars(rest_.data(), end, code, 16).ptr != end) return std::nullopt;
  rest_.remove_prefix(4);
  return code;
}

/// What follows a backslash.
bool EdnReader::read_escape(std::string& text) {
  constexpr std::string_view kNames = "ntrbf";
  constexpr std::string_view kMeanings = "\n\t\r\b\f";
  if (rest_.empty()) return true;
  const char c = take();
  if (c != 'u') {
    const auto named = kNames.find(c);
    text.push_back(named == std::string_view::npos ? c : kMeanings[named]);
    return true;
  }
  auto code = read_code();
  if (code && *code >= 0xd800 && *code < 0xdc00 && rest_.starts_with("\\u")) {  // one half of a pair
    rest_.remove_prefix(2);
    const auto low = read_code();
    code = low ? std::optional(0x10000 + ((*code - 0xd800) << 10) + ((*low - 0xdc00) & 0x3ff)) : std::nullopt;
  }
  if (!code) return fail("found no character behind \\u, expected four hexadecimal digits");
  append_utf8(text, *code);
  return true;
}

bool EdnReader::read_string(Edn& value) {
  value.kind = Edn::Kind::string;
  take();
  const std::string_view begin = rest_;
  while (!rest_.empty() && rest_.front() != '"' && rest_.front() != '\\') take();
  value.text = begin.substr(0, begin.size() - rest_.size());
  if (rest_.starts_with('\\')) {
    std::string& text = strings_.emplace_back(value.text);
    while (!rest_.empty() && rest_.front() != '"') {
      const char c = take();
      if (c != '\\')
        text.push_back(c);
      else if (!read_escape(text))
        return false;
    }
    value.text = text;
  }
  if (rest_.empty()) return fail("found the end of the text, expected '\"'");
  take();
  return true;
}

/// What begins with '#': a set, a value that is to be skipped, or a tag in front of a value.
bool EdnReader::read_dispatch(Edn& value, int depth) {
  take();
  if (rest_.starts_with('{')) {
    value.kind = Edn::Kind::set;
    return read_items(value, '}', depth);
  }
  if (rest_.starts_with('_')) {
    take();
    Edn unwanted;
    return read(unwanted, depth + 1);
  }
  Edn tag;
  return read_word(tag) && read(value, depth + 1);
}

bool EdnReader::read_word(Edn& value) {
  if (rest_.empty()) return fail("found the end of the text, expected a value");
  std::size_t length = rest_.front() == '\\' && rest_.size() > 1 ? 2 : 0;  // a character may be any
  while (length < rest_.size() && !ends_word(rest_[length])) ++length;
  if (length == 0) return fail(fmt::format("found {}, expected a value", in_quotes(rest_.substr(0, 1))));
  const std::string_view word(rest_.data(), length);
  rest_.remove_prefix(length);
  value.text = word;
  if (word[0] == ':') {
    value.kind = Edn::Kind::keyword;
    value.text.remove_prefix(1);
  } else if (is_number(word)) {
    value.kind = Edn::Kind::number;
  } else if (word[0] == '\\') {
    value.kind = Edn::Kind::character;
  } else if (word == "nil" || word == "null") {
    value.kind = Edn::Kind::nil;
  } else {
    value.kind = word == "true" || word == "false" ? Edn::Kind::boolean : Edn::Kind::symbol;
  }
  return true;
}

}  // namespace netsplit

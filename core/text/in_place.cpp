#include "core/text/in_place.h"

#include <fmt/format.h>

#include <vector>

#include "core/text/json_text.h"
#include "core/text/json_tree.h"

namespace netsplit {
namespace {

/// A key without its quotation marks and escapes.
std::string unescaped_key(std::string_view written) {
  const auto parsed = JsonTree::parse(written);
  const auto* tree = std::get_if<JsonTree>(&parsed);
  return tree ? std::string(tree->root().text()) : std::string();
}

std::vector<std::string> steps_in(std::string_view pointer) {
  std::vector<std::string> steps;
  for (std::size_t i = 0; i < pointer.size(); ++i) {
    const char c = pointer[i];
    if (c == '/')
      steps.emplace_back();
    else if (c == '~' && i + 1 < pointer.size())
      steps.back() += pointer[++i] == '0' ? '~' : '/';
    else
      steps.back() += c;
  }
  return steps;
}

/// Walks over the characters of a value that is known to be valid.
class TextWalk {
 public:
  explicit TextWalk(std::string_view text) : text_(text) { skip_space(); }

  std::size_t at = 0;

  char here() const { return at < text_.size() ? text_[at] : '\0'; }
  void skip_space() {
    while (at < text_.size() && std::string_view(" \t\r\n").find(text_[at]) != std::string_view::npos) ++at;
  }
  void skip(char c) {
    skip_space();
    if (here() == c) ++at;
    skip_space();
  }
  void skip_text() {
    for (++at; at < text_.size() && text_[at] != '"'; ++at)
      if (text_[at] == '\\') ++at;
    ++at;
  }
  /// Moves past the value that begins here.
  void skip_value() {
    int depth = 0;
    do {
      const char c = here();
      if (c == '"') {
        skip_text();
        continue;
      }
      if (c == '{' || c == '[') ++depth;
      if (c == '}' || c == ']') --depth;
      ++at;
      if (depth == 0 && c != '}' && c != ']')
        while (at < text_.size() && std::string_view(",]} \t\r\n").find(text_[at]) == std::string_view::npos) ++at;
    } while (depth > 0 && at < text_.size());
  }

 private:
  std::string_view text_;
};

/// Where a member can be added, and the separator for it: a line break with its indent, or a space.
struct Gap {
  std::size_t at = 0;
  std::string lead_in;
};

/// Moves from the start of an object or array to its member with this name. If there is none, returns where it can be added.
std::optional<Gap> enter(TextWalk& walk, std::string_view text, const std::string& step) {
  const bool object = walk.here() == '{';
  ++walk.at;
  Gap last{walk.at, ""};
  std::size_t gap = walk.at;
  walk.skip_space();
  for (std::size_t index = 0; walk.here() != '}' && walk.here() != ']' && walk.here() != '\0'; ++index) {
    const std::size_t begin = walk.at;
    std::string name = object ? std::string() : fmt::to_string(index);
    if (object) {
      walk.skip_text();
      name = unescaped_key(text.substr(begin, walk.at - begin));
      walk.skip(':');
    }
    if (name == step) return std::nullopt;
    walk.skip_value();
    const std::string_view space = text.substr(gap, begin - gap);
    last = {walk.at, index > 0 || space.find('\n') != std::string_view::npos ? "," + std::string(space) : ", "};
    walk.skip_space();
    if (walk.here() == ',') ++walk.at;
    gap = walk.at;
    walk.skip_space();
  }
  return last;
}

}  // namespace

std::optional<std::string> with_value_at(std::string_view text, std::string_view pointer, std::string_view value) {
  const std::vector<std::string> steps = steps_in(pointer);
  TextWalk walk(text);
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const char kind = walk.here();
    if (kind != '{' && kind != '[') return std::nullopt;
    const auto missing = enter(walk, text, steps[i]);
    if (!missing) continue;
    if (kind == '[') return std::nullopt;
    std::string added = missing->lead_in + quoted_json(steps[i]) + ": ";
    for (std::size_t j = i + 1; j < steps.size(); ++j) added += "{" + quoted_json(steps[j]) + ": ";
    added += value;
    added.append(steps.size() - i - 1, '}');
    return std::string(text.substr(0, missing->at)) + added + std::string(text.substr(missing->at));
  }
  const std::size_t begin = walk.at;
  walk.skip_value();
  return std::string(text.substr(0, begin)) + std::string(value) + std::string(text.substr(walk.at));
}

}  // namespace netsplit

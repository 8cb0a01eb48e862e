#include "core/text/json_edit.h"

#include <fmt/format.h>

#include <optional>

#include "core/text/json_tree.h"

namespace netsplit {
namespace {

constexpr std::string_view kBlanks = " \t\r\n";

std::size_t skip_blanks(std::string_view text, std::size_t at) {
  return std::min(text.find_first_not_of(kBlanks, at), text.size());
}

std::size_t end_of_string(std::string_view text, std::size_t at) {
  for (++at; at < text.size() && text[at] != '"'; ++at)
    if (text[at] == '\\') ++at;
  return std::min(at + 1, text.size());
}

/// Behind the value that begins at `at`.
std::size_t end_of_value(std::string_view text, std::size_t at) {
  int depth = 0;
  while (at < text.size()) {
    const char c = text[at];
    if (c == '"') {
      at = end_of_string(text, at);
    } else if (c == '{' || c == '[') {
      ++depth;
      ++at;
    } else if (c == '}' || c == ']') {
      if (depth == 0) return at;
      --depth;
      ++at;
    } else if (depth == 0 && (c == ',' || kBlanks.find(c) != std::string_view::npos)) {
      return at;
    } else {
      ++at;
      continue;
    }
    if (depth == 0) return at;
  }
  return at;
}

/// A field with its name, or an entry of a list.
struct Member {
  std::string_view key;
  std::size_t begin = 0;
  std::size_t value = 0;
  std::size_t end = 0;
};

struct Holder {
  std::size_t open = 0;   ///< where its bracket stands
  std::size_t close = 0;  ///< and the other one
  bool object = false;
  std::vector<Member> members;
};

std::optional<Holder> holder_at(std::string_view text, std::size_t at) {
  if (at >= text.size() || (text[at] != '{' && text[at] != '[')) return std::nullopt;
  Holder holder{at, at, text[at] == '{', {}};
  for (at = skip_blanks(text, at + 1); at < text.size() && text[at] != '}' && text[at] != ']';) {
    Member& member = holder.members.emplace_back();
    member.begin = member.value = at;
    if (holder.object) {
      const std::size_t end = end_of_string(text, at);
      member.key = text.substr(at + 1, end - at - 2);
      member.value = skip_blanks(text, skip_blanks(text, end) + 1);  // behind the colon
    }
    member.end = end_of_value(text, member.value);
    at = skip_blanks(text, member.end);
    if (at < text.size() && text[at] == ',') at = skip_blanks(text, at + 1);
  }
  holder.close = at;
  return holder;
}

std::size_t index_of_step(const Holder& holder, std::string_view step) {
  for (std::size_t i = 0; i < holder.members.size(); ++i)
    if (holder.object ? holder.members[i].key == step : fmt::to_string(i) == step) return i;
  return holder.members.size();
}

/// Where the value of these steps begins.
std::optional<std::size_t> find_value(std::string_view text, const std::vector<std::string>& steps) {
  std::size_t at = skip_blanks(text, 0);
  for (const std::string& step : steps) {
    const auto holder = holder_at(text, at);
    const std::size_t i = holder ? index_of_step(*holder, step) : 0;
    if (!holder || i == holder->members.size()) return std::nullopt;
    at = holder->members[i].value;
  }
  return at;
}

std::string indent_at(std::string_view text, std::size_t at) {
  const std::size_t line = at == 0 ? 0 : text.rfind('\n', at - 1) + 1;  // npos + 1 is the beginning
  return std::string(text.substr(line, text.find_first_not_of(" \t", line) - line));
}

std::string spliced(std::string_view text, std::size_t from, std::size_t to, std::string_view with) {
  return fmt::format("{}{}{}", text.substr(0, from), with, text.substr(to));
}

/// The lists of a scenario have an entry a line, as its own fields do; what is in those stands in one.
std::string with_first(std::string_view text, const Holder& holder, std::size_t depth, std::string_view added) {
  if (depth > 1 || (depth == 1 && holder.object)) return spliced(text, holder.open + 1, holder.close, added);
  const std::string indent = indent_at(text, holder.open);
  return spliced(text, holder.open + 1, holder.close, fmt::format("\n{0}  {1}\n{0}", indent, added));
}

}  // namespace

std::vector<std::string> steps_to(std::string_view place) {
  std::vector<std::string> steps;
  for (std::size_t i = 0; i < place.size(); ++i) {
    const bool escape = place[i] == '~' && i + 1 < place.size();
    if (place[i] == '/')
      steps.emplace_back();
    else if (!steps.empty())
      steps.back() += escape ? (place[++i] == '0' ? '~' : '/') : place[i];
  }
  return steps;
}

std::string_view json_at(std::string_view text, std::string_view place) {
  const auto at = find_value(text, steps_to(place));
  return at ? text.substr(*at, end_of_value(text, *at) - *at) : std::string_view();
}

std::size_t json_size(std::string_view text, std::string_view place) {
  const auto at = find_value(text, steps_to(place));
  const auto holder = at ? holder_at(text, *at) : std::nullopt;
  return holder ? holder->members.size() : 0;
}

std::string with_json(std::string_view text, std::string_view place, std::string_view value) {
  std::vector<std::string> steps = steps_to(place);
  if (const auto at = find_value(text, steps)) return spliced(text, *at, end_of_value(text, *at), value);
  if (steps.empty()) return std::string(text);
  const std::string last = std::move(steps.back());
  steps.pop_back();
  const auto at = find_value(text, steps);
  const auto holder = at ? holder_at(text, *at) : std::nullopt;
  if (!holder || (!holder->object && last != "-")) return std::string(text);
  const std::string added = holder->object ? fmt::format("\"{}\": {}", last, value) : std::string(value);
  if (holder->members.empty()) return with_first(text, *holder, steps.size(), added);
  const Member& first = holder->members.front();
  const Member& before = holder->members.back();
  const bool rows = text.substr(holder->open, first.begin - holder->open).find('\n') != std::string_view::npos;
  const std::string space = rows ? '\n' + indent_at(text, before.begin) : std::string(" ");
  return spliced(text, before.end, before.end, fmt::format(",{}{}", space, added));
}

std::string without_json(std::string_view text, std::string_view place) {
  std::vector<std::string> steps = steps_to(place);
  if (steps.empty() || !find_value(text, steps)) return std::string(text);
  const std::string last = std::move(steps.back());
  steps.pop_back();
  const Holder holder = *holder_at(text, *find_value(text, steps));
  const std::size_t i = index_of_step(holder, last);
  const std::vector<Member>& all = holder.members;
  if (all.size() == 1) return spliced(text, holder.open + 1, holder.close, {});
  if (i + 1 < all.size()) return spliced(text, all[i].begin, all[i + 1].begin, {});
  return spliced(text, all[i - 1].end, all[i].end, {});
}

std::string with_rows(std::string_view text, std::string_view place, std::size_t width) {
  const auto at = find_value(text, steps_to(place));
  const auto list = at ? holder_at(text, *at) : std::nullopt;
  if (!list || list->members.empty()) return std::string(text);
  const std::string indent = indent_at(text, list->open) + "  ";
  std::string row;
  std::string rows;
  for (const Member& m : list->members) {
    const std::string_view entry = text.substr(m.begin, m.end - m.begin);
    row += fmt::format("{}{}", row.empty() ? "" : ", ", entry);
    rows += fmt::format("{}\n{}{}", rows.empty() ? "" : ",", indent, entry);
  }
  const std::size_t before = list->open - text.rfind('\n', list->open);
  const std::size_t behind = std::min(text.find('\n', list->close), text.size()) - list->close;
  return spliced(text, list->open + 1, list->close, before + row.size() + behind <= width ? row : rows);
}

}  // namespace netsplit

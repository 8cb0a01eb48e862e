#include "core/protocols/alertmanager/matchers.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <utility>

#include "core/promql/credentials.h"
#include "core/promql/format.h"
#include "core/text/credentials.h"
#include "core/text/plain_text.h"
#include "core/text/words.h"

namespace netsplit::alertmanager {
namespace {

constexpr std::string_view kSpaces = " \t\r\n\f\v";
constexpr std::string_view kReserved = " \t\r\n\f\v{}!=~,\\\"'`";
constexpr std::array<std::string_view, 4> kOperators{"=", "!=", "=~", "!~"};  // In the order of MatchOp.

/// The first `mark` outside quotation marks, or the size of the text.
std::size_t find_unquoted(std::string_view text, std::string_view marks) {
  bool quoted = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (!quoted && marks.find(text[i]) != std::string_view::npos) return i;
    if (text[i] == '"') quoted = !quoted;
    if (text[i] == '\\' && i + 1 < text.size() && text[i + 1] != ',') ++i;
  }
  return text.size();
}

/// Quotation marks are optional. Only \n, \" and \\ are escapes, so that `\d` stays what it is.
std::optional<std::string> unquoted(std::string_view text) {
  bool open = text.starts_with('"');
  std::string value;
  for (std::size_t i = open ? 1 : 0; i < text.size(); ++i) {
    const bool last = i + 1 == text.size();
    if (text[i] == '"') {
      if (!open || !last) return std::nullopt;
      open = false;
    } else if (text[i] == '\\' && !last) {
      const char next = text[++i];
      if (next != 'n' && next != '"' && next != '\\') value += '\\';
      value += next == 'n' ? '\n' : next;
    } else {
      value += text[i];
    }
  }
  return open ? std::nullopt : std::optional(value);
}

std::string quoted_value(std::string_view value) {
  std::string text = "\"";
  for (const char c : value) {
    if (c == '"' || c == '\\' || c == '\n') text += '\\';
    text += c == '\n' ? 'n' : c;
  }
  return text + '"';
}

std::optional<std::string> add_matcher(std::string_view text, Matchers& matchers) {
  const auto malformed = [&] {
    return fmt::format(R"(found {}, expected a matcher such as severity="page", with =, !=, =~ or !~)",
                       quoted_value_of_file(text));
  };
  const std::size_t at = find_unquoted(text, "=!");
  std::size_t op = kOperators.size();
  while (op > 0 && !text.substr(at).starts_with(kOperators[op - 1])) --op;
  if (op-- == 0) return malformed();
  const std::string_view written_name = trimmed(text.substr(0, at), kSpaces);
  const std::string_view written_value = trimmed(text.substr(at + kOperators[op].size()), kSpaces);
  const auto is_word = [](std::string_view word) {
    return !word.empty() && (word.starts_with('"') || word.find_first_of(kReserved) == std::string_view::npos);
  };
  // Alertmanager has two parsers. The one that takes any name is strict about values.
  if (!promql::is_plain_name(written_name, true) && !(is_word(written_name) && is_word(written_value)))
    return malformed();
  std::optional<std::string> name = unquoted(written_name);
  std::optional<std::string> value = unquoted(written_value);
  if (!name || !value) return malformed();
  return matchers.add(*std::move(name), static_cast<promql::MatchOp>(op), *std::move(value));
}

}  // namespace

std::optional<std::string> Matchers::parse(std::string_view text) {
  text = trimmed(text, kSpaces);
  if (text.starts_with('{')) text.remove_prefix(1);
  if (text.ends_with('}')) text.remove_suffix(1);
  while (!(text = trimmed(text, kSpaces)).empty()) {
    const std::size_t comma = find_unquoted(text, ",");
    if (auto problem = add_matcher(text.substr(0, comma), *this)) return problem;
    text.remove_prefix(std::min(text.size(), comma + 1));
  }
  return std::nullopt;
}

std::optional<std::string> Matchers::add(std::string name, promql::MatchOp op, std::string value) {
  std::optional<promql::Regex> regex;
  if (op == promql::MatchOp::regex || op == promql::MatchOp::not_regex) {
    // Unlike in PromQL, `.` does not match a line end.
    auto compiled = promql::Regex::compile_unanchored("^(?:" + value + ")$");
    if (const auto* why = std::get_if<std::string>(&compiled))
      return promql::is_secret_label(name, value)
                 ? fmt::format("found a value of {} that is not valid, expected a regular expression", in_quotes(name))
                 : fmt::format("found {}, expected a regular expression: {}", in_quotes(value), one_line(*why, 120));
    regex = std::get<promql::Regex>(std::move(compiled));
  }
  matchers_.push_back({std::move(name), op, std::move(value), std::move(regex)});
  return std::nullopt;
}

void Matchers::remove_secrets() {
  for (promql::Matcher& matcher : matchers_) {
    if (!promql::is_secret_label(matcher.name, matcher.value)) continue;
    matcher.value = kRedacted;
    if (matcher.regex) matcher.regex = std::get<promql::Regex>(promql::Regex::compile(kRedacted));
  }
}

bool Matchers::match(const promql::Labels& labels) const {
  return std::all_of(matchers_.begin(), matchers_.end(),
                     [&](const promql::Matcher& m) { return m.matches(labels.get(m.name)); });
}

std::vector<std::string> Matchers::texts() const {
  std::vector<std::string> all;
  for (const promql::Matcher& m : matchers_)
    all.push_back(fmt::format("{}{}{}", promql::is_plain_name(m.name, true) ? m.name : quoted_value(m.name),
                              kOperators[static_cast<std::size_t>(m.op)], quoted_value(m.value)));
  std::sort(all.begin(), all.end());
  return all;
}

std::string Matchers::text() const { return fmt::format("{{{}}}", fmt::join(texts(), ", ")); }

bool Matchers::operator==(const Matchers& o) const { return texts() == o.texts(); }

void Matchers::hash_into(Hasher& h) const { netsplit::hash_into(h, texts()); }

}  // namespace netsplit::alertmanager

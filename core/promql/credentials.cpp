#include "core/promql/credentials.h"

#include <algorithm>
#include <functional>
#include <map>
#include <utility>
#include <vector>

#include "core/base/ascii.h"
#include "core/promql/format.h"
#include "core/text/credentials.h"
#include "core/text/words.h"

namespace netsplit::promql {
namespace {

// Slack's tokens have 24 characters, and PagerDuty's 32. An alert's name may be as long.
constexpr std::size_t kShortestToken = 24;

/// Gets a string as it is written between its quotation marks, and the label whose value it is, which may be empty.
using StringEdit = std::function<std::string(std::string_view label, std::string_view written)>;

/// The position of the quotation mark that closes the string at `open`, or the size of the query.
std::size_t closing_quote(std::string_view query, std::size_t open) {
  std::size_t end = open + 1;
  while (end < query.size() && query[end] != query[open]) end += query[open] != '`' && query[end] == '\\' ? 2U : 1U;
  return std::min(end, query.size());
}

/// Leaves out comments. It goes by tokens alone, since a dashboard's query has variables where the parser allows none.
std::string with_edited_strings(std::string_view query, const StringEdit& edit) {
  struct Bracket {
    bool replaces_label = false;
    int commas = 0;
  };
  std::vector<Bracket> open(1);
  std::string edited;
  std::string_view previous;  // The last name or string.
  bool follows_operator = false;
  for (std::size_t at = 0, end = 0; at < query.size(); at = end) {
    const char c = query[at];
    end = at + 1;
    if (c == '#') {
      end = query.find_first_of("\r\n", at);
    } else if (c == '"' || c == '\'' || c == '`') {
      const std::size_t close = closing_quote(query, at);
      const std::string_view written = query.substr(at + 1, close - at - 1);
      // label_replace(vector, label, value, label, pattern)
      const bool is_value =
          follows_operator || (open.back().replaces_label && (open.back().commas == 2 || open.back().commas == 4));
      edited.append(1, c).append(edit(is_value ? previous : "", written)).append(query.substr(close, 1));
      previous = written;
      follows_operator = false;
      end = close + 1;
    } else if (is_name_character(c)) {
      while (end < query.size() && is_name_character(query[end])) ++end;
      previous = query.substr(at, end - at);
      edited += previous;
      follows_operator = false;
    } else {
      edited += c;
      if (c == '(' || c == '{') open.push_back({c == '(' && previous == "label_replace"});
      if ((c == ')' || c == '}') && open.size() > 1) open.pop_back();
      if (c == ',') ++open.back().commas;
      if (c > ' ') follows_operator = c == '=' || c == '~';
    }
  }
  return edited;
}

/// A value that the word before it calls a secret: `--password x`, `"password": "x"`, `Authorization: Bearer x`. A message of ours
/// has that form too ("token: found ..."), so without_credentials leaves it.
std::string without_announced_values(std::string_view text) {
  std::string kept;
  std::size_t copied = 0;
  const bool has_header = contains_any(lower_case(text), {"authorization"});
  std::string_view before;
  for (const std::string_view word : words_in(text, " \t\r\n\"'`\\:")) {
    const std::string_view name = std::exchange(before, word);
    if (name.empty() || name.data() < text.data() + copied) continue;
    const bool is_scheme = is_one_of(lower_case(name), has_header ? "bearer basic token" : "bearer");
    if (!is_scheme && !names_credential(name)) continue;
    const char* const name_end = name.data() + name.size();
    const std::string_view between(name_end, static_cast<std::size_t>(word.data() - name_end));
    // Without a space or a quotation mark, the colon is that of a host and its port.
    const bool is_announced =
        is_scheme || name.starts_with('-') || (between.size() > 1 && between.find(':') != std::string_view::npos);
    if (!is_announced || !is_literal_value(word) || word.starts_with('-') ||
        is_one_of(lower_case(word), "bearer basic token"))
      continue;
    const auto begin = static_cast<std::size_t>(word.data() - text.data());
    const bool is_quoted = between.back() == '"' || between.back() == '\'';
    const std::string ends = is_quoted ? std::string{between.back(), '\\'} : " \t\r\n\"'`\\";
    kept.append(text.substr(copied, begin - copied)).append(kRedacted);
    copied = std::min(text.find_first_of(ends, begin), text.size());
  }
  return kept.append(text.substr(copied));
}

/// "health" and "v1" are; the key in the path of a webhook is not.
bool is_short_word(std::string_view part) {
  constexpr std::size_t kLongestWord = 10;
  const auto is_small_letter = [](char c) { return (c >= 'a' && c <= 'z') || c == '-' || c == '_'; };
  return part.size() <= 3 || (part.size() <= kLongestWord && std::all_of(part.begin(), part.end(), is_small_letter));
}

/// Replaces only letters and digits, so a pattern keeps its structure. Without a scheme the text may also be a file or an image, so
/// only a query and generated keys leave its path.
std::string without_url_details(std::string_view text) {
  const std::size_t scheme = text.find("://");
  const bool has_scheme = scheme != std::string_view::npos;
  const std::size_t first = has_scheme ? scheme + 3 : text.find('/') + 1;
  if (first == 0) return std::string(text);
  const std::size_t host_end = has_scheme ? text.find_first_of("/?#", first) : text.size();
  const std::size_t query = text.find('?', first);
  const auto goes_on = [](char c) { return is_name_character(c) || c == '-' || c == '%'; };
  std::string kept(text.substr(0, first));
  for (std::size_t at = kept.size(), end = at; at < text.size(); at = ++end) {
    while (end < text.size() && goes_on(text[end])) ++end;
    const std::string_view part = text.substr(at, end - at);
    // These begin a variable, a class of characters or the name of a group.
    const bool is_syntax = std::string_view("${[^<").find(text[at - 1]) != std::string_view::npos;
    const bool is_value = text[at - 1] == '=' && !part.empty() && (at > host_end || at > query);
    const bool is_secret = is_value || (at < host_end ? has_generated_key(part, kShortestToken) : !is_short_word(part));
    kept.append(is_secret && !is_syntax ? kRedacted : part).append(text.substr(end, 1));
  }
  return kept;
}

/// A string that has lost a bracket or an escape may not be valid any more.
bool has_same_syntax(std::string_view a, std::string_view b) {
  const std::string_view marks = "()[]{}\\";
  return std::all_of(marks.begin(), marks.end(), [&](char mark) {
    return std::count(a.begin(), a.end(), mark) == std::count(b.begin(), b.end(), mark);
  });
}

std::string string_without_secrets(std::string_view label, std::string_view written) {
  if (names_credential(label) && is_literal_value(written)) return std::string(kRedacted);
  const std::string kept = without_url_details(without_announced_values(without_credentials(written)));
  return has_same_syntax(kept, written) ? kept : std::string(kRedacted);
}

}  // namespace

std::string without_comments(std::string_view query) {
  return with_edited_strings(query, [](std::string_view, std::string_view written) { return std::string(written); });
}

std::string query_without_secrets(std::string_view query) {
  // For each result, the strings that gave it, and their numbers. The second one gets "redacted2".
  std::map<std::string, std::map<std::string_view, std::size_t>> sources;
  return with_edited_strings(query, [&](std::string_view label, std::string_view written) {
    std::string kept = string_without_secrets(label, written);
    const std::size_t mark = kept.find(kRedacted);
    if (mark == std::string::npos) return kept;
    auto& numbers = sources[kept];
    if (const std::size_t number = numbers.emplace(written, numbers.size() + 1).first->second; number > 1)
      kept.insert(mark + kRedacted.size(), std::to_string(number));
    return kept;
  });
}

std::string series_without_secrets(std::string_view series) {
  return with_edited_strings(series, [](std::string_view label, std::string_view written) {
    const bool is_secret = (names_credential(label) && !written.empty()) ||
                           (label != "alertname" && has_generated_key(written, kShortestToken));
    return is_secret ? std::string(kRedacted) : without_credentials(written);
  });
}

bool may_hold_credentials(std::string_view text) {
  return text.find("://") != std::string_view::npos ||
         without_url_details(without_announced_values(without_credentials(text))) != text;
}

bool is_secret_label(std::string_view name, std::string_view value) {
  return contains_any(lower_case(name), {"key", "token", "secret", "password", "webhook"}) || names_credential(name) ||
         may_hold_credentials(value) || (name != "alertname" && has_generated_key(value, kShortestToken));
}

}  // namespace netsplit::promql

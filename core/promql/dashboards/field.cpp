#include "core/promql/dashboards/field.h"

#include <algorithm>
#include <cmath>

#include "core/promql/credentials.h"
#include "core/promql/format.h"
#include "core/text/credentials.h"
#include "core/text/plain_text.h"

namespace netsplit::promql::dashboards {
namespace {

std::string without_urls(std::string_view text) {
  std::string kept;
  for (std::size_t mark = text.find("://"); mark != std::string_view::npos; mark = text.find("://")) {
    std::size_t begin = mark;
    while (begin > 0 && is_name_character(text[begin - 1])) --begin;
    std::size_t end = mark + 3;
    // A pattern such as "https?://(.*)" names no host.
    if (begin == mark || end == text.size() || !is_name_character(text[end])) {
      kept += text.substr(0, end);
    } else {
      end = std::min(text.find_first_of(" \t\r\n\"'`|()", end), text.size());
      while (text[end - 1] == '\\') --end;
      kept.append(text.substr(0, begin)).append("URL");
    }
    text.remove_prefix(end);
  }
  return kept.append(text);
}

}  // namespace

std::optional<double> number_in(const Cursor& field) {
  const std::optional<double> value = parse_float(trimmed(field.text()));
  return value && std::isfinite(*value) ? value : std::nullopt;
}

std::string short_label(std::string_view text) {
  constexpr std::size_t kLongestLabel = 200;
  const std::string whole = without_secrets(one_line(trimmed(text), 4096));
  std::size_t end = std::min(whole.size(), kLongestLabel);
  while (end < whole.size() && (static_cast<unsigned char>(whole[end]) & 0xc0) == 0x80) --end;
  return std::string(trimmed(std::string_view(whole).substr(0, end)));
}

std::string without_secrets(std::string_view text) { return without_urls(without_credentials(text)); }

std::string query_in(const Cursor& field) { return without_urls(trimmed(query_without_secrets(field.text()))); }

void add_once(std::vector<std::string>& lines, std::string line) {
  constexpr std::size_t kMostLines = 100;
  line = short_label(line);
  if (lines.size() > kMostLines || std::find(lines.begin(), lines.end(), line) != lines.end()) return;
  lines.push_back(lines.size() == kMostLines ? "and more" : std::move(line));
}

}  // namespace netsplit::promql::dashboards

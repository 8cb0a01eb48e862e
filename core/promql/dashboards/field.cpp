#include "core/promql/dashboards/field.h"

#include <algorithm>
#include <cmath>

#include "core/promql/credentials.h"
#include "core/promql/format.h"
#include "core/text/plain_text.h"

namespace netsplit::promql::dashboards {

std::optional<double> Field::number() const {
  const std::optional<double> value = parse_float(without_padding(text()));
  return value && std::isfinite(*value) ? value : std::nullopt;
}

std::vector<Field> Field::items() const {
  std::vector<Field> all;
  if (json_) json_->for_each([&](Json item) { all.emplace_back(item); });
  return all;
}

std::string short_label(std::string_view text) {
  constexpr std::size_t kLongestLabel = 200;
  const std::string whole = without_secrets(one_line(without_padding(text), 4096));
  std::size_t end = std::min(whole.size(), kLongestLabel);
  while (end < whole.size() && (static_cast<unsigned char>(whole[end]) & 0xc0) == 0x80) --end;
  return std::string(without_padding(std::string_view(whole).substr(0, end)));
}

std::string without_secrets(std::string_view text) {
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
  return without_credentials(kept.append(text));
}

std::string_view without_padding(std::string_view text) {
  const std::size_t begin = text.find_first_not_of(" \t\r\n");
  if (begin == std::string_view::npos) return {};
  return text.substr(begin, text.find_last_not_of(" \t\r\n") + 1 - begin);
}

void add_once(std::vector<std::string>& lines, std::string line) {
  constexpr std::size_t kMostLines = 100;
  line = short_label(line);
  if (lines.size() > kMostLines || std::find(lines.begin(), lines.end(), line) != lines.end()) return;
  lines.push_back(lines.size() == kMostLines ? "and more" : std::move(line));
}

}  // namespace netsplit::promql::dashboards

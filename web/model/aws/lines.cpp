#include "web/model/aws/lines.h"

#include <algorithm>

#include "core/text/plain_text.h"
#include "core/text/words.h"
#include "web/base/words.h"

namespace netsplit::aws_view {

Line& add_line(Lines& lines, Style style, std::string_view text, Tone tone) {
  lines.push_back({style, tone, one_line(text, 800)});
  return lines.back();
}

void add_notes(Lines& lines, std::string_view heading, const std::vector<std::string>& texts) {
  if (!texts.empty()) add_line(lines, Style::heading, heading);
  for (const std::string& text : texts) add_line(lines, Style::note, text);
}

void add_error(Lines& lines, const InputError& error, std::string_view field) {
  add_line(lines, Style::plain, trf("{}: {}", field, error.message), Tone::waiting);
  constexpr std::string_view kSuggests = "did you mean \"";
  const std::size_t at = error.message.rfind(kSuggests);
  if (at == std::string::npos) return;
  std::string name = error.message.substr(at + kSuggests.size());
  name.resize(std::min(name.find('"'), name.size()));
  add_line(lines, Style::button, trf("Use {}", name)).target = fmt::format("{}/{}", field, name);
}

std::vector<std::string> words_of(std::string_view text) {
  const auto words = words_in(text, " \t");
  return {words.begin(), words.end()};
}

}  // namespace netsplit::aws_view

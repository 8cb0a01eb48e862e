#include "core/search/drill/risks.h"

#include <fmt/format.h>

#include "core/text/document.h"
#include "core/text/plain_text.h"
#include "core/text/yaml.h"

namespace netsplit::drill {
namespace {

InputError mistake_in(const Yaml& value, std::string message) {
  return {fmt::format("line {}", std::max<std::uint32_t>(value.line, 1)), std::move(message)};
}

InputError unknown_field(const Yaml& field, std::span<const std::string_view> names, std::string_view expected) {
  return mistake_in(field, fmt::format("found the field {}, expected {}{}", in_quotes(field.key), expected,
                                       did_you_mean(field.key, names)));
}

std::optional<InputError> read_length(const Yaml& field, Duration& length) {
  const std::optional<Duration> read = parse_duration(field.text);
  if (!read || *read < Duration{})
    return mistake_in(field, fmt::format("found {} as {}, expected a duration such as 30s or 2min",
                                         in_quotes(field.text), field.key));
  length = *read;
  return std::nullopt;
}

std::optional<InputError> read_risk(const Yaml& entry, AcceptedRisks::Risk& risk) {
  constexpr std::string_view kFields[] = {"id", "up_to", "because"};
  risk.id = entry.text;
  for (const Yaml& field : entry.items) {
    if (field.key == "id")
      risk.id = field.text;
    else if (field.key == "because")
      risk.because = field.text;
    else if (field.key != "up_to")
      return unknown_field(field, kFields, "id, up_to or because");
    else if (auto error = read_length(field, risk.up_to.emplace()))
      return error;
  }
  if (risk.id.empty()) return mistake_in(entry, "found a risk without an id, expected the id of a finding");
  return std::nullopt;
}

}  // namespace

Expected<AcceptedRisks> read_accepted_risks(std::string_view text) {
  constexpr std::string_view kFields[] = {"tolerate", "accept"};
  const Document parsed = Document::yaml(text);
  if (parsed.error) return InputError{"", parsed.error->message};
  AcceptedRisks accepted;
  for (const Yaml& document : parsed.values) {
    if (document.shape != Yaml::Shape::map)
      return mistake_in(document, "found a single value, expected the fields tolerate and accept");
    for (const Yaml& field : document.items) {
      if (field.key == "tolerate") {
        if (auto error = read_length(field, accepted.tolerated)) return *std::move(error);
        continue;
      }
      if (field.key != "accept") return unknown_field(field, kFields, "tolerate or accept");
      if (field.shape != Yaml::Shape::list && field.shape != Yaml::Shape::null)
        return mistake_in(field, "found no list after accept, expected lines that begin with \"- id:\"");
      for (const Yaml& entry : field.items)
        if (auto error = read_risk(entry, accepted.risks.emplace_back())) return *std::move(error);
    }
  }
  return accepted;
}

}  // namespace netsplit::drill

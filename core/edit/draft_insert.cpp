#include "core/edit/draft_insert.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "core/edit/parts.h"
#include "core/protocols/catalog.h"

namespace netsplit {
namespace {

using DrawnParts = std::vector<DraftPart>;

bool is_service(std::string_view role) {
  const RoleEntry* entry = find_role(role);
  return entry && entry->contract == "service";
}

/// Asks services, and is asked like one.
bool passes_on(const PartKind& kind) {
  const auto kinds = line_kinds();
  return kind.role != "service" && is_service(kind.role) &&
         std::any_of(kinds.begin(), kinds.end(), [&](const LineKind& k) { return k.from == kind.role; });
}

std::string joined(const std::string& text, std::size_t from, std::size_t to) {
  auto next = connected(text, from, to);
  return std::holds_alternative<InputError>(next) ? text : std::get<std::string>(std::move(next));
}

/// The service before which something is to be put: the chosen one, or the one that it asks.
std::size_t service_near(const DrawnParts& parts, std::size_t beside) {
  if (is_service(parts[beside].role)) return beside;
  for (const DraftLine& line : parts[beside].lines)
    if (is_service(parts[line.to].role)) return line.to;
  return parts.size();
}

/// Whoever asks `service` asks the last part instead, which passes that on.
std::string put_before(std::string text, const DrawnParts& parts, std::size_t service) {
  const std::size_t added = parts.size();
  for (std::size_t from = 0; from < parts.size(); ++from) {
    const auto now = drawn_parts(text);
    const auto* drawn = std::get_if<DrawnParts>(&now);
    if (!drawn) return text;
    const auto& lines = (*drawn)[from].lines;
    const auto line = std::find_if(lines.begin(), lines.end(),
                                   [&](const DraftLine& l) { return l.to == service && !l.place.empty(); });
    if (line == lines.end()) continue;
    auto without = disconnected(text, *line);
    if (auto* next = std::get_if<std::string>(&without)) text = joined(*next, from, added);
  }
  return joined(text, added, service);
}

}  // namespace

Expected<NewPart> with_part_beside(std::string_view text, const PartKind& kind, std::size_t beside) {
  const auto read = drawn_parts(text);
  if (const auto* error = std::get_if<InputError>(&read)) return *error;
  const DrawnParts& parts = std::get<DrawnParts>(read);
  NewPart out;
  auto with = with_part(text, kind, &out.name);
  if (const auto* error = std::get_if<InputError>(&with)) return *error;
  out.text = std::get<std::string>(std::move(with));
  if (beside >= parts.size()) return out;
  const std::size_t service = passes_on(kind) ? service_near(parts, beside) : parts.size();
  if (service < parts.size())
    out.text = put_before(std::move(out.text), parts, service);
  else
    out.text = joined(out.text, beside, parts.size());
  return out;
}

}  // namespace netsplit

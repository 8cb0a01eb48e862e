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

/// Whether the part forwards requests, as a load balancer does: it answers like a service, and its lines are no steps of its own work.
bool forwards_requests(const PartKind& kind) {
  const auto kinds = line_kinds();
  return is_service(kind.role) && std::any_of(kinds.begin(), kinds.end(), [&](const LineKind& k) {
           return k.from == kind.role && k.option != "steps";
         });
}

std::string try_connecting(const std::string& text, std::size_t from, std::size_t to) {
  auto next = connected(text, from, to);
  return std::holds_alternative<InputError>(next) ? text : std::get<std::string>(std::move(next));
}

/// The service in front of which a part is inserted: the selected one, or the one that it asks.
std::size_t service_near(const DrawnParts& parts, std::size_t beside) {
  if (is_service(parts[beside].role)) return beside;
  for (const DraftLine& line : parts[beside].lines)
    if (is_service(parts[line.to].role)) return line.to;
  return parts.size();
}

/// Redirects the callers of `service` to the last part, which forwards to `service`.
std::string insert_before(std::string text, const DrawnParts& parts, std::size_t service) {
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
    if (auto* next = std::get_if<std::string>(&without)) text = try_connecting(*next, from, added);
  }
  return try_connecting(text, added, service);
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
  const std::size_t service = forwards_requests(kind) ? service_near(parts, beside) : parts.size();
  if (service < parts.size())
    out.text = insert_before(std::move(out.text), parts, service);
  else
    out.text = try_connecting(out.text, beside, parts.size());
  return out;
}

}  // namespace netsplit

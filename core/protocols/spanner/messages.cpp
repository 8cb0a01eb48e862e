#include "core/protocols/spanner/messages.h"

namespace netsplit::spanner {
namespace {

void describe_route(const Route& route, Describer& d) {
  d.number("group", route.group);
  d.number("transaction", route.txn);
}

}  // namespace

std::vector<Span> Changes::locks() const {
  std::vector<Span> all;
  for (const Write& write : writes) all.push_back({write.directory, write.row.key, {}, false, true});
  if (move) all.push_back(Span::whole(move->directory));
  return all;
}

std::uint32_t Changes::wire_bytes() const {
  std::uint32_t bytes = move ? bytes_of(move->rest) : 0;
  for (const Write& write : writes) bytes += bytes_of(write.row);
  return bytes;
}

std::uint32_t bytes_of(const database::Row& row) {
  return static_cast<std::uint32_t>(row.key.size() + 8 * row.content.size());
}

std::uint32_t bytes_of(const std::vector<History>& rows) {
  std::size_t bytes = 0;
  for (const History& row : rows) bytes += row.key.size() + 16 * row.versions.size();
  return static_cast<std::uint32_t>(bytes);
}

const Route* route_of(const Value& message) {
  if (const auto* m = message.as<Read>()) return &m->route;
  if (const auto* m = message.as<Commit>()) return &m->route;
  if (const auto* m = message.as<Vote>()) return &m->route;
  if (const auto* m = message.as<Decision>()) return &m->route;
  if (const auto* m = message.as<Done>()) return &m->route;
  if (const auto* m = message.as<KeepAlive>()) return &m->route;
  if (const auto* m = message.as<Load>()) return &m->route;
  return nullptr;
}

void Read::describe(Describer& d) const {
  static constexpr std::string_view kKinds[] = {"with a lock", "at a timestamp", "to copy", "the rest to copy"};
  d.text("read", span.text());
  d.text("how", kKinds[static_cast<std::size_t>(kind)]);
  if (kind == Kind::snapshot) d.duration("timestamp", at);
  describe_route(route, d);
}

void Commit::describe(Describer& d) const {
  describe_route(route, d);
  d.number("coordinator", coordinator);
  d.number("writes", as_number(changes.writes.size()));
}

std::uint32_t Commit::wire_bytes() const {
  return 48 + 4 * static_cast<std::uint32_t>(participants.size()) + changes.wire_bytes();
}

void Vote::describe(Describer& d) const {
  d.text("vote", prepared ? "prepared" : "abort", prepared ? Tone::plain : Tone::bad);
  if (prepared) d.duration("timestamp", *prepared);
  describe_route(route, d);
}

void Decision::describe(Describer& d) const {
  d.text("decision", committed ? "commit" : "abort", committed ? Tone::good : Tone::bad);
  if (committed) d.duration("timestamp", *committed);
  describe_route(route, d);
}

void Done::describe(Describer& d) const { describe_route(route, d); }

void KeepAlive::describe(Describer& d) const {
  d.flag("alive", alive);
  describe_route(route, d);
}

void Load::describe(Describer& d) const {
  d.number("group", route.group);
  d.number("rows", as_number(rows.size()));
}

void Answer::describe(Describer& d) const {
  static constexpr std::string_view kKinds[] = {"rows",   "moved",     "too old", "locks lost", "still there?",
                                                "loaded", "committed", "aborted", "unknown"};
  d.text("answer", kKinds[static_cast<std::size_t>(kind)]);
  if (kind == Kind::committed) d.duration("timestamp", at);
  describe_route({group, kNobody, txn}, d);
}

std::uint32_t Answer::wire_bytes() const {
  std::uint32_t bytes = 48 + bytes_of(histories);
  for (const database::Row& row : rows) bytes += bytes_of(row);
  return bytes;
}

void LeaseReleased::describe(Describer& d) const {
  d.number("group", group);
  d.duration("s_max", s_max);
}

}  // namespace netsplit::spanner

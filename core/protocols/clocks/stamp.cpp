#include "core/protocols/clocks/stamp.h"

#include <algorithm>

namespace netsplit::clocks {
namespace {

/// "1234.567 ms": a time of day is what people compare, so all have the same unit.
std::string milliseconds(Time time) {
  const std::int64_t microseconds = time / us(1);
  const std::string part = std::to_string(std::max(microseconds, -microseconds) % 1000);
  return std::to_string(microseconds / 1000) + "." + std::string(3 - part.size(), '0') + part + " ms";
}

}  // namespace

std::string text_of(const Stamp& stamp, OrderBy order, const Describer& d) {
  switch (order) {
    case OrderBy::arrival: return "none";
    case OrderBy::lamport: return std::to_string(stamp.time.count) + " " + d.node_name(stamp.replica);
    case OrderBy::vector: return stamp.seen.text(d);
    case OrderBy::hybrid: return milliseconds(stamp.time.wall) + " +" + std::to_string(stamp.time.count);
    case OrderBy::wall_clock:
    case OrderBy::truetime: break;
  }
  return milliseconds(stamp.time.wall);
}

std::uint32_t Write::wire_bytes() const {
  return 32 + static_cast<std::uint32_t>(key.size() + value.size()) + stamp.seen.wire_bytes();
}

void Heard::merge(const Heard& other) {
  time = std::max(time, other.time);
  writes.merge(other.writes);
}

void Heard::describe(Describer& d) const {
  if (time.wall != Time{}) d.duration("clock", time.wall);
  if (time.count != 0) d.number("count", as_number(time.count));
  d.text("writes heard of", writes.text(d));
}

void InformedRequest::describe(Describer& d) const {
  request.describe(d);
  heard.describe(d);
}

void InformedReply::describe(Describer& d) const {
  reply.describe(d);
  heard.describe(d);
}

void Gossip::describe(Describer& d) const {
  d.number("writes", as_number(writes.size()));
  if (d.fields_only()) return;
  for (const Write& w : writes) d.text(w.key, w.erases ? "erased" : w.value);
  receipt.describe(d);
}

void Receipt::describe(Describer& d) const {
  if (d.fields_only()) return;
  for (const auto& [node, has] : known.rows) d.text(d.node_name(node) + " has", has->text(d));
}

std::uint32_t Gossip::wire_bytes() const {
  std::uint32_t bytes = 8 + receipt.wire_bytes();
  for (const Write& w : writes) bytes += w.wire_bytes();
  return bytes;
}

}  // namespace netsplit::clocks

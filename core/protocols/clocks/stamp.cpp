#include "core/protocols/clocks/stamp.h"

#include <fmt/format.h>

#include <algorithm>

namespace netsplit::clocks {
namespace {

/// "1234.567 ms": a time of day is what people compare, so all have the same unit.
std::string milliseconds(Time time) {
  const std::int64_t microseconds = time / us(1);
  const std::string part = std::to_string(std::max(microseconds, -microseconds) % 1000);
  return std::to_string(microseconds / 1000) + "." + std::string(3 - part.size(), '0') + part + " ms";
}

std::string scalar_text_of(const Stamp& stamp, OrderBy order, const std::string& replica) {
  if (order == OrderBy::lamport) return std::to_string(stamp.time.count) + " " + replica;
  return milliseconds(stamp.time.wall) + (order == OrderBy::hybrid ? " +" + std::to_string(stamp.time.count) : "");
}

}  // namespace

std::string text_of(const Stamp& stamp, OrderBy order, const Describer& d) {
  if (is_decided_by_stamp(order)) return scalar_text_of(stamp, order, d.node_name(stamp.replica));
  return order == OrderBy::vector ? stamp.seen.text(d) : "none";
}

std::string short_text_of(const Stamp& stamp, OrderBy order, const std::string& replica) {
  const std::int64_t wall = stamp.time.wall / ms(1);
  const bool is_time = (order == OrderBy::wall_clock || order == OrderBy::truetime) && wall >= 0;
  return is_time ? fmt::format("{}.{:03} s", wall / 1000, wall % 1000) : scalar_text_of(stamp, order, replica);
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

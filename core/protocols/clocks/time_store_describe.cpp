#include <algorithm>
#include <array>

#include "core/protocols/clocks/time_store.h"

namespace netsplit::clocks {
namespace {

constexpr std::size_t kKeysShown = 20;

/// Only the stamps that decide which write is kept.
void describe_stamps(const TimeStore& store, Describer& d) {
  const OrderBy order = store.config.order_by;
  if (!is_decided_by_stamp(order)) return;
  const auto text = [&](const Stamp& stamp) { return short_text_of(stamp, order, d.node_name(stamp.replica)); };
  d.begin("stamp");
  std::size_t keys = 0;
  for (const auto& [key, kept] : store.disk.values) {
    if (++keys > kKeysShown) break;
    if (kept.size() == 1) d.text(key, text(kept.front().stamp));
  }
  d.end();
  const std::optional<Write>& discarded = store.discarded.value;
  if (!discarded) return;
  d.begin("discarded write");
  d.text("key", discarded->key);
  d.text("value", discarded->erases ? "erased" : discarded->value, Tone::waiting);
  d.text("stamp", text(discarded->stamp));
  d.end();
}

}  // namespace

void TimeStore::describe(Describer& d) const {
  const auto conflicts =
      std::count_if(disk.values.begin(), disk.values.end(), [](const auto& item) { return item.value.size() > 1; });
  if (waiting)
    d.standing("waits", Tone::waiting);
  else
    d.standing(conflicts > 0 ? "has both" : "ready", conflicts > 0 ? Tone::waiting : Tone::good);
  d.text("later is", kOrders[static_cast<std::size_t>(config.order_by)]);
  d.begin("value");
  std::size_t keys = 0;
  for (const auto& [key, kept] : disk.values) {
    if (++keys > kKeysShown) break;
    bool found = false;
    const std::string value = value_of(key, &found);
    d.text(key, found ? value : "erased", kept.size() > 1 ? Tone::waiting : Tone::plain);
  }
  d.end();
  describe_stamps(*this, d);
  d.number("writes taken", as_number(taken));
  d.number("older writes passed over", as_number(passed_over));
  d.number("keys with several values", conflicts, {}, conflicts > 0 ? Tone::waiting : Tone::plain);
  d.number("writes that others may lack", as_number(disk.log.size()));
  if (config.order_by == OrderBy::truetime) {
    d.duration("uncertainty", reading.uncertainty);
    d.duration("commit wait", commit_wait);
    d.number("refused: time not known", as_number(refused));
  }
  if (d.fields_only()) return;
  static constexpr std::array<std::string_view, 4> kColumns{"key", "value", "time", "taken by"};
  d.table("latest writes", kColumns);
  keys = 0;
  for (const auto& [key, kept] : disk.values) {
    if (++keys > kKeysShown) break;
    for (const Write& w : kept)
      d.row(std::array{key, w.erases ? std::string("erased") : w.value, text_of(w.stamp, config.order_by, d),
                       d.node_name(w.stamp.replica)});
  }
  static constexpr std::array<std::string_view, 2> kKnown{"replica", "is known to have"};
  d.table("who has what", kKnown);
  for (const auto& [node, has] : disk.known.rows) d.row(std::array{d.node_name(node), has->text(d)});
}

}  // namespace netsplit::clocks

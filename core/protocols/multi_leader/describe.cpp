#include <algorithm>
#include <array>

#include "core/protocols/multi_leader/server.h"

namespace netsplit::multi_leader {
namespace {

constexpr std::size_t kKeysShown = 20;

}  // namespace

void Server::describe(Describer& d) const {
  d.post("leader", true);
  const auto several =
      std::count_if(disk.values.begin(), disk.values.end(), [](const auto& item) { return item.value.size() > 1; });
  d.standing(several > 0 ? "has both" : "ready", several > 0 ? Tone::waiting : Tone::good);
  d.text("conflicts are resolved by", kResolves[static_cast<std::size_t>(config.resolve)]);
  d.begin("value");
  std::size_t keys = 0;
  for (const auto& [key, kept] : disk.values) {
    if (++keys > kKeysShown) break;
    d.text(key, resolved(kept, config.resolve).value_or("erased"), kept.size() > 1 ? Tone::waiting : Tone::plain);
  }
  d.end();
  d.number("writes taken", as_number(taken));
  d.number("conflicts", as_number(conflicts), {}, conflicts > 0 ? Tone::waiting : Tone::plain);
  d.number("writes given up unseen", as_number(given_up), {}, given_up > 0 ? Tone::bad : Tone::plain);
  d.number("keys with several values", several);
  d.number("writes that neighbours may lack", as_number(disk.log.updates.size()));
  if (d.fields_only()) return;
  static constexpr std::array<std::string_view, 4> kColumns{"key", "value", "taken by", "had seen"};
  d.table("latest writes", kColumns);
  keys = 0;
  for (const auto& [key, kept] : disk.values) {
    if (++keys > kKeysShown) break;
    for (const Write& w : kept)
      d.row(std::array{key, w.erases ? std::string("erased") : w.value, d.node_name(w.dot.replica), w.knows.text(d)});
  }
}

}  // namespace netsplit::multi_leader

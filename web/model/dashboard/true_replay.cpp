#include "web/model/dashboard/true_replay.h"

namespace netsplit::dashboard {

TrueReplay::TrueReplay(const WorldSpec& spec, std::span<const NodeId> stores, Duration span,
                       const std::vector<std::string>& wanted)
    : run_{World(spec)} {
  for (const NodeId store : stores) stores_.emplace_back(store, TrueMetrics(store, span, wanted));
}

bool TrueReplay::behind(const Timeline& timeline) const {
  const World& shown = timeline.world();
  const Time next = stores_.front().second.next_sample();
  // The reader may still give a command between two events of the moment shown, so the replay must not pass them.
  return next < shown.now() || (next == shown.now() && shown.next_event() > next);
}

void TrueReplay::go_on(const Timeline& timeline) {
  constexpr int kEventsInASlice = 200;
  const Time next = stores_.front().second.next_sample();
  for (int i = 0; i < kEventsInASlice; ++i) {
    if (run_.apply_next(timeline.commands(), next) || run_.step(next)) continue;
    if (run_.world.now() < next) run_.world.advance_to(next);
    for (auto& store : stores_) store.second.sample(run_.world);
    return;
  }
}

const promql::Storage* TrueReplay::storage(NodeId store) const {
  for (const auto& [node, metrics] : stores_)
    if (node == store) return &metrics.storage();
  return nullptr;
}

}  // namespace netsplit::dashboard

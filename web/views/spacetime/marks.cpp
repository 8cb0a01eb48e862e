#include "web/views/spacetime/marks.h"

#include <map>

#include "web/views/timeline/timeline_pane.h"

namespace netsplit {

using diagram::timeline::Arrow;

bool gather_marks(const Timeline& timeline, const MessageReach& reach, Time from, Time to, std::size_t most,
                  diagram::timeline::Content& content) {
  const Recorder& recorder = timeline.recorder();
  const World& world = timeline.world();
  const RecordId last = recorder.first_at(to + Time{1});
  std::multimap<RecordId, Arrow> arrows;
  content.arrows.clear();
  content.events.clear();
  // A repeated message arrives twice, and has two arrows.
  const auto open_arrow = [&](RecordId id, const Record& sent) -> Arrow& {
    if (const auto after = arrows.upper_bound(id); after != arrows.begin())
      if (Arrow& known = std::prev(after)->second; known.id == id && known.end == kNoRecord) return known;
    Rng rng{id};
    const bool has_way = index_of(sent.node) < world.nodes() && index_of(sent.peer) < world.nodes();
    const Time due = sent.time + (has_way ? world.network().latency(sent.node, sent.peer, rng) : Duration{});
    Arrow& arrow = arrows.emplace(id, Arrow{id, sent.node, sent.peer, sent.time, due, kForever, sent.label})->second;
    if (const Value* message = recorder.message_of(id)) arrow.message = *message;
    return arrow;
  };
  const auto take = [&](RecordId id, const Record& r) {
    const bool ends = r.kind == RecordKind::delivered || r.kind == RecordKind::dropped;
    // What a crash drops has the crash as its cause, and an old send may have been discarded.
    const Record* sent = ends && r.cause != kNoRecord ? recorder.find(r.cause) : nullptr;
    if (sent && sent->kind == RecordKind::sent) {
      Arrow& arrow = open_arrow(r.cause, *sent);
      arrow.end = id;
      arrow.ended = r.time;
      arrow.lost = r.kind == RecordKind::dropped ? r.reason : DropReason::none;
    } else if (r.kind == RecordKind::sent) {
      open_arrow(id, r);
    } else if (is_shown(r.kind) && r.time <= to) {
      auto& event = content.events.emplace_back(event_of(world, id, r));
      const bool on_its_way = r.reason == DropReason::cut || r.reason == DropReason::lost;
      if (r.kind == RecordKind::dropped && !on_its_way) event.node = r.peer;
      if (const Operation* op = r.kind == RecordKind::completed ? find_operation(recorder, r.value) : nullptr)
        event.tone = op->outcome == Outcome::ok ? Tone::good : op->outcome == Outcome::fail ? Tone::bad : Tone::waiting;
    }
    return arrows.size() + content.events.size() <= most;
  };
  recorder.for_each(recorder.first_at(from), last, take);
  reach.for_each_late(recorder, last, last, take);
  if (world.packets_in_flight() <= most)
    world.for_each_packet([&](const Packet& packet) {
      const Record* sent = packet.id < last && packet.arrives >= from ? recorder.find(packet.id) : nullptr;
      if (!sent || sent->kind != RecordKind::sent) return;
      const auto known = arrows.find(packet.id);
      Arrow& arrow = known != arrows.end() ? known->second : open_arrow(packet.id, *sent);
      arrow.due = packet.arrives;
      if (packet.message) arrow.message = *packet.message;
    });
  if (arrows.size() + content.events.size() > most) {
    content.events.clear();
    return false;
  }
  for (auto& [id, arrow] : arrows) content.arrows.push_back(std::move(arrow));
  return true;
}

diagram::timeline::Density density_in(const EventDensity::Table& table, Time from, Time to,
                                      std::pair<std::size_t, std::size_t> nodes) {
  const auto bin_at = [&](Time at) {
    return static_cast<std::size_t>(std::max(at - table.begin, Duration{}) / table.width);
  };
  diagram::timeline::Density density{table.width, {}};
  for (std::size_t bin = bin_at(from); bin < table.bins() && bin <= bin_at(to); ++bin) {
    std::int32_t crossing = 0;
    for (std::size_t node = 0; node < std::min(nodes.second, table.nodes); ++node) {
      const EventDensity::Cell& cell = table.bin(bin)[node];
      crossing += cell.crossing;
      if (node >= nodes.first && (cell.events > 0 || crossing > 0))
        density.bins.push_back({node_id(node), table.begin + table.width * static_cast<std::int64_t>(bin), cell.events,
                                cell.lost, static_cast<std::uint32_t>(std::max(0, crossing))});
    }
  }
  return density;
}

}  // namespace netsplit

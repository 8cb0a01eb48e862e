#include "web/views/scene/paint/frame.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "core/protocols/catalog.h"
#include "core/scenario/document/document.h"
#include "web/model/nodes/account_labels.h"
#include "web/views/common/background.h"
#include "web/views/scene/layout/columns.h"
#include "web/views/scene/layout/lane_layout.h"

namespace netsplit {
namespace {

constexpr std::size_t kCrowd = 60;
constexpr std::size_t kMostFlights = 4000;
constexpr std::size_t kMostFalls = 400;
constexpr RecordId kMostRecordsSearched = 20'000;

float share(Duration part, Duration whole) {
  if (whole <= Duration::zero()) return 1;
  return std::clamp(static_cast<float>(static_cast<double>(part.count()) / static_cast<double>(whole.count())), 0.0f,
                    1.0f);
}

/// A packet's size in pixels, from 10 to 20. It grows with the logarithm of the bytes.
float packet_size(std::uint32_t bytes) {
  return std::clamp(10 + 2.4f * std::log2(1 + static_cast<float>(bytes) / 128), 10.0f, 20.0f);
}

void place_nodes(Frame& frame, const Layout& layout, const Camera& camera) {
  const float most = frame.crowded ? 26.0f : 52.0f;
  frame.disc = std::clamp(Layout::kNodeRadius * camera.zoom(), 3.5f, most);
  for (std::size_t i = 0; i < layout.nodes.size(); ++i) {
    const float radius = frame.disc * layout.radii[i] / Layout::kNodeRadius;
    frame.stations.push_back({camera.to_screen(layout.nodes[i]), radius});
  }
}

/// If there are too many messages to draw, this samples the same ones in every frame.
bool is_drawn(RecordId packet, std::uint64_t one_in) { return (packet * 2654435761u >> 12) % one_in == 0; }

/// Messages that wait for a manual delivery line up in the middle of their link.
void line_up_waiting(Frame& frame) {
  std::map<std::pair<NodeId, NodeId>, std::vector<FlightView*>> waiting;
  for (FlightView& f : frame.flights)
    if (f.packet.arrives == kForever) waiting[{f.packet.from, f.packet.to}].push_back(&f);
  for (const auto& [ends, flights] : waiting)
    for (std::size_t i = 0; i < flights.size(); ++i) {
      // The oldest is closest to the receiver.
      const auto place = static_cast<float>(flights.size() - i) / static_cast<float>(flights.size() + 1);
      flights[i]->progress = 0.25f + 0.5f * place;
      flights[i]->at = flights[i]->curve.at(flights[i]->progress);
    }
}

void place_flights(Frame& frame, const StageContext& context, const Layout& layout, const Camera& camera) {
  const World& world = context.timeline.world();
  const auto in_flight = static_cast<float>(world.packets_in_flight());
  const float scale =
      std::clamp(std::sqrt(camera.zoom()), 0.55f, 1.15f) * std::clamp(std::sqrt(400 / (in_flight + 1)), 0.55f, 1.0f);
  while (world.packets_in_flight() / frame.one_in > kMostFlights) frame.one_in *= 2;
  std::vector<Packet> packets;
  packets.reserve(world.packets_in_flight() / frame.one_in + 1);
  world.for_each_packet([&](const Packet& packet) {
    if (!is_drawn(packet.id, frame.one_in) && !context.selection.is_record(packet.id)) return;
    if (std::max(index_of(packet.from), index_of(packet.to)) < frame.stations.size()) packets.push_back(packet);
  });
  // The queue's order is arbitrary. Sorting by id is stable across frames and draws later packets on top.
  std::sort(packets.begin(), packets.end(), [](const Packet& a, const Packet& b) { return a.id < b.id; });
  frame.flights.reserve(packets.size());
  for (const Packet& packet : packets) {
    FlightView& f = frame.flights.emplace_back();
    f.packet = packet;
    f.curve = frame.ways.between(layout, packet.from, packet.to);
    f.progress = share(world.now() - packet.sent, packet.arrives - packet.sent);
    if (context.reduced_motion) f.progress = (std::floor(f.progress * 4) + 0.5f) / 4.5f;
    f.at = f.curve.at(f.progress);
    f.size = packet_size(packet.message->bytes()) * scale;
    const Record* sent = context.timeline.recorder().find(packet.id);
    f.background = sent && is_background(context.timeline.recorder(), *sent);
  }
  if (world.taken_over()) line_up_waiting(frame);
}

/// How far a message had come when it was dropped: the network loses it half way, a cut stops it at the cut.
float dropped_at(DropReason reason, const World& world, const Record& drop, const Record* sent) {
  switch (reason) {
    case DropReason::lost: return 0.5f;
    case DropReason::cut: return 0.44f;
    case DropReason::queue_full: return sent && sent->time == drop.time ? 0.08f : 1.0f;
    case DropReason::by_command:
      return sent ? share(drop.time - sent->time, typical(world.network().profile(drop.node, drop.peer).latency))
                  : 0.5f;
    default: return 1.0f;
  }
}

void place_falls(Frame& frame, const StageContext& context, const Layout& layout) {
  const World& world = context.timeline.world();
  const Recorder& recorder = context.timeline.recorder();
  const Duration window = std::clamp(typical(context.scenario.spec.network.fallback.latency) * 2, us(20), ms(400));
  const RecordId end = world.records();
  RecordId from = recorder.first_at(std::max(Time::zero(), world.now() - window));
  if (end > kMostRecordsSearched) from = std::max(from, end - kMostRecordsSearched);
  recorder.for_each(from, end, [&](RecordId id, const Record& r) {
    if (r.kind != RecordKind::dropped) return true;
    if (index_of(r.node) >= frame.stations.size() || index_of(r.peer) >= frame.stations.size()) return true;
    if (context.picture && !(frame.stations[index_of(r.node)].seen() && frame.stations[index_of(r.peer)].seen()))
      return true;
    FallView fall{id, r.peer, r.label, r.reason, frame.ways.between(layout, r.node, r.peer), 0, 0};
    fall.age = share(world.now() - r.time, window);
    fall.background = is_background(recorder, r);
    const float stop = dropped_at(r.reason, world, r, recorder.find(r.cause));
    // A message that is lost immediately still moves away from its sender before it falls.
    const bool at_once = stop < 1 && r.reason != DropReason::by_command;
    fall.progress = at_once ? stop * std::min(1.0f, 0.25f + fall.age * 2.5f) : stop;
    frame.falls.push_back(fall);
    return frame.falls.size() < kMostFalls;
  });
}

/// Adds both directions of a link: one line if they are alike and quiet, otherwise a lane for each direction that has
/// something to show. In a crowded or banded scene the lanes would be too close, so only one line is drawn.
void add_pair(Frame& frame, const StageContext& context, const Layout& layout, const Camera& camera,
              const LinkLoad& load, const std::array<NodeId, 2>& ends, const std::array<bool, 2>& busy) {
  // In a crowded scene, lines must be thin to be told apart.
  const float scale = std::clamp(std::sqrt(camera.zoom()), 0.6f, 1.15f) * (frame.crowded ? 0.5f : 1.0f);
  const Network& network = context.timeline.world().network();
  std::array<LinkView, 2> lanes;
  std::array<bool, 2> carries{};
  for (const std::size_t i : {0u, 1u}) {
    const NodeId from = ends[i];
    const NodeId to = ends[1 - i];
    const command::Degrade worse = network.degradation(from, to);
    const bool degraded = worse.loss.ppb || worse.duplicate.ppb || worse.delay != Duration{};
    lanes[i] = {from, to, frame.ways.between(layout, from, to), network.is_cut(from, to), degraded, busy[i]};
    const LinkLoad::Flow flow = load.of(from, to);
    carries[i] = busy[i] || flow.messages > 0;
    lanes[i].width = std::max(1.2f, scale * load_width(load.bytes_per_second(flow)));
  }
  const bool alike = lanes[0].cut == lanes[1].cut && lanes[0].degraded == lanes[1].degraded;
  if (alike && (frame.crowded || layout.banded)) {
    LinkView& link = frame.links.emplace_back(lanes[lanes[1].width > lanes[0].width ? 1 : 0]);
    link.busy = busy[0] || busy[1];
    return;
  }
  if (alike && !carries[0] && !carries[1]) {
    // A link without traffic needs no lanes.
    lanes[0].curve = route(frame.stations[index_of(ends[0])], frame.stations[index_of(ends[1])],
                           layout.detours.of(index_of(ends[0]), index_of(ends[1])), false);
    frame.links.push_back(lanes[0]);
    return;
  }
  for (const std::size_t i : {0u, 1u})
    if (carries[i] || lanes[i].cut || lanes[i].degraded) frame.links.push_back(lanes[i]);
}

/// A sorted set of directed links, each encoded as one number. Links between the first nodes come first.
class Directions {
 public:
  explicit Directions(std::size_t nodes) : nodes_(nodes) {}
  void add(NodeId from, NodeId to) { found_.push_back(index_of(from) * nodes_ + index_of(to)); }
  void add_either(NodeId a, NodeId b) { add(std::min(a, b), std::max(a, b)); }
  void sort() {
    std::sort(found_.begin(), found_.end());
    found_.erase(std::unique(found_.begin(), found_.end()), found_.end());
  }
  bool contain(NodeId from, NodeId to) const {
    return std::binary_search(found_.begin(), found_.end(), index_of(from) * nodes_ + index_of(to));
  }
  template <class Visit>
  void for_each(Visit visit) const {
    for (const std::size_t d : found_) visit(node_id(d / nodes_), node_id(d % nodes_));
  }

 private:
  std::size_t nodes_;
  std::vector<std::size_t> found_;
};

/// Whether two nodes have a line while nothing goes over it.
bool keeps_line(const Layout& layout, const UsedLinks& used, NodeId a, NodeId b, Time now) {
  const bool a_asks = layout.is_client(index_of(a));
  const bool b_asks = layout.is_client(index_of(b));
  if (!a_asks && !b_asks) return used.used(a, b) || used.used(b, a);
  if (a_asks != b_asks && (a_asks ? used.abandoned(a, b, now) : used.abandoned(b, a, now))) return false;
  return used.often(a, b) || used.often(b, a);
}

void place_links(Frame& frame, const StageContext& context, const Layout& layout, const Camera& camera,
                 const UsedLinks& used, const LinkLoad& load) {
  const std::size_t nodes = frame.stations.size();
  Directions busy(nodes);
  for (const FlightView& f : frame.flights)
    if (f.packet.from != f.packet.to) busy.add(f.packet.from, f.packet.to);
  busy.sort();
  Directions pairs(nodes);
  const auto add_pair_of = [&](NodeId from, NodeId to) { pairs.add_either(from, to); };
  busy.for_each(add_pair_of);
  for (const auto& [from, to] : load.busiest()) add_pair_of(from, to);
  for (std::size_t a = 0; used.tracked() && a < nodes; ++a)
    for (std::size_t b = 0; b < a; ++b) {
      if (!frame.stations[a].seen() || !frame.stations[b].seen()) continue;
      if (keeps_line(layout, used, node_id(b), node_id(a), context.timeline.world().now()))
        pairs.add(node_id(b), node_id(a));
    }
  const auto chosen = std::get_if<Selection::Link>(&context.selection.what);
  if (chosen && std::max(index_of(chosen->first), index_of(chosen->second)) < nodes)
    add_pair_of(chosen->first, chosen->second);
  pairs.sort();
  pairs.for_each([&](NodeId a, NodeId b) {
    add_pair(frame, context, layout, camera, load, {a, b}, {busy.contain(a, b), busy.contain(b, a)});
  });
}

/// The line that separates the two sides, unless it would have to pass through a node.
std::optional<Segment> line_between(const Frame& frame, const std::vector<Point>& a, const std::vector<Point>& b) {
  const auto line = separating_line(a, b, frame.disc + 26);
  const bool touches = line && std::any_of(frame.stations.begin(), frame.stations.end(), [&](const Station& s) {
                         return s.seen() && distance_to_segment(s.centre, line->a, line->b) < s.radius * 0.8f;
                       });
  return touches ? std::nullopt : line;
}

void place_cuts(Frame& frame, const World& world) {
  for (const Network::ActiveCut& cut : world.network().cuts()) {
    if (cut.from.empty() || cut.to.empty()) continue;
    CutView view;
    view.name = cut.name;
    view.one_way = cut.one_way;
    const auto places = [&](const std::vector<NodeId>& nodes) {
      std::vector<Point> at;
      for (NodeId n : nodes)
        if (frame.stations[index_of(n)].seen()) at.push_back(frame.stations[index_of(n)].centre);
      if (at.empty()) at.push_back(frame.stations[index_of(nodes.front())].centre);
      return at;
    };
    const Point first = frame.stations[index_of(cut.from.front())].centre;
    const Point second = frame.stations[index_of(cut.to.front())].centre;
    if (cut.from.size() == 1 && cut.to.size() == 1) {
      view.handle = lerp(first, second, 0.5f);
    } else if (const auto line = line_between(frame, places(cut.from), places(cut.to))) {
      view.line = line;
      view.handle = view.line->a;
    } else {
      view.circled = cut.from.size() <= cut.to.size() ? cut.from : cut.to;
      view.handle = frame.stations[index_of(view.circled.front())].centre - Point{frame.disc + 40, frame.disc + 18};
    }
    frame.cuts.push_back(std::move(view));
  }
}

/// A cut link is broken where the cut's line crosses it.
void break_links(Frame& frame) {
  for (LinkView& link : frame.links) {
    if (!link.cut) continue;
    for (const CutView& cut : frame.cuts) {
      const auto at = cut.line ? crossing(*cut.line, link.curve.a, link.curve.d) : std::nullopt;
      if (!at) continue;
      link.broken_at = *at;
      link.parted = true;
    }
  }
}

}  // namespace

void UsedLinks::follow(const Recorder& recorder, std::size_t nodes) {
  if (nodes > kMostNodes) return;
  if (nodes_ != nodes || recorder.end() < seen_) {
    nodes_ = nodes;
    used_.assign(nodes * nodes, 0);
    last_.assign(nodes * nodes, {});
    sent_.assign(nodes, 0);
    seen_ = 0;
  }
  recorder.for_each(seen_, recorder.end(), [&](RecordId, const Record& r) {
    if (r.kind != RecordKind::sent || index_of(r.node) >= nodes || index_of(r.peer) >= nodes) return true;
    const std::size_t link = index_of(r.node) * nodes + index_of(r.peer);
    ++used_[link];
    last_[link] = {r.time, ++sent_[index_of(r.node)]};
    return true;
  });
  seen_ = recorder.end();
}

bool UsedLinks::often(NodeId from, NodeId to) const {
  const auto row = used_.begin() + static_cast<std::ptrdiff_t>(index_of(from) * nodes_);
  const std::uint32_t most = *std::max_element(row, row + static_cast<std::ptrdiff_t>(nodes_));
  return used(from, to) && std::uint64_t{row[static_cast<std::ptrdiff_t>(index_of(to))]} * kRare >= most;
}

bool UsedLinks::abandoned(NodeId from, NodeId to, Time now) const {
  constexpr Duration kLeastSilence = std::chrono::seconds{3};
  constexpr std::uint32_t kTurnsMissed = 4;
  const LastUse& last = last_[index_of(from) * nodes_ + index_of(to)];
  if (!used(from, to) || now - last.at < kLeastSilence) return false;
  std::uint32_t others = 0;
  for (std::size_t i = 0; i < nodes_; ++i) others += node_id(i) != to && used(from, node_id(i)) ? 1 : 0;
  return others > 0 && sent_[index_of(from)] - last.number >= kTurnsMissed * others;
}

Layout lay_out_system(const World& world, const Scenario& scenario, float aspect, const LessonPicture* picture) {
  std::vector<LayoutNode> nodes;
  for (const HostSpec& host : world.hosts()) {
    const RoleEntry* role = find_role(host.role_name);
    const bool absent =
        world.state(node_id(nodes.size())) == HostState::absent || (picture && !picture->shows(host.name));
    nodes.push_back(
        {host.name, host.region, host.zone, host.role_name, role && role->contract.empty(), host.rack, absent});
  }
  // A comparison that places its servers names each system by a rack.
  if (std::any_of(nodes.begin(), nodes.end(), [](const LayoutNode& n) { return !n.rack.empty(); }) &&
      arrangement_of(scenario.view.layout) == Arrangement::region && scenario.document().compares())
    return lay_out_lanes(nodes);
  // Accounts take the innermost frames, where the scenario has no racks for them.
  const std::vector<std::string> accounts = account_labels(world);
  if (std::all_of(nodes.begin(), nodes.end(), [](const LayoutNode& n) { return n.rack.empty(); }))
    for (std::size_t i = 0; i < accounts.size(); ++i) nodes[i].rack = accounts[i];
  const std::span<const Caller> written_callers = scenario.document().callers();
  std::vector<Caller> callers(written_callers.begin(), written_callers.end());
  add_calls_by_name(callers, scenario.spec.roles, nodes);
  find_columns(nodes, callers);
  return lay_out(nodes, arrangement_of(scenario.view.layout), aspect);
}

Frame compose(const StageContext& context, const Layout& layout, const Camera& camera, const UsedLinks& used,
              const LinkLoad& load, Frame last) {
  Frame frame;
  std::swap(frame.ways, last.ways);
  std::swap(frame.links, last.links);
  std::swap(frame.flights, last.flights);
  frame.links.clear();
  frame.flights.clear();
  frame.crowded = layout.seen() > kCrowd;
  place_nodes(frame, layout, camera);
  frame.ways.follow(layout, camera, frame.stations, frame.crowded);
  place_flights(frame, context, layout, camera);
  place_falls(frame, context, layout);
  place_links(frame, context, layout, camera, used, load);
  place_cuts(frame, context.timeline.world());
  break_links(frame);
  return frame;
}

Duration load_window(const Scenario& scenario) {
  const NetworkSpec& network = scenario.spec.network;
  Duration slowest = typical(network.fallback.latency);
  for (const LinkRule& rule : network.rules) slowest = std::max(slowest, typical(rule.profile.latency));
  return load_window(slowest);
}

Duration typical(const Distribution& d) {
  switch (d.kind) {
    case Distribution::Kind::uniform: return (d.a + d.b) / 2;
    case Distribution::Kind::mixture: return d.parts.empty() ? Duration{} : typical(d.parts.front().distribution);
    case Distribution::Kind::table: return d.samples.empty() ? Duration{} : d.samples[d.samples.size() / 2];
    default: return d.a;
  }
}

}  // namespace netsplit

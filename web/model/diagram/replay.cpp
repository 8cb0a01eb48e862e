#include "web/model/diagram/replay.h"

#include <algorithm>
#include <chrono>
#include <tuple>
#include <utility>

#include "core/scenario/scenario.h"
#include "core/sim/observation/for_diagrams.h"
#include "web/model/diagram/crowd.h"

namespace netsplit::diagram {
namespace {

/// A monitor without claims. It tells which roles have run, since not every handling leaves a record.
struct Listener {
  Replay::Heard* heard = nullptr;

  static std::span<const Label* const> claims() { return {}; }
  void observe(NodeId node, const Role& /*role*/, Emitted events, Time /*now*/,
               std::vector<Finding>& /*findings*/) const {
    heard->changed.push_back(node);
    for (const Value& event : events) {
      const auto* wrapped = event.as<ForDiagrams>();
      heard->emitted.push_back({node, wrapped ? wrapped->event : event});
    }
  }
  void hash_into(Hasher& /*hasher*/) const {}
};

WorldSpec with_listener(WorldSpec spec, Replay::Heard& heard) {
  spec.monitors.push_back(Monitor::of(Listener{&heard}));
  return spec;
}

TimelineLimits limits_of_replay(const Scenario& scenario) {
  TimelineLimits limits{scenario.limits(scenario.until)};
  limits.record_bytes = limits.history_bytes = 16U << 20;
  limits.keyframe_bytes = 1U << 20;
  return limits;
}

bool changes_host(RecordKind kind) {
  using enum RecordKind;
  return kind == crashed || kind == restarted || kind == paused || kind == resumed || kind == command ||
         kind == created || kind == removed || kind == synced;
}

std::vector<Packet> packets_since(const World& world, RecordId first) {
  std::vector<Packet> packets;
  world.for_each_packet([&](const Packet& packet) {
    if (packet.id >= first) packets.push_back(packet);
  });
  std::sort(packets.begin(), packets.end(),
            [](const Packet& a, const Packet& b) { return std::pair(a.id, a.arrives) < std::pair(b.id, b.arrives); });
  return packets;
}

}  // namespace

void observe_present(const Scenario& scenario, const Timeline& shown, std::shared_ptr<const LessonPicture> picture,
                     const std::function<void(const Step&)>& observe) {
  std::vector<NodeId> all;
  for (std::size_t i = 0; i < shown.world().nodes(); ++i) all.push_back(node_id(i));
  lesson::PictureReader reader(std::move(picture));
  observe(Step{scenario,
               shown,
               {},
               all,
               is_crowded(shown.world()) ? std::vector<Packet>() : packets_since(shown.world(), 0),
               {},
               reader});
}

lesson::PictureReader& Step::reader() const {
  if (!std::exchange(reader_is_ready, true)) idle_reader.look_at(scenario, timeline);
  return idle_reader;
}

Replay::Replay(const Scenario& scenario, const Timeline& shown, std::shared_ptr<const LessonPicture> picture)
    : heard_(std::make_unique<Heard>()),
      timeline_(with_listener(scenario.spec, *heard_), limits_of_replay(scenario)),
      reader_(std::move(picture)) {
  timeline_.plan(shown.commands());
}

bool Replay::accepts(const Timeline& shown) {
  const std::vector<PlacedCommand>& mine = timeline_.commands();
  const std::vector<PlacedCommand>& wanted = shown.commands();
  if (mine == wanted) return true;
  const World& world = timeline_.world();
  const bool only_adds = mine.size() < wanted.size() && std::equal(mine.begin(), mine.end(), wanted.begin());
  if (!only_adds || wanted[mine.size()].steps < world.steps() || wanted[mine.size()].at < world.now()) return false;
  const RecordId records = world.records();
  timeline_.follow(wanted);
  return timeline_.world().records() >= records;
}

std::uint64_t Replay::lag(const Timeline& shown) const {
  return shown.world().effort() - std::min(shown.world().effort(), timeline_.world().effort());
}

/// Commands get a step of their own, so that what they change has their time.
Time Replay::next_stop(Time until) const {
  const World& world = timeline_.world();
  Time stop = std::min(until, world.next_event());
  for (const PlacedCommand& command : timeline_.commands())
    if (command.at > world.now()) stop = std::min(stop, command.at);
  return std::max(stop, world.now());
}

void Replay::report(const Scenario& scenario, const std::function<void(const Step&)>& observe) {
  const World& world = timeline_.world();
  std::vector<NodeId>& changed = heard_->changed;
  for (std::size_t i = 0; !reported_ && i < world.nodes(); ++i) changed.push_back(node_id(i));
  const RecordId first = reported_.value_or(0);
  reported_ = world.records();
  bool has_sent = false;
  records_.clear();
  timeline_.recorder().for_each(first, world.records(), [&](RecordId id, const Record& record) {
    records_.push_back({id, record});
    has_sent |= record.kind == RecordKind::sent;
    if (changes_host(record.kind) && index_of(record.node) < world.nodes()) changed.push_back(record.node);
    return true;
  });
  if (records_.empty() && changed.empty()) return;
  sent_ = has_sent ? packets_since(world, first) : std::vector<Packet>();
  std::sort(changed.begin(), changed.end());
  changed.erase(std::unique(changed.begin(), changed.end()), changed.end());
  observe(Step{scenario, timeline_, records_, changed, sent_, heard_->emitted, reader_});
  changed.clear();
  heard_->emitted.clear();
}

bool Replay::follow(const Scenario& scenario, const Timeline& shown, double seconds,
                    const std::function<void(const Step&)>& observe) {
  constexpr int kStepsPerLookAtClock = 64;
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::duration<double>(seconds);
  const World& goal = shown.world();
  report(scenario, observe);
  for (int steps = 1;; ++steps) {
    const World& world = timeline_.world();
    if (world.steps() >= goal.steps() && world.records() >= goal.records()) return true;
    const std::tuple before{world.now(), world.steps(), world.records()};
    timeline_.seek(next_stop(goal.now()), 1);
    report(scenario, observe);
    if (before == std::tuple{world.now(), world.steps(), world.records()}) return true;
    if (is_crowded(world)) return false;
    if (steps % kStepsPerLookAtClock == 0 && std::chrono::steady_clock::now() > deadline) return false;
  }
}

}  // namespace netsplit::diagram

#include "web/views/gallery/miniature.h"

#include <algorithm>
#include <utility>

#include "web/views/scene/paint/network_diagram.h"

namespace netsplit {
namespace {

constexpr float kShare = 0.64f;                   ///< of the spacing that names would need
constexpr float kMargin = 12;                     ///< empty border of the box
constexpr float kAspect = 1.7f;                   ///< of every picture
constexpr std::uint64_t kMostEvents = 60'000;     ///< budget for one picture
constexpr Duration kLongestTrafficWait = ms(60);  ///< longest wait for messages in flight
constexpr std::size_t kEnoughInFlight = 2;        ///< messages in flight that make a picture look active

TimelineLimits small_limits(const Scenario& scenario) {
  TimelineLimits limits{scenario.limits(scenario.until)};
  limits.max_steps = std::min(limits.max_steps, kMostEvents);
  limits.record_bytes = 1u << 20;
  limits.history_bytes = 1u << 16;
  limits.keyframe_bytes = 1u << 18;
  return limits;
}

/// True for the faults that a picture shows at a glance.
bool is_visible_fault(const Command& command) {
  return std::holds_alternative<command::Crash>(command) || std::holds_alternative<command::Cut>(command) ||
         std::holds_alternative<command::Kill>(command) || std::holds_alternative<command::CrashLoop>(command);
}

bool is_fault(const Command& command) {
  return is_visible_fault(command) || std::holds_alternative<command::Pause>(command) ||
         std::holds_alternative<command::Slow>(command) || std::holds_alternative<command::StepClock>(command) ||
         std::holds_alternative<command::DriftClock>(command) || std::holds_alternative<command::Degrade>(command) ||
         std::holds_alternative<command::Set>(command) || std::holds_alternative<command::Stop>(command);
}

/// A slowdown is not visible at first, so the picture shows the moment when it ends.
Time seen_at(const std::vector<ScriptedCommand>& script, const ScriptedCommand& fault) {
  const auto* slow = std::get_if<command::Slow>(&fault.command);
  const auto ends = [&](const ScriptedCommand& s) {
    const auto* other = std::get_if<command::Slow>(&s.command);
    return slow && other && s.at > fault.at && other->node == slow->node && other->factor == Ratio::one();
  };
  const auto end = std::find_if(script.begin(), script.end(), ends);
  return end == script.end() ? fault.at : end->at;
}

}  // namespace

std::optional<Time> first_fault(const Scenario& scenario) {
  const auto& script = scenario.spec.script;
  for (const auto wanted : {is_visible_fault, is_fault}) {
    const auto found = std::find_if(script.begin(), script.end(), [&](const auto& s) { return wanted(s.command); });
    if (found != script.end()) return seen_at(script, *found);
  }
  return std::nullopt;
}

Miniature::Miniature(std::shared_ptr<const Scenario> scenario)
    : scenario_(std::move(scenario)),
      timeline_(scenario_->spec, small_limits(*scenario_)),
      network_(std::make_unique<NetworkDiagram>()),
      target_(first_fault(*scenario_)) {
  network_->is_miniature = true;
  lay_out();
  // A little later, so that the picture shows messages in flight being lost.
  if (target_) *target_ += std::clamp(typical(scenario_->spec.network.fallback.latency), us(10), ms(10));
}

Miniature::~Miniature() = default;

void Miniature::gather() {
  network_->used.follow(timeline_.recorder(), timeline_.world().nodes());
  index_.follow(timeline_);
  network_->standings.follow(timeline_);
  lay_out();
}

void Miniature::lay_out() {
  const World& world = timeline_.world();
  std::size_t there = 0;
  for (std::size_t i = 0; i < world.nodes(); ++i) there += world.state(node_id(i)) != HostState::absent;
  if (std::exchange(nodes_, there) == there) return;
  network_->layout = compacted(lay_out_system(world, *scenario_, kAspect), kShare);
}

bool Miniature::is_telling() const {
  if (timeline_.world().packets_in_flight() < kEnoughInFlight) return false;
  if (target_) return true;
  for (std::size_t i = 0; i < timeline_.world().nodes(); ++i)
    if (network_->standings.of(node_id(i)).tone == Tone::good) return true;
  return false;
}

bool Miniature::advance(std::uint64_t events) {
  if (ready_) return true;
  if (target_ && timeline_.world().now() < *target_) {
    const bool arrived = timeline_.seek(*target_, events);
    gather();
    if (!arrived && !timeline_.finished()) return false;
    return ready_ = is_telling() || timeline_.finished();
  }
  for (std::uint64_t i = 0; i < events; ++i) {
    const bool over = !timeline_.step_forward() || (target_ && now() > *target_ + kLongestTrafficWait);
    // Describing every node costs more than an event, so do it only every eighth time.
    if (i % 8 == 0) gather();
    if (!over && !is_telling()) continue;
    // If no message is ever in flight, as when all nodes have crashed, show the fault itself.
    if (over && target_) timeline_.seek(*target_);
    gather();
    return ready_ = true;
  }
  return false;
}

void Miniature::play(double seconds) {
  if (!ready_) return;
  played_ = true;
  const auto passed = static_cast<std::int64_t>(seconds * scenario_->view.speed * 1e9);
  timeline_.seek(now() + Duration(passed), 2'000);
  gather();
}

void Miniature::paint(const Ui& ui, Painter& painter, diagram::Canvas& canvas) {
  const StageContext context{.timeline = timeline_,
                             .scenario = *scenario_,
                             .selection = selection_,
                             .ui = ui,
                             .index = index_,
                             .reduced_motion = !played_};
  const LivePicture none;
  network_->read(context, painter);
  network_->camera.set_pane(canvas.room(), network_->layout.box);
  network_->place(none);
  network_->paint({*scenario_, timeline_, none, now()}, canvas);
}

void paint_miniatures(std::span<PlacedMiniature> placed, const Ui& ui, Painter& painter, ImDrawList& list,
                      FaultGuard& faults) {
  remove_marks(painter);
  for (PlacedMiniature& one : placed) {
    if (!one.fault.empty()) continue;
    diagram::Meaning unused;
    diagram::Canvas canvas(list, ui.theme, one.pane.grown(-kMargin), unused);
    // The painter has the marks of all of them, and a cut's line is unbounded.
    canvas.clip(one.pane);
    one.fault = faults.attempt(one.part, [&] { one.picture->paint(ui, painter, canvas); }).value_or("");
    canvas.unclip();
  }
}

}  // namespace netsplit

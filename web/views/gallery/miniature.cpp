#include "web/views/gallery/miniature.h"

#include <algorithm>
#include <utility>

#include "web/views/scene/paint/annotations.h"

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

/// The parts of a picture, kept together because they refer to one another.
struct MiniatureParts {
  MiniatureParts(const StageContext& c, const Layout& layout, const Standings& standings, const Traffic& traffic,
                 const Pick& hovered, const UsedLinks& used, const Box& pane)
      : context(c),
        camera(fitted(pane, layout)),
        frame(compose(context, layout, camera, used, load)),
        picture{context, layout, camera, frame, standings, traffic, load, follow, hovered, pane, {}} {}
  MiniatureParts(const MiniatureParts&) = delete;
  MiniatureParts& operator=(const MiniatureParts&) = delete;

  static Camera fitted(const Box& pane, const Layout& layout) {
    Camera camera;
    camera.set_pane(pane, layout.box);
    return camera;
  }

  StageContext context;
  Camera camera;
  LinkLoad load;  ///< empty: a miniature shows only moving messages
  Follow follow;
  Frame frame;
  Picture picture;
};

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
      target_(first_fault(*scenario_)) {
  lay_out();
  // A little later, so that the picture shows messages in flight being lost.
  if (target_) *target_ += std::clamp(typical(scenario_->spec.network.fallback.latency), us(10), ms(10));
}

Miniature::~Miniature() = default;

void Miniature::gather() {
  used_.follow(timeline_.recorder(), timeline_.world().nodes());
  index_.follow(timeline_);
  standings_.follow(timeline_);
  lay_out();
}

void Miniature::lay_out() {
  const World& world = timeline_.world();
  std::size_t there = 0;
  for (std::size_t i = 0; i < world.nodes(); ++i) there += world.state(node_id(i)) != HostState::absent;
  if (std::exchange(nodes_, there) == there) return;
  layout_ = compacted(lay_out_system(world, *scenario_, kAspect), kShare);
}

bool Miniature::is_telling() const {
  if (timeline_.world().packets_in_flight() < kEnoughInFlight) return false;
  if (target_) return true;
  for (std::size_t i = 0; i < timeline_.world().nodes(); ++i)
    if (standings_.of(node_id(i)).tone == Tone::good) return true;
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

void paint_miniatures(std::span<PlacedMiniature> placed, const Ui& ui, Painter& painter, ImDrawList& list,
                      FaultGuard& faults) {
  painter.strokes.clear();
  painter.lines.clear();
  painter.packets.clear();
  painter.nodes.clear();
  diagram::Meaning unused;
  diagram::Canvas canvas(list, ui.theme, {}, unused);
  std::vector<std::unique_ptr<MiniatureParts>> drawn(placed.size());
  const auto draw_each = [&](const auto& draw) {
    for (std::size_t i = 0; i < placed.size(); ++i) {
      const int clips = list._ClipRectStack.Size;
      if (placed[i].fault.empty()) placed[i].fault = faults.attempt(placed[i].part, [&] { draw(i); }).value_or("");
      while (list._ClipRectStack.Size > clips) list.PopClipRect();
    }
  };
  draw_each([&](std::size_t i) {
    Miniature& mini = *placed[i].picture;
    mini.traffic_.follow(mini.timeline_);
    const StageContext context{.timeline = mini.timeline_,
                               .scenario = *mini.scenario_,
                               .selection = mini.selection_,
                               .ui = ui,
                               .index = mini.index_,
                               .reduced_motion = !mini.played_,
                               .embed = true,
                               .bare = true};
    drawn[i] = std::make_unique<MiniatureParts>(context, mini.layout_, mini.standings_, mini.traffic_, mini.hovered_,
                                                mini.used_, placed[i].pane.grown(-kMargin));
    paint_areas(drawn[i]->picture, canvas);
    paint_area_names(drawn[i]->picture, canvas);
    add_marks(drawn[i]->picture, painter);
  });
  canvas.marks(painter);
  draw_each([&](std::size_t i) {
    // A cut's line is unbounded, so clip it to the picture.
    canvas.clip(placed[i].pane);
    paint_details(drawn[i]->picture, canvas);
    paint_cuts(drawn[i]->picture, canvas);
  });
}

}  // namespace netsplit

#include "web/model/lesson/first_steps.h"

#include <algorithm>

#include "core/protocols/family.h"
#include "core/timeline/description.h"
#include "web/base/words.h"

namespace netsplit {
namespace {

bool elects_leaders(std::string_view topic) {
  const auto all = families();
  return std::any_of(all.begin(), all.end(), [&](const Family* f) { return f->leader_notes && name_of(*f) == topic; });
}

bool has_leader(const World& world) {
  for (std::size_t i = 0; i < world.nodes(); ++i)
    if (describe_node(world, node_id(i)).standing == "leader") return true;
  return false;
}

}  // namespace

void FirstSteps::follow(const Timeline& timeline, const Scenario& scenario, const Now& now) {
  if (!shown()) return;
  elects_ = elects_leaders(scenario.topic);
  leader_ = elects_ && has_leader(timeline.world());
  const bool acted = !timeline.commands().empty();
  if (!acted && step_ != Step::crash) step_ = Step::crash;  // another scenario was opened
  if (step_ == Step::crash && acted) step_ = Step::watch;
  if (step_ == Step::watch && acted) {
    // The effect counts as seen after a new leader is elected or, without elections, after some time, or when the
    // reader has already rewound.
    const Duration passed = timeline.world().now() - timeline.commands().back().at;
    const bool seen = elects_ ? leader_ && passed > Duration{} : passed > scenario.until / 100;
    if (seen || !timeline.at_live_edge()) step_ = Step::rewind;
  }
  if (step_ == Step::rewind && !timeline.at_live_edge()) step_ = Step::share;
  if (now.sharing) step_ = Step::done;
}

std::string_view FirstSteps::words(const Now& now) const {
  switch (step_) {
    case Step::crash:
      if (now.selected) return now.phone ? tr("Now choose Crash.") : tr("Now press Crash, or C.");
      if (leader_) return now.phone ? tr("Tap the leader, then Crash.") : tr("Click the leader, then Crash.");
      if (elects_ && now.playing) return tr("The nodes are electing a leader.");
      return now.phone ? tr("Tap a node, then Crash.") : tr("Click a node, then Crash. Watch what the others do.");
    case Step::watch:
      if (!now.playing)
        return now.phone ? tr("Press play. What do they do?") : tr("Press play, and watch what the others do.");
      if (elects_)
        return now.phone ? tr("Watch them elect a new leader.")
                         : tr("Watch the others elect a new leader. Press + to go faster.");
      return now.phone ? tr("Watch what they do.") : tr("Watch what the others do. Press + to go faster.");
    case Step::rewind: return now.phone ? tr("Drag the time bar back.") : tr("Drag the time bar back to see it again.");
    case Step::share:
      return now.phone ? tr("Press Share to send this run.")
                       : tr("Press Share, at the top, for a link to exactly this run.");
    case Step::done: break;
  }
  return {};
}

}  // namespace netsplit

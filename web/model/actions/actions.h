#pragma once
#include <array>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "web/base/platform.h"
#include "web/model/futures/futures.h"
#include "web/model/gallery/gallery_index.h"
#include "web/model/panes.h"
#include "web/model/request.h"
#include "web/model/run/playback.h"
#include "web/model/run/previous_run.h"
#include "web/model/run/selection.h"
#include "web/model/view_report.h"

namespace netsplit {

/// A key or key combination, and what it does. The help page, the palette and the text view all take their keys from
/// this list.
struct KeyLine {
  std::string_view action;  ///< the id of the Action that it triggers; empty when it only moves the focus
  std::string_view keys;
  std::string_view what;
};
std::span<const KeyLine> key_lines();
/// The keys of an action; empty when it has none.
std::string_view keys_of(std::string_view action);

/// Something that the reader can ask for in the current state.
struct Action {
  std::string id;     ///< "play", "crash.s1", "view.plots", "open.raft/leader_crash"
  std::string words;  ///< "Play", "Crash s1"
  const char* icon = "";
  Request request;
  std::string_view keys;
};

/// The available text sizes, in percent.
inline constexpr std::array kTextSizes{80, 90, 100, 110, 125, 140, 160};
inline constexpr const char* kTextSizePlace = "text_size";  ///< the key under which the reader's choice is stored
/// The next larger (1) or smaller (-1) size. At either end of the list the size stays.
int next_text_size(int percent, int direction);
/// The size stored at an earlier visit; 100 when there is none, or when it is not an available size.
int kept_text_size(Platform& platform);

/// The state of the app that decides which actions are available.
struct ActionContext {
  const Timeline& timeline;
  const Scenario& scenario;
  const Playback& playback;
  const Selection& selection;
  const PaneChoice& panes;
  std::span<const ViewName> views;
  std::span<const GalleryEntry> scenarios;
  bool dark = true;
  bool phone = false;
  int text_percent = 100;
  bool broken = false;  ///< the run breaks a claim by the moment shown
  const PreviousRun* before = nullptr;
  const ViewReport* view = nullptr;  ///< the selected view; null when the selected tab is no view
  const Futures* futures = nullptr;
  bool wrong = false;                     ///< a claim is broken at the moment shown, or nobody is served
  std::vector<std::string> picture = {};  ///< the lines between parts, while those are shown
  bool can_add_monitoring = false;
  std::span<const PictureName> pictures = {};
  bool hides_cause = false;  ///< An outage is being played, so nothing may name its faults.
  /// What the workbench's tools offer and report. The player has none of them, and only offers to begin.
  struct Tools {
    std::function<std::vector<Action>(const ActionContext&)> drawing_actions;
    std::function<std::vector<Action>()> cure_actions;
    std::function<std::vector<Action>()> sweep_actions;
    std::function<std::vector<std::string>()> sweep_lines;
  } tools = {};
};

/// What the scrubber spans.
Duration shown_span(const Timeline& timeline, const Scenario& scenario);

/// Playing, stepping and seeking.
std::vector<Action> time_actions(const ActionContext& here);
/// What can be done to a node; and to its links.
std::vector<Action> actions_on(const World& world, NodeId id);
std::vector<Action> actions_on_links(const World& world, NodeId id);
/// What can be done to whoever holds a post.
std::vector<Action> actions_on_posts(const World& world);
/// One action to heal each active cut.
std::vector<Action> heal_actions(const World& world);
/// The selected message. Selecting its delivery counts as well.
std::optional<RecordId> selected_message(const Recorder& recorder, const Selection& selection);
Action begin_sweep_action(const SweepChoice& choice);
/// What can be done to the sweep, and the first runs that broke a claim in it.
std::vector<Action> sweep_actions(const ActionContext& here);
/// One step down and one step up for each setting of the selected node, or of the run when nothing is selected.
std::vector<Action> turning_actions(const ActionContext& here);
/// For each future that branches from this run: showing it side by side, and switching to it.
std::vector<Action> future_actions(const ActionContext& here);
/// Searching for cures, and opening the run with each cure that was found.
std::vector<Action> cure_actions(const ActionContext& here);
/// Comparing this run with another, and going to their first difference.
std::vector<Action> comparing_actions(const ActionContext& here);
/// All available actions, the most likely first.
std::vector<Action> all_actions(const ActionContext& here);
/// The request of the action with this id, if that is available. Also accepts "seek.NANOSECONDS".
std::optional<Request> request_for(std::string_view id, const ActionContext& here);

}  // namespace netsplit

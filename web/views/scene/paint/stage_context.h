#pragma once
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "core/contracts/diagram_kind.h"
#include "core/scenario/scenario.h"
#include "core/scenario/teaching/lesson_picture.h"
#include "core/timeline/timeline.h"
#include "web/base/widgets/widgets.h"
#include "web/model/run/run_index.h"
#include "web/model/run/selection.h"

namespace netsplit {

struct ChainMark;

/// What the reader did on a diagram in one frame.
struct DiagramInput {
  NodeId tapped = kNobody;
  std::optional<Time> seek = {};
  std::string query = {};  ///< For the console, about what was tapped within the node.
};

/// What a frame of the stage is drawn from.
struct StageContext {
  const Timeline& timeline;
  const Scenario& scenario;
  Selection& selection;
  Ui ui;
  const RunIndex& index;    ///< numbers the message kinds: their hues
  double real_seconds = 0;  ///< since the program started; only fades and long presses use it
  bool reduced_motion = false;
  bool embed = false;  ///< a small frame in somebody's page: fewer words
  bool bare = false;   ///< nothing lies over the picture
  bool past = false;   ///< the time shown is behind the live edge
  /// What has to be known of the run first, where no bar over the picture says it; may be empty.
  std::string_view badge = {};
  Tone badge_tone = Tone::plain;
  std::string* asked = nullptr;           ///< takes the console's line about what was clicked; may be null
  bool hides_violations = false;          ///< a lesson has still to ask about them
  std::optional<DiagramKind> strip = {};  ///< the diagram that stands under the nodes
  bool paused = false;
  bool in_lesson = false;
  std::shared_ptr<const LessonPicture> picture = {};  ///< of the lesson's step; may be null
  NodeId pointed = kNobody;                           ///< its name in the text is under the pointer
  const ChainMark* chain = nullptr;                   ///< what Why has found; may be null
  bool in_figure = false;                             ///< its card gives way to the nodes
  bool read_only = false;                             ///< the nodes take no input
  Time from{};                  ///< this and the next: the stretch that a diagram's time axis covers
  std::optional<Time> to = {};  ///< the end of the run when left out
  double speed = 1;             ///< virtual seconds in a real one
  bool has_verb_bar = false;    ///< the screen offers the verbs of what is tapped, so a tap only selects

  /// In a figure a tap crashes a node, although there are no menus.
  bool takes_taps() const { return !read_only || in_figure; }
};

}  // namespace netsplit

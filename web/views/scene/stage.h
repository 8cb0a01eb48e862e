#pragma once
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <imgui.h>

#include "web/base/two_fingers.h"
#include "web/views/scene/paint/stage_context.h"

namespace netsplit {

namespace diagram {
struct Meaning;
}

/// The picture of the system: its nodes where they stand, the messages on their way, and the faults. What the user does
/// to it comes out as commands; camera, hover and menus live in here and never reach core.
class Stage {
 public:
  Stage();
  ~Stage();
  Stage(const Stage&) = delete;
  Stage& operator=(const Stage&) = delete;

  /// Draws into the current window between `min` and `max`, and takes the mouse and touches there. Appends to
  /// `commands` what the user asked for.
  void draw(const StageContext& context, ImVec2 min, ImVec2 max, std::vector<Command>& commands);
  /// The picture still changes although virtual time stands still: a fade, a press being held, a camera on its way.
  bool animating() const;
  /// Starts keyboard navigation over the nodes, at the selected one.
  void walk();
  void change_setting(NodeId node);

  /// Follows this selected message, and the messages that it causes, until something else is selected.
  void follow(RecordId message);
  /// The message that is followed now; kNoRecord when none is.
  RecordId followed() const;

  /// Handles a two-finger gesture, which cancels what the first finger had begun.
  void pinch(const TwoFingers::Move& move);

  /// Called when the WebGL context is lost with all its objects, and when it is restored.
  void on_context_lost();
  void on_context_restored();

  /// Camera and switches in a few characters, for links; reading an unknown text changes nothing.
  std::string view() const;
  void set_view(std::string_view view);

  /// What the picture of a lesson showed last, for the text view.
  const std::vector<std::string>& picture_in_words() const;
  /// Whether the last frame showed diagrams in place of the nodes, and what the reader did on them.
  bool shows_diagrams() const;
  /// A diagram still shows an earlier moment than the run, because its replay is behind.
  bool is_replaying() const;
  const DiagramInput& diagram_input() const;
  /// What the hues of those diagrams, or of the one under the nodes, stand for.
  std::span<const NamedHue> hues() const;
  /// Where a node was drawn last, in pixels of the window's coordinates.
  ImVec2 node_position(NodeId node) const;
  /// What the diagrams, or else the network, drew last.
  const diagram::Meaning& meaning() const;
  /// What was drawn last that must not be covered: nodes, their names and the tools.
  std::span<const Box> taken() const;

 private:
  struct Scene;
  std::unique_ptr<Scene> scene_;
};

}  // namespace netsplit

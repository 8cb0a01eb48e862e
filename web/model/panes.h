#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "imgui.h"
#include "web/model/share_choice.h"

namespace netsplit {

struct Rect {
  ImVec2 min{};
  ImVec2 max{};
  float width() const { return max.x - min.x; }
  float height() const { return max.y - min.y; }
  bool empty() const { return width() <= 0 || height() <= 0; }
  bool contains(ImVec2 p) const { return p.x >= min.x && p.x < max.x && p.y >= min.y && p.y < max.y; }
};

/// What the stage shows. `diagram` is that of the system's family, or the picture of the lesson from which the reader came.
enum class StagePicture : std::uint8_t { parts, diagram, timeline, network };
struct PictureName {
  StagePicture picture{};
  std::string_view id;
  std::string_view name;
};

/// Which panes the reader wants, and how tall the lower one is.
struct PaneChoice {
  bool lesson = false;
  bool inspector = false;
  bool lower = false;
  bool large = false;  ///< the chosen view stands in place of the stage; the lower pane is its row of tabs
  float lower_height = 196;
  bool reading = false;     ///< a lesson is under way, and its pane is as large as it needs
  bool drawing = false;     ///< a system is drawn, and the picture gets most of the window
  bool parts = false;       ///< boxes and lines stand in place of the stage
  bool tall_view = false;   ///< on a phone, the tab needs more room than the stage
  std::size_t futures = 0;  ///< lines below the scrubber, one for each future that parts from this run
  bool embed = false;
  EmbedControls controls = EmbedControls::min;  ///< of an embed
  bool embedded_lesson = false;                 ///< an embed shows a lesson's text together with the picture
  bool step_view = false;                       ///< and the view that the lesson's step refers to, where there is room
  bool presenting = false;                      ///< only the stage, the transport and the lesson are shown
  bool figure = false;                          ///< the stage is a figure, with no transport and no views
  bool incident = false;                        ///< an incident's panel stands in place of the lesson's, likewise
  float lesson_height_with_logs = 0;         ///< the height of the whole lesson while the stage also shows logs; else 0
  std::optional<StagePicture> picture = {};  ///< Nothing until the reader chooses. `parts` comes before it.

  /// The reader has the run to themselves: no lesson, drawing, figure or page around it arranges the panes.
  bool is_workbench() const { return !embed && !reading && !drawing && !presenting && !figure && !incident; }
};

/// Where everything goes. An empty rectangle is not drawn.
struct Panes {
  bool phone = false;  ///< one column: stage, transport, and one tab or the lesson
  Rect top;
  Rect headline;  ///< The sentence, and the switch between the pictures.
  Rect lesson;
  Rect stage;
  Rect step_view;  ///< below the stage of an embedded lesson
  Rect inspector;
  Rect transport;
  Rect lower;
  Rect foot;  ///< The buttons that open the other panes.
};

inline constexpr float kTabRow = 42;
/// The height of a future's lane below the scrubber. A phone shows only one lane.
inline constexpr float kFutureLane = 20;
inline constexpr float kFutureLanePhone = 40;
inline constexpr float kPhoneWidth = 760;
/// Below this the lesson makes room for the stage unless asked for.
inline constexpr float kNarrowWidth = 1060;
/// From this width on, an embedded lesson has its text beside the picture at any height.
inline constexpr float kWideEmbed = 600;
/// The greatest height of the picture above an embedded lesson's text, as a share of its width.
inline constexpr float kLessonPictureShape = 0.7f;

/// Whether a figure fits beside the end of its lesson.
bool has_room_for_figure(ImVec2 size);
Panes arrange_panes(ImVec2 size, const PaneChoice& choice);

}  // namespace netsplit

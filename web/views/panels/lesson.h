#pragma once
#include <optional>
#include <string>
#include <utility>

#include "web/views/common/panel.h"

namespace netsplit {

/// Where there is room for only one picture, the lesson has a button that switches to this one.
struct OtherPicture {
  std::string_view id;  ///< empty when there is none
  std::string_view name;
};

/// The lesson of the scenario, step by step. Before and after it, what must hold and the facts of the run. A scenario
/// without a lesson says what it is about and the first thing to try. Draws into the current pane.
class LessonPanel {
 public:
  void draw(const PanelContext& context, const OtherPicture& other);
  /// Of all that there is to be read, when it was drawn last.
  float height() const { return height_; }
  /// The same without what an answer has added since the step was entered.
  float height_before_answer() const { return height_before_answer_; }

  /// What the reader has done in the panel itself.
  struct State {
    float scroll = 0;
    std::string typed;
    bool details = false;
  };
  State state() const { return {scroll_, typed_, details_}; }
  /// For the step that is drawn next.
  void restore(State state) { restored_ = std::move(state); }

 private:
  /// What the step has told the reader so far. A change is brought into sight.
  struct Outcome {
    bool hinted = false;
    bool answered = false;
    bool judged = false;
    bool reached = false;
    bool missed = false;
    bool operator==(const Outcome&) const = default;
  };

  /// Returns the height of the content.
  float draw_page(const PanelContext& context, float room, bool another);
  static void draw_offer(const PanelContext& context);

  std::string scenario_;  ///< with the next, the step that was drawn last: a new one begins at its top
  int shown_ = -2;
  Outcome outcome_;
  bool has_figure_ = false;
  bool details_ = false;  ///< the claims and facts are shown below the verdict
  int frames_to_settle_ = 0;
  int frames_to_scroll_ = 0;  ///< in which the outcome is still brought into sight
  std::string typed_;
  float scroll_ = 0;
  std::optional<State> restored_;  ///< until the text has its height again
  float height_ = 0;
  float height_before_answer_ = 0;
};

/// What must hold in this run and whether it does, and how large the run is. Below a broken claim: the way to the smallest
/// run that breaks it, and that run's story.
void draw_claims(const PanelContext& context);
void draw_shrinking(const PanelContext& context);
void draw_facts(const PanelContext& context);

}  // namespace netsplit

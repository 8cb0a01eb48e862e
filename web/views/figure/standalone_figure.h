#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "web/model/figure/figure_player.h"
#include "web/model/panes.h"
#include "web/views/scene/stage.h"

namespace netsplit {

/// The scenario whose figure opens the home screen.
inline constexpr std::string_view kHomeFigure = "tour/consensus";

/// A built-in figure with a run of its own, so that the open run stays as it is. It moves only in frames that draw it.
class StandaloneFigure {
 public:
  /// REQUIRES: the scenario has a figure, and the program has its text and its families.
  /// `adapt` may change the figure before it begins.
  StandaloneFigure(Platform& platform, std::string_view scenario, bool plays,
                   void (*adapt)(const Scenario&, LiveFigure&) = nullptr);

  /// The picture alone, which takes taps on its nodes.
  void draw(const Ui& ui, Rect rect);
  /// The caption, and what the last frame showed.
  std::string in_words() const;
  /// Only the picture, as it is after this share of the loop.
  void draw_still(const Ui& ui, Rect rect, float share);
  /// The reader's moves, the moment and whether it plays, in one line.
  std::string place() const;
  /// Any other text changes nothing.
  void go_to(std::string_view place);
  bool is_catching_up() const { return stage_.animating(); }
  bool is_moving() const { return player_->wants_frame(kNever) || run_.busy() || stage_.animating(); }
  FigurePlayer& player() { return *player_; }
  void on_context_lost() { stage_.on_context_lost(); }

 private:
  static constexpr double kNever = 1e18;
  std::optional<DiagramInput> draw_stage(const Ui& ui, Rect rect);

  AppOptions options_;
  RedrawSchedule frames_;
  Notifier notifier_;
  OpenRun run_{notifier_, options_};
  std::optional<FigurePlayer> player_;
  Stage stage_;
};

}  // namespace netsplit

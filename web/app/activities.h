#pragma once
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "web/model/figure/figure_player.h"
#include "web/model/incident/incident_game.h"
#include "web/model/lesson/lesson_guide.h"
#include "web/model/request.h"

namespace netsplit {

/// What takes over the open run and the screen: the scenario's figure, or the game of its incident. One at a time.
class Activities {
 public:
  /// `rerun` replaces the open run by one of the same lesson.
  Activities(Platform& platform, Notifier& notifier, OpenRun& run, const AppOptions& options,
             std::function<void(Scenario)> rerun)
      : platform_(platform), notifier_(notifier), run_(run), options_(options), rerun_(std::move(rerun)) {}

  /// Begins what this view names (core/lesson/moves.h). False if it names neither, or the scenario has none.
  /// `promised`: a link with these moves, whose hash the run has to have; may be null.
  bool begin(const Scenario& scenario, std::string_view view, const Link* promised);
  /// Leaves the run as it is.
  void end();
  /// The scenario from which the one under way began; null if none is.
  const Scenario* scenario() const;
  FigurePlayer* figure() const { return figure_.get(); }
  const IncidentGame* incident() const { return incident_.get(); }

  void handle(const request::UseFigure& asked);
  void handle(const request::OnCall& asked);
  /// The TextElements of what is under way, and of the lesson. `picture` is the stage in words.
  std::string elements_json(const LessonGuide& lesson, const std::vector<std::string>& picture) const;
  /// The request for the id of one of them.
  std::optional<Request> request_for(std::string_view action, std::string_view text) const;
  /// True when a move has shown its result.
  bool advance(double now);
  bool wants_frame(double now) const;

 private:
  bool refuse(const std::optional<InputError>& error);
  void keep_result();

  Platform& platform_;
  Notifier& notifier_;
  OpenRun& run_;
  const AppOptions& options_;
  std::function<void(Scenario)> rerun_;
  std::unique_ptr<FigurePlayer> figure_;
  std::unique_ptr<IncidentGame> incident_;
};

}  // namespace netsplit

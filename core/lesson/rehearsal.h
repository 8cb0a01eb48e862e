#pragma once
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/lesson/picture_reader.h"

namespace netsplit::lesson {

/// What the pictures of a lesson have looked for, and what its runs have.
struct Bindings {
  std::map<std::string, std::size_t> wanted;  ///< Each with the first step that wants it.
  std::set<std::string> found;
};

/// Plays one step as the page does, without drawing it.
class Rehearsal {
 public:
  /// Where a step begins. One without a moment continues the run of the step before it.
  struct Start {
    Time at{};
    std::vector<PlacedCommand> commands = {};
    double speed = 1;
  };

  /// The scenario must outlive it.
  Rehearsal(const Scenario& scenario, std::size_t step, const Start& start, Bindings& bindings);

  void play_to(Time end);
  /// Takes these actions of the step's goal, and plays on until that is reached or the run ends.
  bool reaches_goal(const std::vector<GoalAction>& actions);
  Start here() const { return {timeline_.world().now(), timeline_.commands(), speed_}; }
  const Timeline& timeline() const { return timeline_; }
  const ShownPicture& picture() const { return shown_; }

 private:
  bool play(Time end, ConditionWatch* goal);
  void look();

  const Scenario& scenario_;
  std::size_t step_;
  double speed_;
  Bindings& bindings_;
  Timeline timeline_;
  std::optional<PictureReader> reader_;
  ShownPicture shown_;
  RecordId seen_ = 0;
};

}  // namespace netsplit::lesson

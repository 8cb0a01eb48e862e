#pragma once
#include <chrono>
#include <optional>
#include <string>

#include "core/timeline/first_difference.h"
#include "web/model/run/prepared_run.h"

namespace netsplit {

/// Another future, kept at the same time as the run on the screen. Its curves are drawn behind that run's, and it may
/// have a stage of its own.
class ComparedRun {
 public:
  /// `called` is a neighbour's id (neighbours.h). The two labels tell it from the run on the screen: "attempts 4",
  /// "attempts 1".
  ComparedRun(std::string called, std::string said, std::string own_said, PreparedRun made, bool on_stage)
      : id(std::move(called)),
        words(std::move(said)),
        own_words(std::move(own_said)),
        run(std::move(made)),
        staged(on_stage) {}

  std::string id;
  std::string words;
  std::string own_words;
  PreparedRun run;
  bool staged;  ///< it has a stage of its own

  const Timeline& timeline() const { return *run.timeline; }
  const Scenario& scenario() const { return run.of->scenario; }
  /// Catches up with the moment shown and the live edge of the other run, for at most `budget`. True when there is more
  /// to do.
  bool keep_pace(const Timeline& with, const RunIndex& index, std::chrono::microseconds budget);
  /// The time of the first difference; nothing while both runs have the same events.
  std::optional<Time> parted_at() const {
    return difference_ && difference_->found() ? std::optional(difference_->at()) : std::nullopt;
  }

 private:
  std::optional<FirstDifference> difference_;
  RunIndex::Edition compared_;  ///< the edition of the other run that `difference_` refers to
};

}  // namespace netsplit

#pragma once
#include <chrono>
#include <optional>
#include <string>

#include "core/timeline/first_difference.h"
#include "web/model/run/prepared_run.h"

namespace netsplit {

/// Another future, on one clock with the run on the screen: its curves lie behind those of this run, and it may have a stage
/// of its own.
class ComparedRun {
 public:
  /// Called as neighbours.h does. What is said of it and of the run on the screen tells them apart: "attempts 4", "attempts 1".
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
  /// Goes where this run is, for so long at most; and as far as it has gone. True when there is more to do.
  bool keep_pace(const Timeline& with, const RunIndex& index, std::chrono::microseconds budget);
  /// When the two part; nothing as long as they are the same, event by event.
  std::optional<Time> parted_at() const {
    return difference_ && difference_->found() ? std::optional(difference_->at()) : std::nullopt;
  }

 private:
  std::optional<FirstDifference> difference_;
  RunIndex::Edition compared_;  ///< this run then
};

}  // namespace netsplit

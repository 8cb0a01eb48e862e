#pragma once
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "core/link/link.h"
#include "core/search/shrink/shrink.h"
#include "core/search/shrink/story.h"
#include "web/model/run/open_run.h"

namespace netsplit {

/// Searches, a slice in each frame, for the smallest run that breaks the same claim as the open one. While that
/// smallest run is open, it keeps its explanation and the original run.
class Shrinking {
 public:
  explicit Shrinking(OpenRun& run) : run_(run) {}

  /// Starts from the open run up to its live edge, which breaks this claim.
  void begin(std::string_view claim);
  /// Cancels the search. The open run stays.
  void cancel() { search_.reset(); }
  /// Ends the search with the smallest run found so far.
  void enough() { enough_ = true; }
  bool working() const { return search_ != nullptr; }
  /// Does one frame's share. Returns nothing until the search ends; then the smallest run, or why there is none.
  struct Outcome {
    std::optional<search::FailingRun> smallest;
    search::Size before;
    std::string cause;  ///< Whether it has kept the cause of an outage; empty for other claims.
  };
  std::optional<Outcome> go_on();

  /// The search in progress; null until it has played the run once.
  const search::FailingRun* smallest_yet() const { return search_ ? search_->best() : nullptr; }
  /// How much of its budget it has spent, 0 to 1.
  float share() const;

  /// Remembers the original of the open run, and its name. REQUIRES: the outcome has a smallest run.
  void opened(const Outcome& outcome, std::string name, Link made_of);
  /// Another run was opened.
  void forget();
  /// How the open run breaks its claim. Null unless it is the smallest known run and has not been changed since.
  const search::Story* story() const;
  /// Outcome::cause of that run.
  const std::string& cause() const { return cause_; }
  /// The original of the open run; null when the open run is no result of shrinking.
  const Link* made_of() const { return made_of_ ? &*made_of_ : nullptr; }
  const std::string& name() const { return name_; }

 private:
  OpenRun& run_;
  std::unique_ptr<search::Shrinker> search_;
  bool enough_ = false;
  std::optional<search::Story> story_;
  std::string cause_;
  std::optional<Link> made_of_;
  std::string name_;
  std::uint64_t changes_ = 0;  ///< the run's change count when `story_` was made
};

}  // namespace netsplit

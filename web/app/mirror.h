#pragma once
#include <string>
#include <vector>

#include "web/model/actions/actions.h"
#include "web/model/run/story.h"

namespace netsplit {

/// The recent records that the text view lists. They are searched again only when the moment shown changes.
class RecentEvents {
 public:
  static constexpr std::size_t kShown = 30;
  /// `changes` is the run's change count.
  void follow(const Timeline& timeline, std::uint64_t changes);
  /// Both are in order of time. Faults, notes and broken claims are the records that matter.
  const std::vector<RecordId>& that_matter() const { return that_matter_; }
  const std::vector<RecordId>& all() const { return all_; }

 private:
  RecordId at_ = kNoRecord;
  std::uint64_t changes_ = 0;
  std::vector<RecordId> that_matter_;
  std::vector<RecordId> all_;
};

/// The whole scene in words, for screen readers: the scenario, its verdict, the time, the nodes, recent events and the
/// available actions. web/page/mirror.js turns this JSON into elements. App::ask accepts every "id" in it.
std::string mirror_json(const ActionContext& here, const RunVerdict& verdict, const RecentEvents& events,
                        std::string_view notice);

/// What is selected, in one line: said aloud when it changes. Empty when nothing is.
std::string selection_line(const Timeline& timeline, const Selection& selection);

}  // namespace netsplit

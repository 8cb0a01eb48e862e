#pragma once
#include <string>
#include <vector>

#include "core/timeline/timeline.h"
#include "web/model/run/run_index.h"

namespace netsplit {

/// How requests ended at a node in the last second, as its role counts them: at a client those that it made, at a server those
/// that it had.
struct Answers {
  std::int64_t served = 0;
  std::int64_t failed = 0;
  std::int64_t refused = 0;
  std::int64_t all() const { return served + failed + refused; }
  bool operator==(const Answers&) const = default;
};
/// "40 served, 12 failed and 3 refused in the last second"; empty when nothing ended.
std::string answer_words(const Answers& answers);

/// Those of all nodes at the moment shown. They are taken from the samples that the plots are drawn of, so that any moment has
/// them at once; in a run of hours these lie further apart than a second.
class AnswerRings {
 public:
  /// `edition`: of the run, where it may be another one than at the last call.
  void follow(const Timeline& timeline, const RunIndex::Edition& edition = {});
  const Answers& of(NodeId node) const { return answers_[index_of(node)]; }
  void clear() { *this = AnswerRings(); }

 private:
  std::vector<Answers> answers_;
  std::size_t sample_ = 0;
  std::size_t samples_ = 0;
  std::size_t commands_ = 0;
  RunIndex::Edition edition_;
};

}  // namespace netsplit

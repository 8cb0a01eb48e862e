#pragma once
#include <string>
#include <vector>

#include "core/timeline/timeline.h"
#include "web/model/run/run_index.h"

namespace netsplit {

/// How requests ended at a node in the last second, as its role counts them. A client counts those that it sent, a
/// server those that it received.
struct Answers {
  std::int64_t served = 0;
  std::int64_t failed = 0;
  std::int64_t refused = 0;
  std::int64_t all() const { return served + failed + refused; }
  bool operator==(const Answers&) const = default;
};
/// The same between two samples.
Answers answers_between(const FieldHistory& fields, NodeId node, std::size_t from, std::size_t to);
/// "40 served, 12 failed and 3 refused in the last second"; empty when nothing ended.
std::string answer_words(const Answers& answers);

/// The answers of all nodes at the moment shown. They come from the plots' samples, so they are available at once for
/// any moment. In a run of several hours the samples are more than a second apart.
class AnswerRings {
 public:
  /// `edition` identifies the run, for callers whose run may change between calls.
  void follow(const Timeline& timeline, const RunIndex::Edition& edition = {});
  const Answers& of(NodeId node) const { return answers_[index_of(node)]; }
  /// Its latest requests have all failed, and not long ago.
  bool is_failing(NodeId node) const { return index_of(node) < failing_.size() && failing_[index_of(node)]; }

 private:
  std::vector<Answers> answers_;
  std::vector<bool> failing_;
  std::size_t sample_ = 0;
  std::size_t samples_ = 0;
  std::size_t commands_ = 0;
  RunIndex::Edition edition_;
};

}  // namespace netsplit

#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/search/sweep/sweep_lines.h"
#include "web/base/platform.h"

namespace netsplit {

/// The trials of a sweep, done by workers beside the app. Whichever worker is faster: results come in order of trials.
class TrialWorkers {
 public:
  /// Takes a result whose turn it is, with its line.
  using Take = std::function<void(std::string line, search::TrialResult result)>;

  explicit TrialWorkers(Platform& platform) : platform_(platform) {}

  /// Another sweep, from its beginning. REQUIRES: the platform has workers.
  void begin(search::SweepHeader header);
  /// What the workers have not told yet is done again when it goes on.
  void stop();
  /// Where it was stopped. REQUIRES: it has begun.
  void go_on();

  /// Results of a worker, one in each line. What is wrong with them, in a clause; nothing when all is well. Those of a worker that was
  /// ended are not looked at.
  std::optional<std::string> take(unsigned worker, std::string_view lines, const Take& next);

  bool running() const { return running_; }
  std::uint64_t received() const { return received_; }
  bool finished() const { return received_ == header_.plan.trials(); }
  const search::SweepHeader& header() const { return header_; }

 private:
  struct Early {
    std::string line;
    search::TrialResult result;
  };

  Platform& platform_;
  search::SweepHeader header_;
  std::vector<std::uint64_t> done_;       ///< by each worker
  std::map<std::uint64_t, Early> early_;  ///< results that came before one with a lower number
  std::uint64_t next_ = 0;                ///< trial whose turn it is
  std::uint64_t received_ = 0;
  bool running_ = false;
};

}  // namespace netsplit

#pragma once
#include <chrono>
#include <cstdio>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/cli/files.h"
#include "core/cli/input.h"
#include "core/cli/progress.h"
#include "core/search/sweep/sweep_rules.h"
#include "core/search/sweep/sweep_summary.h"

namespace netsplit::cli {

struct SweepRequest {
  InputArguments arguments;
  Input what;  ///< what read_sweep_input has made of them
  std::string seeds;
  std::vector<std::string> vary;
  std::vector<std::string> settings;  ///< PATH=VALUE, for every run
  std::string shard = "1/1";
  std::string out;  ///< the file of results; empty: they are not kept
  unsigned jobs = 0;
  search::Require require = search::Require::claims;
  std::string format = "text";
  std::string recipe;  ///< one of recipes(): how to run it on many machines is printed, and nothing is run
  std::optional<std::uint64_t> shards;  ///< of a recipe; kShards unless said
  static constexpr std::uint64_t kShards = 8;
};

/// Reads the files of the request. Reports bad input, and then returns false.
bool read_sweep_input(SweepRequest& request);

/// The plan that is asked for; checked.
Expected<search::SweepPlan> plan_of(const SweepRequest& request);

/// Other commands take `--seeds 3` for three seeds. So where it means one, this says so on standard error.
void say_if_one_seed(const std::string& seeds);

/// How many threads to use when `jobs` were asked for; 0 asks for one for each core.
unsigned jobs_or_cores(unsigned jobs);

/// StoredResults::replay, with a progress bar.
std::optional<InputError> replay_stored(const search::StoredResults& stored, unsigned jobs);

/// A sweep that is under way: results come in order, are kept in the file at once, and are summed up in the end. A file
/// that is there already is gone on with, if it is of this very sweep or of its first seeds: every line of it is checked,
/// and a last one that was cut off in the middle is done anew. Results of other rules are continued only if today's rules give them, too.
class SweepSession {
 public:
  static Expected<std::unique_ptr<SweepSession>> open(const SweepRequest& request);
  SweepSession(const SweepSession&) = delete;
  SweepSession& operator=(const SweepSession&) = delete;

  const search::SweepHeader& header() const { return header_; }
  std::uint64_t done() const { return summary_->runs(); }
  std::uint64_t all() const { return header_.plan.trials_of(header_.shard); }

  /// The next result, in order of trials. False when it can't be kept: the disk may be full.
  bool take(const search::TrialResult& result);
  /// Says what the sweep came to, and how to go on when it was stopped. `program`: who says so. Returns the exit status.
  int finish(const std::string& program);

 private:
  SweepSession(SweepRequest request, search::SweepHeader header);
  std::optional<InputError> open_file();
  std::optional<InputError> read_file();
  std::optional<InputError> replace_header(std::uint64_t first, std::uint64_t end);
  std::string pace() const;

  SweepRequest request_;
  search::SweepHeader header_;
  std::optional<search::SweepSummary> summary_;
  File file_;
  File replaced_;     ///< The file whose place file_ took. It stays open, so that its lock keeps other sweeps away.
  bool kept_ = true;  ///< all that was to be written was
  std::uint64_t read_ = 0;
  std::chrono::steady_clock::time_point began_ = std::chrono::steady_clock::now();
  Progress progress_;
};

}  // namespace netsplit::cli

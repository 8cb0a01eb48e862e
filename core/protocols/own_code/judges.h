#pragma once
// The claims that are judged once, when the clients have finished.
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/checkers/linearizability/linearizability.h"
#include "core/protocols/own_code/clients.h"

namespace netsplit::own_code {

/// A time during which a node was paused or down.
struct Downtime {
  std::size_t node = 0;
  Time from{};
  Time to = kForever;
  std::vector<std::pair<std::size_t, Time>> late_deliveries =
      {};  ///< Who got one of its earlier messages meanwhile, and when.
};

/// All that the clients saw.
struct Observed {
  const WorkloadConfig& config;
  std::vector<const Call*> calls;  ///< In the order of their ends.
  std::uint64_t messages = 0;
  std::span<const Downtime> downtimes;
  bool has_lost_messages = false;
};

struct Judgement {
  checkers::Answer answer = checkers::Answer::holds;
  std::string why = {};
};

using Judge = Judgement (*)(const Observed&);

/// "n0 did not answer the read sent at 3 s"
std::string failure_words(const Call& call);

Judgement judge_service(const Observed& seen);
Judgement judge_availability(const Observed& seen);
Judgement judge_efficiency(const Observed& seen);
Judgement judge_leader(const Observed& seen);
WorkloadFigures figures_of(const Observed& seen);

// These hand the calls to core/checkers.
Judgement judge_convergence(const Observed& seen);
Judgement judge_early_reads(const Observed& seen);
Judgement judge_log(const Observed& seen);
Judgement judge_log_delivery(const Observed& seen);
Judgement judge_isolation(const Observed& seen);
std::vector<std::string_view> consistency_model_names();

}  // namespace netsplit::own_code

#pragma once
#include <cstdint>
#include <memory>
#include <span>
#include <utility>
#include <vector>

#include "core/base/cow_vector.h"
#include "core/protocols/own_code/judges.h"

namespace netsplit::own_code {

struct FaultCounts {
  std::uint64_t partitions = 0;
  std::uint64_t pauses = 0;
  std::uint64_t restarts = 0;
  std::uint64_t lost_messages = 0;
};

/// Collects the clients' calls, and judges one claim when they have finished. If they have not by the end of the run, it is unknown.
class HistoryMonitor {
 public:
  HistoryMonitor(const Label& claim, Judge checker, std::shared_ptr<const WorkloadConfig> config, Time until)
      : claim_(&claim), judge_(checker), config_(std::move(config)), deadline_(until - Duration{1}) {}

  std::span<const Label* const> claims() const { return {&claim_, 1}; }
  void observe(NodeId, const Role&, Emitted events, Time, std::vector<Finding>& findings);
  bool listens() const { return true; }
  void hear(const Record& record, Outcome);
  Time deadline() const { return deadline_; }
  void judge(const World&, std::vector<Finding>&) {
    if (waits()) deadline_ = kForever;
  }
  bool waits() const { return judgement_.answer == checkers::Answer::unknown; }

  const Judgement& judgement() const { return judgement_; }
  Observed observed() const;
  const FaultCounts& faults() const { return faults_; }

 private:
  const Label* claim_;
  Judge judge_;
  std::shared_ptr<const WorkloadConfig> config_;
  Time deadline_;
  CowVector<Value> calls_;
  std::uint64_t messages_ = 0;
  std::vector<Downtime> downtimes_;
  FaultCounts faults_;
  bool has_finished_ = false;
  Judgement judgement_{checkers::Answer::unknown, "the run ended before the clients had finished"};
};

}  // namespace netsplit::own_code

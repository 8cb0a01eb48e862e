#include "core/timeline/database_tally.h"

#include <algorithm>
#include <cstddef>

#include "core/checkers/transactions/transaction_claims.h"
#include "core/timeline/scoreboard.h"

namespace netsplit {
namespace {

constexpr std::size_t kMostLatenciesKept = 5'000;
constexpr std::uint64_t kStepsForEachWeight = 20;

std::optional<DatabaseScore::Latency> median_latency(std::map<NodeId, std::vector<Duration>> by_client) {
  if (by_client.empty()) return std::nullopt;
  DatabaseScore::Latency range{Duration::max(), {}};
  for (auto& [client, all] : by_client) {
    const auto middle = all.begin() + static_cast<std::ptrdiff_t>(all.size() / 2);
    std::nth_element(all.begin(), middle, all.end());
    range = {std::min(range.nearest, *middle), std::max(range.farthest, *middle)};
  }
  return range;
}

}  // namespace

void DatabaseTally::invoked(OpId op, NodeId client, Time at, const Value& operation) {
  const auto* transaction = operation.as<database::Transaction>();
  if (!transaction) return;
  Time& began = began_[{client, transaction->lane}];
  if (transaction->attempt == 1) began = at;
  open_[op] = {client, began};
}

void DatabaseTally::completed(OpId op, Time at, Outcome outcome, const Value& result, std::optional<Time> fault) {
  const auto attempt = open_.extract(op);
  const auto* trace = result.as<database::Trace>();
  if (!attempt || !trace) return;
  const auto writes = [](const database::Trace::Step& step) { return database::writes(step.statement.verb); };
  const bool wrote = std::any_of(trace->steps.begin(), trace->steps.end(), writes);
  tried_to_write_ = tried_to_write_ || wrote;
  last_end_ = at;
  if (outcome == Outcome::fail) ++score_.aborts;
  if (outcome != Outcome::ok) return;
  ++commits_;
  if (!fault) {
    std::vector<Duration>& latencies = (wrote ? write_latencies_ : read_latencies_)[attempt.mapped().client];
    if (latencies.size() < kMostLatenciesKept) latencies.push_back(at - attempt.mapped().began);
  }
  const auto serve = [&](Service& service) {
    if (fault) service.longest_gap = std::max(service.longest_gap, at - std::max(service.last, *fault));
    service.last = at;
  };
  serve(all_);
  if (wrote) serve(writes_);
}

void DatabaseTally::leaves(NodeId client, Time at) {
  if (std::erase_if(open_, [&](const auto& entry) { return entry.second.client == client; }) > 0) last_end_ = at;
}

bool DatabaseTally::judge(const checkers::TransactionWatch& watch, const std::vector<HostSpec>& hosts,
                          std::uint64_t steps) {
  if (judged_ == watch.ended()) return false;
  steps_saved_ += steps;
  if (steps_saved_ < kStepsForEachWeight * watch.weight()) return true;
  steps_saved_ = 0;
  judged_ = watch.ended();
  for (const checkers::IsolationVerdict& verdict :
       checkers::judge_transactions(watch, std::span<const std::string>(), hosts)) {
    score_.level = verdict.claim;
    score_.level_verdict = verdict.answer;
  }
  return false;
}

void DatabaseTally::fill_in(Score& score, Time now, std::optional<Time> fault) const {
  score.decisions = commits_;
  score.verdict = score_.level_verdict;
  score.database = score_;
  score.database->write_latency = median_latency(write_latencies_);
  score.database->read_latency = median_latency(read_latencies_);
  if (!fault) return;
  const Service& service = tried_to_write_ ? writes_ : all_;
  const Time asked_until = open_.empty() ? last_end_ : now;
  score.without_service = std::max(service.longest_gap, asked_until - std::max(service.last, *fault));
}

}  // namespace netsplit

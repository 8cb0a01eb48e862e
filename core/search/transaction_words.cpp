#include "core/search/transaction_words.h"

#include <algorithm>

#include "core/checkers/transactions/transaction_claims.h"
#include "core/text/plain_text.h"
#include "core/timeline/description.h"

namespace netsplit::search {

std::vector<ToldTransaction> tell_transactions(const Trial& trial, const Recorder& recorder, std::string_view claim) {
  constexpr std::size_t kMostTransactions = 8;
  constexpr std::size_t kLongestSteps = 240;
  const checkers::IsolationClaim* level = checkers::isolation_claimed(claim);
  if (!level) return {};
  const World& world = trial.world();
  const checkers::TransactionWatch& watch = trial.store().transactions();
  std::vector<ToldTransaction> told;
  for (const OpId id : checkers::judge_transactions(watch, *level, world.hosts()).witness) {
    if (id < recorder.first_operation() || told.size() == kMostTransactions) continue;
    const Operation& op = recorder.operations()[id - recorder.first_operation()];
    const std::string name = checkers::name_of_transaction(watch.find(id));
    const std::string& who = world.host(op.client).name;
    if (!op.result.as<database::Trace>()) {
      told.push_back({op.invoked, op.invoked_record, who + " begins " + name + ", and never learns how it ends"});
      continue;
    }
    const char* ends = op.outcome == Outcome::ok     ? " commits "
                       : op.outcome == Outcome::fail ? " has to give up "
                                                     : " loses track of ";
    const Described trace = describe_value(op.result, names_in(world));
    told.push_back({op.completed, op.completed_record,
                    who + ends + name + ": " + one_line(trace.find("steps")->text, kLongestSteps)});
  }
  std::sort(told.begin(), told.end(), [](const auto& a, const auto& b) { return a.record < b.record; });
  return told;
}

}  // namespace netsplit::search

#include "core/checkers/transactions/lost_append.h"

#include <fmt/format.h>

#include <algorithm>

namespace netsplit::checkers {

std::string lost_append(const TransactionHistory& history, const AnomalyFound& found) {
  // One edge says that the append is missing. All others must say that it had been acknowledged by then.
  const auto of_data = [](const Dependency& d) {
    return d.kind != Dependency::Kind::process && d.kind != Dependency::Kind::realtime;
  };
  if (std::count_if(found.cycle.begin(), found.cycle.end(), of_data) != 1) return {};
  const Dependency& missing = *std::find_if(found.cycle.begin(), found.cycle.end(), of_data);
  if (missing.kind == Dependency::Kind::wr || history.transactions[missing.to].end != Transaction::End::committed)
    return {};
  const TransactionStep* longest = nullptr;
  std::uint32_t reader = 0;
  for (std::uint32_t t = 0; t < history.transactions.size(); ++t)
    for (const TransactionStep& step : history.transactions[t].steps) {
      if (step.kind != TransactionStep::Kind::read_list || !step.seen || step.key != missing.key || t == missing.to)
        continue;
      if (std::find(step.list.begin(), step.list.end(), missing.value) != step.list.end()) return {};
      if (longest && step.list.size() < longest->list.size()) continue;
      longest = &step;
      reader = t;
    }
  if (!longest) return {};
  constexpr std::size_t kMostShown = 8;
  const std::size_t size = longest->list.size();
  std::string list = size > kMostShown ? "..." : "";
  for (std::size_t i = size - std::min(size, kMostShown); i < size; ++i)
    list.append(list.empty() ? "" : " ").append(history.atoms.text(longest->list[i]));
  return fmt::format(
      "{}'s append of {} to {} was acknowledged, but is missing from the list: {} (line {}) read [{}], and no other "
      "transaction read it",
      name_of_transaction(missing.to), history.atoms.text(missing.value), history.atoms.text(missing.key),
      name_of_transaction(reader), history.transactions[reader].origin, list);
}

}  // namespace netsplit::checkers

#include "core/checkers/transactions/transaction_order.h"

#include <algorithm>
#include <cstdint>
#include <optional>

namespace netsplit::checkers {

void add_process_order(const TransactionHistory& history, std::vector<Dependency>& dependencies) {
  const auto& all = history.transactions;
  std::vector<std::optional<std::uint32_t>> last_committed(history.processes.size());
  for (std::uint32_t t = 0; t < all.size(); ++t) {
    const std::uint32_t process = all[t].process;
    if (process == Transaction::kNoProcess || all[t].end == Transaction::End::aborted) continue;
    if (last_committed.size() <= process) last_committed.resize(process + 1);
    std::optional<std::uint32_t>& last = last_committed[process];
    if (last) dependencies.push_back({*last, t, Dependency::Kind::process, kNothing, kNothing});
    if (all[t].end == Transaction::End::committed) last = t;
  }
}

void add_realtime_order(const TransactionHistory& history, std::vector<Dependency>& dependencies) {
  const auto& all = history.transactions;
  std::vector<std::uint32_t> answered;
  for (std::uint32_t t = 0; t < all.size(); ++t)
    if (all[t].end == Transaction::End::committed) answered.push_back(t);
  std::sort(answered.begin(), answered.end(), [&](auto a, auto b) { return all[a].answered < all[b].answered; });
  std::vector<std::uint32_t> frontier;  // committed transactions that no other committed one follows yet
  std::size_t next = 0;
  for (std::uint32_t t = 0; t < all.size(); ++t) {
    for (; next < answered.size() && all[answered[next]].answered < all[t].invoked; ++next) {
      const std::uint32_t done = answered[next];
      std::erase_if(frontier, [&](std::uint32_t f) { return all[f].answered < all[done].invoked; });
      frontier.push_back(done);
    }
    if (all[t].end == Transaction::End::aborted) continue;
    for (const std::uint32_t f : frontier)
      if (f != t) dependencies.push_back({f, t, Dependency::Kind::realtime, kNothing, kNothing});
  }
}

}  // namespace netsplit::checkers

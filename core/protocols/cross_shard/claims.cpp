#include "core/protocols/cross_shard/claims.h"

#include <array>

#include "core/protocols/cross_shard/gateway.h"

namespace netsplit::cross_shard {
namespace {

constexpr std::size_t kTransactionsRemembered = 10'000;

constexpr unsigned bit_of(Fact::Kind kind) { return 1u << static_cast<unsigned>(kind); }

bool has_both_decisions(unsigned bits) {
  return (bits & bit_of(Fact::Kind::committed)) != 0 && (bits & bit_of(Fact::Kind::aborted)) != 0;
}

bool is_torn(unsigned bits) {
  const bool kept = (bits & bit_of(Fact::Kind::row_kept)) != 0;
  const bool dropped = (bits & bit_of(Fact::Kind::row_dropped)) != 0;
  return (dropped && (kept || (bits & bit_of(Fact::Kind::committed)) != 0)) ||
         (kept && (bits & bit_of(Fact::Kind::aborted)) != 0);
}

std::string told(NodeId gateway, const Fact& fact) {
  const std::string txn = "transaction " + std::to_string(fact.txn);
  if (fact.kind == Fact::Kind::committed) return called(gateway) + " learns that " + txn + " has committed";
  if (fact.kind == Fact::Kind::aborted) return called(gateway) + " learns that " + txn + " has aborted";
  return called(gateway) + " sees " + fact.key + (fact.kind == Fact::Kind::row_kept ? " take" : " lose") +
         " the write of " + txn;
}

}  // namespace

std::vector<Monitor> CommitMonitor::monitors(std::span<const NodeId>) { return {Monitor::of(CommitMonitor{})}; }

std::span<const Label* const> CommitMonitor::claims() {
  static constexpr std::array<const Label*, 3> kClaims{&kOneRecordedDecision, &kAllOrNone, &kOneSuccessor};
  return kClaims;
}

void CommitMonitor::observe(NodeId changed, const Role& role, Time, std::vector<Finding>& findings) {
  const auto* gateway = role.as<Gateway>();
  if (!gateway) return;
  for (const Fact& fact : gateway->facts) {
    if (fact.kind == Fact::Kind::row_replaced) {
      const std::uint64_t row = hash_of(std::pair(gateway->config.servers_of(0).front(), fact.key));
      auto& [version, txn] = replaced.try_emplace(row, fact.version, fact.txn).first->second;
      if (version == fact.version && txn != fact.txn)
        findings.push_back({&kOneSuccessor, "transactions " + std::to_string(txn) + " and " + std::to_string(fact.txn) +
                                                " both replace version " + std::to_string(version) + " of " +
                                                fact.key});
      if (fact.version < version) continue;
      version = fact.version;
      txn = fact.txn;
      continue;
    }
    const unsigned before = seen[fact.txn];
    const unsigned after = before | bit_of(fact.kind);
    seen[fact.txn] = static_cast<std::uint8_t>(after);
    if (has_both_decisions(after) && !has_both_decisions(before))
      findings.push_back({&kOneRecordedDecision, told(changed, fact) + ", but the opposite was learned before"});
    if (is_torn(after) && !is_torn(before))
      findings.push_back(
          {&kAllOrNone, told(changed, fact) + ", but its decision or one of its rows went the other way"});
    if (seen.size() > kTransactionsRemembered) seen.erase(seen.begin());
  }
}

}  // namespace netsplit::cross_shard

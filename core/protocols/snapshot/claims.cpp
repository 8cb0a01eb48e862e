#include "core/protocols/snapshot/claims.h"
#include "core/protocols/parts/find_by_id.h"

#include <algorithm>
#include <array>
#include <string>

namespace netsplit::snapshot {
namespace {

std::string name(NodeId id) { return "#" + std::to_string(index_of(id)); }

/// Transfers that an account had sent to another one when it recorded its state.
std::uint32_t sent_in(const std::vector<Piece>& pieces, NodeId from, NodeId to) {
  for (const Piece& piece : pieces) {
    if (piece.account != from) continue;
    for (const Channel& c : piece.channels)
      if (c.peer == to) return c.sent;
  }
  return 0;
}

void judge_cut(const std::vector<Piece>& pieces, std::vector<Finding>& findings) {
  for (const Piece& piece : pieces)
    for (const Channel& c : piece.channels) {
      const std::uint32_t sent = sent_in(pieces, c.peer, piece.account);
      if (c.received <= sent) continue;
      findings.push_back({&kConsistentCut, name(piece.account) + " has received " + std::to_string(c.received) +
                                               " transfers from " + name(c.peer) + ", which had sent only " +
                                               std::to_string(sent)});
      return;
    }
}

}  // namespace

std::vector<Monitor> CutMonitor::monitors(std::span<const NodeId> group) {
  CutMonitor cuts;
  for (const NodeId id : group) cuts.accounts.push_back({.id = id, .is_judged = true});
  return {Monitor::of(std::move(cuts))};
}

std::span<const Label* const> CutMonitor::claims() {
  static constexpr std::array<const Label*, 2> kClaims{&kConsistentCut, &kAllMoneyFound};
  return kClaims;
}

void CutMonitor::observe(NodeId changed, const Role& role, Time, std::vector<Finding>& findings) {
  const auto* account = role.as<Account>();
  if (!account) return;
  auto seen = find_in_group(accounts, changed, &Seen::id);
  if (seen == accounts.end()) seen = accounts.insert(seen, {.id = changed});
  seen->paid_in = account->config.money;
  if (!seen->is_judged || account->finished == seen->judged) return;
  seen->judged = account->finished;
  if (account->result.empty()) return;  // it has crashed
  judge_cut(account->result, findings);
  std::int64_t there = 0;
  for (const Seen& s : accounts)
    if (s.id == changed || is_among(account->config.others, s.id)) there += s.paid_in;
  if (const std::int64_t found = money_in(account->result); found != there)
    findings.push_back({&kAllMoneyFound, "snapshot " + std::to_string(account->finished) + " of " + name(changed) +
                                             " finds " + std::to_string(found) + ", but there are " +
                                             std::to_string(there) + " in all"});
}

}  // namespace netsplit::snapshot

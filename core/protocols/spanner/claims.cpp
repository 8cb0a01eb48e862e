#include "core/protocols/spanner/claims.h"

#include <algorithm>
#include <array>

#include "core/protocols/spanner/server.h"

namespace netsplit::spanner {
namespace {

constexpr std::size_t kRemembered = 4096;

std::string stamp_text(Time t) {
  const std::int64_t micros = std::chrono::abs(t) / us(1);
  return (t < Time{} ? "-" : "") + std::to_string(micros / 1000) + "." +
         std::to_string(1000 + micros % 1000).substr(1) + " ms";
}

std::string outcome_text(Time at) { return at == Time{} ? "aborted" : "committed at " + stamp_text(at); }

}  // namespace

std::vector<Monitor> TimestampMonitor::monitors(std::span<const NodeId> group) {
  TimestampMonitor monitor{{group.begin(), group.end()}};
  std::sort(monitor.members.begin(), monitor.members.end());
  return {Monitor::of(std::move(monitor))};
}

std::span<const Label* const> TimestampMonitor::claims() {
  static constexpr std::array<const Label*, 4> kClaims{&kDisjointLeases, &kExternalConsistency, &kOneOutcome,
                                                       &kSafeTime};
  return kClaims;
}

void TimestampMonitor::observe(NodeId changed, const Role& role, Time, std::vector<Finding>& findings) {
  const auto* server = role.as<Server>();
  if (!server || server->known.facts.empty() || !std::binary_search(members.begin(), members.end(), changed)) return;
  bool news = false;  // of a record: no replica has applied it before
  for (const Fact& fact : server->known.facts) {
    switch (fact.kind) {
      case Fact::Kind::used_lease:
      case Fact::Kind::assigned: check_lease(changed, fact, findings); break;
      case Fact::Kind::told: check_outcome(changed, fact, findings); [[fallthrough]];
      case Fact::Kind::began:
      case Fact::Kind::began_to_read: check_order(fact, findings); break;
      case Fact::Kind::ended:
        news = fact.number > groups[fact.group].applied;
        if (!news) break;
        groups[fact.group].applied = fact.number;
        check_outcome(changed, fact, findings);
        break;
      case Fact::Kind::wrote:
      case Fact::Kind::read_at:
        if (news || fact.kind == Fact::Kind::read_at) check_key(fact, findings);
        break;
    }
  }
}

void TimestampMonitor::check_lease(NodeId node, const Fact& fact, std::vector<Finding>& findings) {
  Group& group = groups[fact.group];
  if (fact.number > group.lease) {
    group.lease = fact.number;
    group.s_max_before = group.s_max;
  }
  if (fact.number < group.lease)
    findings.push_back({&kDisjointLeases, called(node) + " acts as the leader of group " + std::to_string(fact.group) +
                                              " after its successor has begun"});
  else if (fact.kind == Fact::Kind::assigned && fact.at <= group.s_max_before)
    findings.push_back({&kDisjointLeases, called(node) + " assigns " + stamp_text(fact.at) + " in group " +
                                              std::to_string(fact.group) + ", where an earlier leader has used " +
                                              stamp_text(group.s_max_before)});
  group.s_max = std::max(group.s_max, fact.at);
}

void TimestampMonitor::check_order(const Fact& fact, std::vector<Finding>& findings) {
  if (fact.kind == Fact::Kind::began) {
    floors[fact.txn] = committed;
    if (floors.size() > kRemembered) floors.erase(floors.begin());
    return;
  }
  Time floor = committed;
  if (fact.kind == Fact::Kind::told) {
    committed = std::max(committed, fact.at);
    const auto began = floors.extract(fact.txn);
    if (began.empty() || fact.at == Time{}) return;
    floor = began.mapped();
  }
  if (floor != Time{} && fact.at < floor)
    findings.push_back({&kExternalConsistency, "transaction " + std::to_string(fact.txn) + " has the timestamp " +
                                                   stamp_text(fact.at) + ", but began after one had committed at " +
                                                   stamp_text(floor)});
}

void TimestampMonitor::check_outcome(NodeId node, const Fact& fact, std::vector<Finding>& findings) {
  const Time first = outcomes.try_emplace(fact.txn, fact.at).first->second;
  if (first != fact.at)
    findings.push_back({&kOneOutcome, "transaction " + std::to_string(fact.txn) + " has " + outcome_text(fact.at) +
                                          " for " + called(node) + ", and has " + outcome_text(first) + " elsewhere"});
  if (outcomes.size() > kRemembered) outcomes.erase(outcomes.begin());
}

void TimestampMonitor::check_key(const Fact& fact, std::vector<Finding>& findings) {
  Key& key = keys[fact.key];
  const bool writes = fact.kind == Fact::Kind::wrote;
  const Time written = writes ? fact.at : key.written;
  const Time read = writes ? key.read : fact.at;
  if (written <= read && written > fact.seen)
    findings.push_back({&kSafeTime, "a read of " + fact.key + " at " + stamp_text(read) +
                                        " was answered without the write at " + stamp_text(written)});
  key = {std::max(key.written, written), std::max(key.read, read)};
}

}  // namespace netsplit::spanner

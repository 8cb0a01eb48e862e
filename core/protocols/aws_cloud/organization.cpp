#include "core/protocols/aws_cloud/organization.h"

#include <algorithm>
#include <set>

#include "core/protocols/aws_cloud/agent.h"
#include "core/text/plain_text.h"

namespace netsplit::aws_cloud {
namespace {

constexpr Label kPoliciesStored{"policies stored"};
constexpr Label kPropagated{"propagation"};
constexpr Label kPolicyChanged{"changed a policy"};
constexpr Label kNoSuchStatement{"found no such statement"};
constexpr Duration kResendAfter = 5s;

std::uint32_t timer_key(NodeId node) { return static_cast<std::uint32_t>(index_of(node)); }

}  // namespace

PolicyState first_policies(const Setup& setup) {
  return {0, {setup.cloud->switched_off.begin(), setup.cloud->switched_off.end()}};
}

void Organization::install(Installer& installer) const {
  if (!config.setup) return;  // Only a role that a scenario has loaded has one.
  for (std::size_t i = 0; i < installer.hosts.size(); ++i)
    installer.installed.emplace_back(node_id(i), Instrument::of(Agent(config.setup, node_id(i))));
}

PolicyState Organization::policies() const {
  return disk.policies.version == 0 && config.setup ? first_policies(*config.setup) : disk.policies;
}

void Organization::start(Outbox& out) {
  if (disk.policies.version > 0 && being_stored == 0) publish(out);
}

bool Organization::receive(NodeId from, const Value& message, Outbox& out) {
  return match(
      message, [&](const AddStatement& request) { change(request.statement, true, out); },
      [&](const RemoveStatement& request) { change(request.statement, false, out); },
      [&](const PolicyApplied& ack) { applied[from] = std::max(applied[from], ack.version); });
}

void Organization::change(const std::string& name, bool adds, Outbox& out) {
  const auto ids = config.setup ? statements_called(*config.setup->cloud, name) : std::vector<std::uint32_t>();
  if (ids.empty()) {
    unknown_statement = in_quotes(name);
    if (config.setup) unknown_statement += did_you_mean(name, statement_names(*config.setup->cloud));
    return out.note(kNoSuchStatement);
  }
  const PolicyState before = policies();
  std::set<std::uint32_t> off(before.switched_off.begin(), before.switched_off.end());
  for (const std::uint32_t id : ids) {
    if (adds)
      off.erase(id);
    else
      off.insert(id);
  }
  disk.policies = {before.version + 1, {off.begin(), off.end()}};
  out.sync(disk, {kPoliciesStored, ++being_stored});
  out.note(kPolicyChanged, disk.policies.version);
}

void Organization::publish(Outbox& out) {
  const PolicyState before = std::exchange(published, disk.policies);
  // A resource that still waits for an earlier change gets both at that time, so that many changes cannot starve it.
  for (const NodeId node : config.setup->data_planes)
    if (applied[node] >= before.version) out.arm({kPropagated, timer_key(node)}, out.draw(config.propagation));
}

void Organization::timeout(Timer timer, Outbox& out) {
  if (timer.is(kPoliciesStored)) {
    if (--being_stored == 0) publish(out);
  } else if (applied[node_id(timer.key)] < published.version) {
    out.send(node_id(timer.key), published);
    out.arm(timer, kResendAfter);
  }
}

void Organization::describe(Describer& d) const {
  std::int64_t behind = 0;
  std::int64_t not_created = 0;
  for (const auto& [node, version] : applied)
    if (version < published.version)
      ++(version == 0 && config.setup->machines[index_of(node)].starts_absent ? not_created : behind);
  d.standing(behind > 0 ? "propagating" : "in sync", behind > 0 ? Tone::waiting : Tone::good);
  d.number("policy changes", disk.policies.version);
  d.number("resources with old policies", behind, {}, behind > 0 ? Tone::waiting : Tone::plain);
  if (not_created > 0) d.number("new resources that have not answered yet", not_created);
}

}  // namespace netsplit::aws_cloud

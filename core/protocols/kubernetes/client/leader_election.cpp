#include "core/protocols/kubernetes/client/leader_election.h"

#include "core/protocols/kubernetes/client/incarnation.h"

namespace netsplit::kubernetes {
namespace {

constexpr Label kLeaseRetry{"try the lease"};
constexpr Label kRenewDeadline{"renew deadline"};
constexpr Label kAcquiredLease{"acquired the lease"};
constexpr Label kLostLease{"lost the lease"};

}  // namespace

void ElectionConfig::options(Options& o) {
  o.duration("leader-elect-lease-duration", lease_duration, 1s, 1h,
             "How long the lease has to stay unchanged before another copy takes it.");
  o.duration("leader-elect-renew-deadline", renew_deadline, 500ms, 1h,
             "How long the leader tries to renew the lease before it ends its process.");
  o.duration("leader-elect-retry-period", retry_period, 100ms, 1h, "The time between attempts.");
}

std::optional<ConfigProblem> ElectionConfig::problem() const {
  if (lease_duration <= renew_deadline)
    return ConfigProblem{
        "leader-elect-renew-deadline",
        "found a deadline that the lease doesn't outlast, expected less than leader-elect-lease-duration"};
  if (renew_deadline * 10 <= retry_period * 12)
    return ConfigProblem{
        "leader-elect-retry-period",
        "found a period that leaves no time to renew, expected less than leader-elect-renew-deadline divided by 1.2"};
  return std::nullopt;
}

void LeaderElection::start(const ElectionConfig& c, std::string lease, Client& client, Outbox& out) {
  *this = {.config = c, .name = std::move(lease), .incarnation = new_incarnation_id(out)};
  ask(Verb::get, client, out);
}

void LeaderElection::ask(Verb verb, Client& client, Outbox& out) {
  Object lease = verb == Verb::update ? *observed : Object{.key = {Kind::lease, std::string(kSystemSpace), name}};
  const LeaseSpec& last = observed->spec.as<LeaseSpec>();
  const std::int64_t transitions = last.transitions + (observed && last.incarnation != incarnation ? 1 : 0);
  lease.spec = Stanza::of(LeaseSpec{out.self(), incarnation, config.lease_duration, out.now(), transitions});
  asking = client.send({.verb = verb, .object = Ref(std::move(lease)), .user = User::leader_election}, out);
}

bool LeaderElection::on_answer(const Client::Answer& answer, Client& client, Outbox& out) {
  if (answer.request.id != asking || standing == Standing::lost) return answer.request.user == User::leader_election;
  asking = 0;
  if (answer.ok() && answer.response.object->spec != observed->spec) observed_at = out.elapsed();
  if (answer.ok()) observed = answer.response.object;
  const LeaseSpec& lease = observed->spec.as<LeaseSpec>();
  if (answer.request.verb == Verb::get) {
    if (answer.response.status == Status::not_found) ask(Verb::create, client, out);
    if (answer.ok() && (lease.incarnation == incarnation || out.elapsed() >= observed_at + lease.duration))
      ask(Verb::update, client, out);
  } else if (answer.ok()) {
    if (std::exchange(standing, Standing::leader) != Standing::leader) out.note(kAcquiredLease);
    renew_by = out.elapsed() + config.retry_period + config.renew_deadline;
    out.arm({kRenewDeadline}, renew_by - out.elapsed());
  } else if (leads() && (answer.response.status == Status::conflict || answer.response.status == Status::not_found)) {
    ask(Verb::get, client, out);
  }
  if (asking == 0) out.arm({kLeaseRetry}, config.retry_period, config.retry_period * (leads() ? 10 : 22) / 10);
  return true;
}

bool LeaderElection::timeout(Timer timer, Client& client, Outbox& out) {
  if (!timer.is(kLeaseRetry) && !timer.is(kRenewDeadline)) return false;
  if (leads() && out.elapsed() >= renew_by) {
    standing = Standing::lost;
    out.note(kLostLease);
  } else if (timer.is(kLeaseRetry) && asking == 0 && standing != Standing::lost) {
    ask(leads() && observed->spec.as<LeaseSpec>().incarnation == incarnation ? Verb::update : Verb::get, client, out);
  }
  return true;
}

void LeaderElection::describe(Describer& d) const {
  d.standing(leads() ? "leader" : "standby", leads() ? Tone::good : Tone::plain);
  d.post("leader", leads(), static_cast<std::uint64_t>(observed->spec.as<LeaseSpec>().transitions));
}

}  // namespace netsplit::kubernetes

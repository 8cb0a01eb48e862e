#include "core/protocols/kafka/clients/handler.h"

#include <array>

#include "core/protocols/kafka/record_subject.h"
#include "core/protocols/parts/calls/caller_options.h"

namespace netsplit::kafka {
namespace {

using payment::OperationKind;
constexpr Label kRecordRemembered{"record remembered"};
constexpr Label kKnewRecord{"knew the record"};

}  // namespace

Records event_of(payment::OrderId order, std::int64_t cents, std::uint8_t format) {
  const auto number = static_cast<std::uint32_t>(order);
  return {.number = number,
          .key = number,
          .life = static_cast<std::uint32_t>(queue::number_of(order) >> 32),
          .origin = queue::producer_of(order),
          .format = format,
          .cents = static_cast<std::uint32_t>(cents)};
}

void HandlerConfig::options(Options& o) {
  static constexpr std::array<std::string_view, 2> kMemories{"nothing", "disk"};
  o.list("steps", steps, 20,
         "What it does for a record, as a service does for a request. If a step fails, so has the attempt.");
  o.node("provider", provider, "The payment.provider that charges a card for each record, after the steps.");
  o.node(
      "mailer", mailer,
      "The payment.provider that sends an e-mail for each record, after the charge; an apology if that is declined.");
  o.flag("idempotency_keys", idempotency_keys, "Whether both get an idempotency key, the same for each attempt.");
  parts::timeout_option(o, "patience", patience, ms(1), kLongest, "How long it waits for either before it asks again.");
  o.one_of("remembers", remembers, kMemories, "Where it notes which records it has done, so as not to do them again.");
}

service::Workflow::Owner Handler::of_steps(const Owner& owner) {
  return {owner.config.steps, last_message, [this, &owner](std::uint32_t job, service::Workflow::End end) {
            flow.jobs[job] = {};
            if (end == service::Workflow::End::done) return go_on(owner);
            phase = Phase::failed;
          }};
}

void Handler::start(const Owner& owner) {
  if (owner.config.steps.empty() || !flow.jobs.empty()) return;
  last_message = static_cast<std::uint64_t>(owner.turn.now / 1us);  // numbers of an earlier life must not come again
  jobs = static_cast<std::uint32_t>(last_message);
  flow.jobs.resize(1);
  flow.start(of_steps(owner), owner.turn.out);
}

void Handler::stop(const Owner& owner) {
  if (flow.drivers.empty()) return;
  flow.close(of_steps(owner), owner.turn.out);
  flow.die();
}

void Handler::begin(const Records& one, std::uint32_t topic, const Owner& owner) {
  Hasher name;
  name.add(one.source());
  name.add(std::uint64_t{topic} << 32 | one.number);
  record = one;
  remembered_as = name.value();
  known = owner.disk.done.contains(remembered_as);
  declined = known && owner.disk.declined.contains(remembered_as);
  phase = known ? Phase::done : Phase::steps;
  if (known) return owner.turn.out.note(kKnewRecord, one.number);
  if (owner.config.steps.empty()) return go_on(owner);
  flow.jobs[0] = {.state = service::Workflow::Job::State::in_work,
                  .writes = true,
                  .serial = ++jobs,
                  .key = one.key == kNoKey ? one.number : one.key,
                  .operation = subject_of(one),
                  .step_seed = service::seed_of_part(subject_of(one), 0),
                  .came = owner.turn.now};
  flow.begin(of_steps(owner), 0, false, owner.turn.out);
}

/// To the next phase in which there is something to do.
void Handler::go_on(const Owner& owner) {
  const HandlerConfig& c = owner.config;
  if (phase < Phase::charging && c.provider != kNobody) {
    phase = Phase::charging;
    ask(owner);
  } else if (phase < Phase::mailing && c.mailer != kNobody) {
    phase = Phase::mailing;
    ask(owner);
  } else if (phase < Phase::remembering && c.remembers == HandlerConfig::Memory::disk) {
    phase = Phase::remembering;
    owner.disk.done.add(remembered_as, owner.turn.now);
    if (declined) owner.disk.declined.add(remembered_as, owner.turn.now);
    owner.turn.out.sync(owner.disk, {kRecordRemembered});
  } else {
    phase = Phase::done;
  }
}

payment::Operation Handler::operation() const {
  const OperationKind kind = phase == Phase::charging ? OperationKind::charge
                             : declined               ? OperationKind::apology
                                                      : OperationKind::mail;
  return {kind, subject_of(record), record.cents > 0 ? record.origin : kNobody, record.cents};
}

void Handler::ask(const Owner& owner) {
  const payment::Operation what = operation();
  const std::uint64_t key = owner.config.idempotency_keys ? payment::key_of(what) : 0;
  Outbox& out = owner.turn.out;
  if (what.kind == OperationKind::charge) out.send(owner.config.provider, payment::Charge{what, key});
  if (what.kind == OperationKind::mail) out.send(owner.config.mailer, payment::SendMail{what, key});
  if (what.kind == OperationKind::apology) out.send(owner.config.mailer, payment::SendApology{what, key});
  ask_again = owner.turn.after(owner.config.patience);
}

void Handler::on_done(const payment::Operation& what, bool ok, const Owner& owner) {
  if ((phase != Phase::charging && phase != Phase::mailing) || what.kind != operation().kind ||
      what.subject != operation().subject)
    return;
  declined = declined || !ok;
  go_on(owner);
}

bool Handler::receive(NodeId from, const Value& message, const Owner& owner) {
  if (!owner.config.does_anything()) return false;
  return match(
             message,
             [&](const payment::Done<OperationKind::charge>& done) { on_done(done.operation, done.ok, owner); },
             [&](const payment::Done<OperationKind::mail>& done) { on_done(done.operation, done.ok, owner); },
             [&](const payment::Done<OperationKind::apology>& done) { on_done(done.operation, done.ok, owner); }) ||
         (!flow.jobs.empty() && flow.receive(of_steps(owner), from, message, owner.turn.out));
}

bool Handler::timeout(Timer timer, const Owner& owner) {
  if (timer.is(kRecordRemembered)) {
    if (phase == Phase::remembering) go_on(owner);
    return true;
  }
  return !flow.jobs.empty() && flow.timeout(of_steps(owner), timer, owner.turn.out);
}

void Handler::advance(const Owner& owner) {
  if ((phase == Phase::charging || phase == Phase::mailing) && owner.turn.passed(ask_again)) ask(owner);
  if (!flow.jobs.empty()) flow.settle(owner.turn.out);
}

}  // namespace netsplit::kafka

#include "core/protocols/queue/consumer.h"

#include <algorithm>
#include <array>
#include <string>

#include "core/contracts/service.h"
#include "core/contracts/standard_names.h"
#include "core/protocols/parts/calls/caller_options.h"
#include "core/protocols/parts/service/binding.h"

namespace netsplit::queue {
namespace {

constexpr Label kBegin{"begin"};
constexpr Label kNoAnswer{"no answer"};
constexpr Label kWork{"work"};
constexpr Label kPatience{"patience"};
constexpr Label kExtend{"extend"};
constexpr Label kConsumerWritten{"written"};
constexpr Label kRepaired{"repaired"};
constexpr Label kRecovered{"recovered"};
constexpr Label kDid{"did the work"};
constexpr Label kKnew{"had done it before"};
constexpr Label kFailed{standard::kHandlingFailed};
constexpr Label kDied{"died of it"};
constexpr std::array<std::string_view, 2> kAcknowledge{"before", "after"};
constexpr std::array<std::string_view, 3> kMemories{"nothing", "memory", "disk"};
constexpr std::array<std::string_view, 3> kFailures{"give_back", "say_nothing", "die"};
constexpr Duration kGrace = 1s;  ///< beyond the wait that the queue was allowed, for the way there and back

void emit_about(const Message& message, MessageEvent::Kind kind, Outbox& out) {
  out.emit(MessageEvent{kind, message.id, message.group});
}

}  // namespace

void ConsumerConfig::options(Options& o) {
  constexpr Duration kDay = std::chrono::hours(24);
  o.nodes("servers", servers, "The queues that it asks for messages, in turn.");
  o.node("mailer", mailer,
         "The payment.provider that sends the e-mail a message asks for. Without one, a message changes the consumer's "
         "own data.");
  o.flag("keys", keys, "Whether the mailer gets an idempotency key, the same for each attempt at a message.");
  o.integer("workers", workers, 1, 1000, "How many messages it works on at the same time.");
  o.integer("batch", batch, 1, 10, "How many messages a worker takes at once, to work on one after the other.");
  o.duration("wait", wait, {}, kDay, "How long the queue may wait for a message before it says that there is none.");
  o.one_of("acknowledge", acknowledge, kAcknowledge, "Whether a message is acknowledged before or after the work.");
  o.one_of("remembers", remembers, kMemories, "Where it remembers which messages it has done.");
  o.distribution("processing", processing, "How long the work on a message takes.");
  parts::timeout_option(o, "patience", patience, ms(1), kDay,
                        "How long it waits for the mailer before it gives a message up.");
  o.duration("extend", extend, {}, kDay,
             "For how much longer the queue is to hide a message while it is being worked on; asked for again each "
             "half of that time. 0 means never.");
  o.one_of(
      "on_failure", on_failure, kFailures,
      "What it does when the work on a message fails: give the message back, say nothing, or be down for a while.");
  o.duration("recovery", recovery, ms(1), kDay, "How long it is down then.");
  o.duration("start", start, {}, kLongest, "When it begins, on its own clock.");
  o.list("steps", steps, 20,
         "What it does for a message, one step after the other, as a service does for a request. They take the place "
         "of `processing`, and if a step fails, so has the work.");
}

void ConsumerDisk::describe(Describer& d) const {
  d.number("messages done", static_cast<std::int64_t>(done.size()));
  d.flag("repaired", repaired);
}

void Consumer::start(Outbox& out) {
  out.emit(MemoryLost{});
  // What was meant for an earlier life is not taken for an answer to this one.
  calls = static_cast<std::uint32_t>(std::chrono::duration_cast<std::chrono::microseconds>(out.elapsed()).count());
  workers.resize(static_cast<std::size_t>(config.workers));
  ready_steps(out);
  settle(out);
  if (config.start > out.elapsed()) return out.arm({kBegin}, config.start - out.elapsed());
  begin(out);
}

service::Workflow::Owner Consumer::owner(Outbox& out) {
  return {config.steps, doing.last_message,
          [this, &out](std::uint32_t worker, service::Workflow::End end) { steps_ended(worker, end, out); }};
}

std::optional<ConfigProblem> Consumer::bind(std::span<const Role> roles) { return bind_steps(roles, config.steps); }

std::optional<ConfigProblem> Consumer::problem_of_change(const Config& next) const {
  if (!in_steps() || next.steps.empty() || next.processing == config.processing) return std::nullopt;
  return ConfigProblem{"processing", R"(found it for a consumer with "steps", expected a path such as "steps/0/time")"};
}

bool Consumer::needs_restart(const Config& next) const { return !are_interchangeable(config.steps, next.steps); }

/// A worker that is no longer wanted finishes what it has, and then stays idle.
void Consumer::reconfigured(const Config& old, Outbox& out) {
  workers.resize(std::max(workers.size(), static_cast<std::size_t>(config.workers)));
  if (!doing.flow.callers.empty()) {
    doing.flow.jobs.resize(workers.size());
    doing.flow.reconfigured(owner(out), old.steps, out);
  }
  if (!recovers && out.elapsed() >= config.start && !config.servers.empty())
    for (std::uint32_t index = 0; index < workers.size(); ++index)
      if (workers[index].step == Step::idle) ask(index, out);
  settle(out);
}

bool Consumer::is_busy() const {
  return std::any_of(workers.begin(), workers.end(), [](const Worker& worker) { return worker.step != Step::idle; });
}

void Consumer::ready_steps(Outbox& out) {
  if (!in_steps()) return;
  // Numbers of an earlier life must not come again.
  const auto now = std::chrono::duration_cast<std::chrono::microseconds>(out.elapsed()).count();
  doing.last_message = std::max(doing.last_message, static_cast<std::uint64_t>(now));
  doing.flow.jobs.resize(workers.size());
  doing.flow.start(owner(out), out);
}

void Consumer::settle(Outbox& out) {
  if (!in_steps()) return;
  // A retired process ends after its last message. Only its drivers have anything to close.
  const bool has_retired =
      retires && !doing.flow.drivers.empty() &&
      std::all_of(workers.begin(), workers.end(), [](const Worker& w) { return w.step == Step::idle; });
  if (!recovers && !has_retired) return doing.flow.settle(out);
  doing.flow.close(owner(out), out);
  doing.flow.die();
}

void Consumer::begin(Outbox& out) {
  if (config.servers.empty()) return;
  for (std::uint32_t worker = 0; worker < workers.size(); ++worker)
    if (workers[worker].step == Step::idle) ask(worker, out);
}

void Consumer::tell_how_busy(NodeId whom, std::uint32_t question, Outbox& out) const {
  const auto busy =
      std::count_if(workers.begin(), workers.end(), [](const Worker& worker) { return worker.step > Step::asking; });
  out.send(whom,
           service::Alive{question, static_cast<std::uint32_t>(busy), static_cast<std::uint32_t>(workers.size())});
}

bool Consumer::receive(NodeId from, const Value& message, Outbox& out) {
  const bool understood =
      match(
          message, [&](const Delivery& delivery) { on_delivery(delivery, out); },
          [&](const service::Probe& probe) { tell_how_busy(from, probe.number, out); },
          [&](const Retire&) { retires = true; },
          [&](const payment::Done<payment::OperationKind::mail>& sent) { on_mail_sent(sent.operation.subject, out); },
          [&](const Repair&) {
            disk.repaired = true;
            out.sync(disk, {kRepaired});
          }) ||
      (in_steps() && doing.flow.receive(owner(out), from, message, out));
  settle(out);
  return understood;
}

void Consumer::timeout(Timer timer, Outbox& out) {
  if (!in_steps() || !doing.flow.timeout(owner(out), timer, out)) on_timer(timer, out);
  settle(out);
}

void Consumer::on_timer(Timer timer, Outbox& out) {
  if (timer.is(kBegin)) return begin(out);
  if (timer.is(kRecovered)) {
    recovers = false;
    ready_steps(out);
    return begin(out);
  }
  // Any other timer is of no further use, or is a driver's from before the process ended.
  const std::array of_workers{&kNoAnswer, &kWork, &kConsumerWritten, &kPatience, &kExtend};
  if (std::none_of(of_workers.begin(), of_workers.end(), [&](const Label* label) { return timer.is(*label); })) return;
  Worker& worker = workers[timer.key];
  // What it waited for may have been handled first, or its process may have died meanwhile.
  if (timer.is(kNoAnswer)) return worker.step == Step::asking ? ask(timer.key, out) : void();
  if (timer.is(kWork)) return worker.step == Step::working ? do_it(timer.key, out) : void();
  if (timer.is(kConsumerWritten)) return worker.step == Step::writing ? finish(timer.key, out) : void();
  if (timer.is(kPatience)) {
    if (worker.step != Step::mailing) return;
    ++unanswered;
    return give_up(timer.key, out);
  }
  for (const Delivery::Item& item : worker.items)
    out.send(worker.server, ChangeVisibility{item.receipt, item.message.id, config.extend});
  out.arm(timer, config.extend / 2);
}

void Consumer::ask(std::uint32_t index, Outbox& out) {
  Worker& worker = workers[index];
  worker.step = retires || index >= config.workers ? Step::idle : Step::asking;
  if (worker.step == Step::idle) return;
  worker.call = ++calls;
  worker.server = config.servers[next_server++ % config.servers.size()];
  out.send(worker.server, Receive{index, worker.call, static_cast<std::uint32_t>(config.batch), config.wait});
  out.arm({kNoAnswer, index}, config.wait + kGrace);
}

void Consumer::on_delivery(const Delivery& delivery, Outbox& out) {
  if (delivery.worker >= workers.size()) return;
  Worker& worker = workers[delivery.worker];
  if (worker.step != Step::asking || worker.call != delivery.call) return;
  out.cancel({kNoAnswer, delivery.worker});
  worker.items = delivery.items;
  worker.in_order = delivery.in_order;
  for (const Delivery::Item& item : worker.items) {
    emit_about(item.message, MessageEvent::Kind::received, out);
    if (item.receives > 1) ++again;
    if (config.acknowledge == Config::Acknowledge::before) out.send(worker.server, Ack{item.receipt, item.message.id});
  }
  if (config.extend > Duration::zero() && !worker.items.empty()) out.arm({kExtend, delivery.worker}, config.extend / 2);
  next_item(delivery.worker, out);
}

bool Consumer::knows(MessageId message) const {
  if (config.remembers == Config::Memory::memory) return memory.contains(message);
  return config.remembers == Config::Memory::disk && disk.done.contains(message);
}

/// Another worker has done it, and its disk doesn't say so yet.
bool Consumer::is_writing(MessageId message) const {
  return config.remembers == Config::Memory::disk && std::any_of(workers.begin(), workers.end(), [&](const Worker& w) {
           return w.step == Step::writing && w.items.front().message.id == message;
         });
}

void Consumer::next_item(std::uint32_t index, Outbox& out) {
  Worker& worker = workers[index];
  if (worker.items.empty()) {
    if (config.extend > Duration::zero()) out.cancel({kExtend, index});
    return ask(index, out);
  }
  if (is_writing(worker.items.front().message.id)) return drop_item(index, out);  // not acknowledged: it comes again
  if (knows(worker.items.front().message.id)) {
    ++known;
    out.note(kKnew, number_of(worker.items.front().message.id));
    return finish(index, out);
  }
  worker.step = Step::working;
  if (in_steps()) return take_steps(index, out);
  out.arm({kWork, index}, out.slowed(out.draw(config.processing)));
}

/// A message that says nothing else is about its group, or about itself. Whoever is given it again does the same operation.
void Consumer::take_steps(std::uint32_t index, Outbox& out) {
  const Message& message = workers[index].items.front().message;
  const Subject& subject = message.subject;
  service::Workflow::Job& job = doing.flow.jobs[index];
  job.state = service::Workflow::Job::State::in_work;
  job.serial = ++calls;
  job.writes = true;
  job.operation = subject.operation != 0 ? subject.operation : message.id;
  job.step_seed = service::seed_of_part(message.id, 0);  // One operation may lead to many messages.
  job.key = subject.operation != 0 ? subject.key
            : message.group > 0    ? message.group
                                   : static_cast<std::uint32_t>(number_of(message.id));
  job.came = out.elapsed();
  doing.flow.begin(owner(out), index, false, out);
}

void Consumer::steps_ended(std::uint32_t index, service::Workflow::End end, Outbox& out) {
  doing.flow.jobs[index] = {};
  if (end == service::Workflow::End::done) return do_it(index, out);
  if (end == service::Workflow::End::failed) fail(index, out);  // and not one that has died meanwhile
}

/// The work is finished but for its effect.
void Consumer::do_it(std::uint32_t index, Outbox& out) {
  Worker& worker = workers[index];
  const Message& message = worker.items.front().message;
  if (message.poison && !disk.repaired) return fail(index, out);
  if (config.mailer == kNobody) return remember(index, out);
  worker.step = Step::mailing;
  emit_about(message, MessageEvent::Kind::delegated, out);
  const payment::Operation mail{payment::OperationKind::mail, message.id, kNobody, 0};
  out.send(config.mailer, payment::SendMail{mail, config.keys ? payment::key_of(mail) : 0, kNobody});
  out.arm({kPatience, index}, config.patience);
}

void Consumer::on_mail_sent(MessageId message, Outbox& out) {
  for (std::uint32_t index = 0; index < workers.size(); ++index) {
    const Worker& worker = workers[index];
    if (worker.step != Step::mailing || worker.items.front().message.id != message) continue;
    out.cancel({kPatience, index});
    return remember(index, out);
  }
}

/// Its own data change, or the mail is out: that is written down, if at all, before the message is acknowledged.
void Consumer::remember(std::uint32_t index, Outbox& out) {
  Worker& worker = workers[index];
  const MessageId id = worker.items.front().message.id;
  if (is_writing(id)) return drop_item(index, out);
  if (config.remembers == Config::Memory::disk && !disk.done.contains(id)) {
    worker.step = Step::writing;
    disk.done.add(id, out.elapsed());
    return out.sync(disk, {kConsumerWritten, index});
  }
  if (config.remembers == Config::Memory::memory && !memory.contains(id)) memory.add(id, out.elapsed());
  worker.step = Step::writing;
  finish(index, out);
}

void Consumer::finish(std::uint32_t index, Outbox& out) {
  Worker& worker = workers[index];
  const Delivery::Item& item = worker.items.front();
  if (worker.step == Step::writing) {
    ++processed;
    if (config.mailer == kNobody) {
      emit_about(item.message, MessageEvent::Kind::processed, out);
      out.note(kDid, number_of(item.message.id));
    }
  }
  if (config.acknowledge == Config::Acknowledge::after) out.send(worker.server, Ack{item.receipt, item.message.id});
  drop_item(index, out);
}

void Consumer::drop_item(std::uint32_t index, Outbox& out) {
  Worker& worker = workers[index];
  worker.items.erase(worker.items.begin());
  worker.step = Step::idle;
  next_item(index, out);
}

void Consumer::fail(std::uint32_t index, Outbox& out) {
  ++failed;
  out.note(kFailed, number_of(workers[index].items.front().message.id));
  if (config.on_failure == Config::Failure::die) return die(out);
  emit_about(workers[index].items.front().message, MessageEvent::Kind::abandoned, out);
  give_up(index, out);
}

/// Goes on with the next one. It comes back to the queue at once, or when its time is over.
void Consumer::give_up(std::uint32_t index, Outbox& out) {
  const Worker& worker = workers[index];
  const Delivery::Item& item = worker.items.front();
  const bool has_it = config.acknowledge == Config::Acknowledge::after;
  if (has_it && config.on_failure == Config::Failure::give_back)
    out.send(worker.server, ChangeVisibility{item.receipt, item.message.id, {}});
  if (has_it && worker.in_order) leave_followers(index, out);
  drop_item(index, out);
}

/// What came with it and is of the same group has to wait for it, and goes where it goes. (Amazon's Powertools for Lambda do so with
/// batches from FIFO queues, with `skipGroupOnError`.)
void Consumer::leave_followers(std::uint32_t index, Outbox& out) {
  Worker& worker = workers[index];
  const std::uint32_t group = worker.items.front().message.group;
  if (group == 0) return;
  std::vector<Delivery::Item> others;
  for (const Delivery::Item& item : worker.items) {
    if (&item == &worker.items.front() || item.message.group != group) {
      others.push_back(item);
      continue;
    }
    emit_about(item.message, MessageEvent::Kind::abandoned, out);
    if (config.on_failure == Config::Failure::give_back)
      out.send(worker.server, ChangeVisibility{item.receipt, item.message.id, {}});
  }
  worker.items = std::move(others);
}

/// The whole process, with all that its workers had in hand.
void Consumer::die(Outbox& out) {
  out.note(kDied);
  out.emit(MemoryLost{});
  for (std::uint32_t index = 0; index < workers.size(); ++index) {
    for (const Label* label : {&kNoAnswer, &kWork, &kPatience, &kExtend}) out.cancel({*label, index});
    workers[index] = {};
  }
  memory = {};
  recovers = true;
  for (service::Workflow::Job& job : doing.flow.jobs) job.unwanted = true;
  out.arm({kRecovered}, config.recovery);
}

void Consumer::describe(Describer& d) const {
  const auto number = [](std::uint64_t n) { return static_cast<std::int64_t>(n); };
  static constexpr std::array<std::string_view, 5> kSteps{"idle", "waiting", "working", "mailing", "writing"};
  const auto busiest = std::max_element(workers.begin(), workers.end(),
                                        [](const Worker& a, const Worker& b) { return a.step < b.step; });
  const Step step = busiest == workers.end() ? Step::idle : busiest->step;
  if (recovers)
    d.standing("dead", Tone::bad);
  else
    d.standing(kSteps[static_cast<std::size_t>(step)], step > Step::asking ? Tone::active : Tone::plain);
  d.number("done", number(processed), {}, Tone::good);
  d.number("handed to it again", number(again), {}, again > 0 ? Tone::waiting : Tone::plain);
  d.number("known, not done again", number(known));
  d.number("failed", number(failed), {}, failed > 0 ? Tone::bad : Tone::plain);
  d.number("no answer from the mailer", number(unanswered), {}, unanswered > 0 ? Tone::waiting : Tone::plain);
  d.number("messages remembered", number(memory.size() + disk.done.size()));
  d.flag("repaired", disk.repaired);
  doing.flow.describe(config.steps, d);
  if (d.fields_only()) return;
  static constexpr std::array<std::string_view, 4> kColumns{"worker", "does", "message", "handed out"};
  d.table("workers", kColumns);
  for (std::size_t i = 0; i < std::min<std::size_t>(workers.size(), 16); ++i) {
    const Worker& worker = workers[i];
    const bool has = !worker.items.empty();
    d.row(std::array{std::to_string(i), std::string(kSteps[static_cast<std::size_t>(worker.step)]),
                     has ? name_of(worker.items.front().message.id, d) : "-",
                     has ? std::to_string(worker.items.front().receives) : "-"},
          worker.step > Step::asking ? Tone::active : Tone::plain);
  }
}

}  // namespace netsplit::queue

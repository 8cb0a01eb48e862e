#include "core/protocols/kubernetes/client/work_queue.h"

#include "core/protocols/kubernetes/client/backoff.h"

namespace netsplit::kubernetes {
namespace {

constexpr Duration kExpectationsTimeout = 5min;

}  // namespace

void WorkQueue::add(const Key& key) {
  if (dirty.insert(key).second && !working.contains(key) && !expected.contains(key)) ready.push_back(key);
}

void WorkQueue::add_at(const Key& key, Time at) {
  const auto [known, fresh] = delayed.try_emplace(key, at);
  if (!fresh && known->second <= at) return;
  delays.erase({std::exchange(known->second, at), key});
  delays.emplace(at, key);
}

std::optional<Key> WorkQueue::next(Context& c) {
  for (; !delays.empty() && delays.begin()->first <= c.out.elapsed(); delays.erase(delays.begin())) {
    delayed.erase(delays.begin()->second);
    add(delays.begin()->second);
  }
  std::erase_if(expected, [&](const auto& e) {
    const bool over = e.second.revision <= c.cache.revision || e.second.expires <= c.out.elapsed();
    if (over && e.second.revision > c.cache.revision) c.out.emit(WriteUnconfirmed{std::string(c.source), e.first});
    if (over && dirty.contains(e.first)) ready.push_back(e.first);
    return over;
  });
  if (ready.empty() || working.size() >= kWorkers) return std::nullopt;
  Key key = std::move(ready.front());
  ready.pop_front();
  dirty.erase(key);
  working[key];
  return key;
}

void WorkQueue::begin(const Key& key, Context& c) {
  ++syncs;
  working.at(key) = {.plan = std::exchange(c.plan, {}), .as_of = c.cache.revision};
  advance(key, c);
}

void WorkQueue::advance(const Key& key, Context& c) {
  Work& work = working.at(key);
  while (work.open == 0 && work.stage <= work.plan.stages.size()) {
    if (work.failed) work.stage = work.plan.stages.size();
    std::vector<Write>& stage = work.stage < work.plan.stages.size() ? work.plan.stages[work.stage] : work.plan.finally;
    ++work.stage;
    work.open = stage.size();
    for (Write& write : std::exchange(stage, {})) unsent.push_back({key, std::move(write)});
  }
  if (work.open > 0) return;
  const Time now = c.out.elapsed();
  if (work.failed) {
    add_at(key, std::max(now + exponential_backoff(5ms, failures[key]++, 1000s), retries.next(10, 100)));
    retries.take(now, 10);
  } else {
    failures.erase(key);
  }
  if (work.written > c.cache.revision && c.config.mutation != ControllerConfig::Mutation::no_expectations)
    expected[key] = {work.written, now + kExpectationsTimeout};
  else if (dirty.contains(key))
    ready.push_back(key);
  working.erase(key);
}

bool WorkQueue::on_answer(const Client::Answer& answer, Context& c) {
  const auto found = sent.extract(answer.request.id);
  if (found.empty()) return false;
  const Keyed& done = found.mapped();
  Work& work = working.at(done.key);
  --work.open;
  // The object to delete or change is gone. That is no failure: the cache will report it.
  const bool moot = answer.response.status == Status::not_found;
  work.failed = work.failed || (!answer.ok() && !moot);
  // The outcome is unknown after a conflict, too: a duplicated etcd transaction can conflict with itself.
  const Status status = answer.response.status;
  if (answer.request.verb != Verb::update_status &&
      (status >= Status::unavailable || status == Status::already_exists || status == Status::conflict))
    c.out.emit(WriteUnconfirmed{std::string(c.source), done.key});
  work.written = std::max(work.written, answer.response.revision);
  if (answer.ok() && !done.write.reason.empty()) c.record(done.key, false, done.write.reason, done.write.message);
  if (!answer.ok() && !moot && !done.write.failure.empty())
    c.events.record({c.now(),
                     done.key,
                     true,
                     done.write.failure,
                     done.write.failure_prefix + answer.response.message,
                     std::string(c.source),
                     {},
                     answer.response.message});
  advance(done.key, c);
  return true;
}

Time WorkQueue::send(Client& client, Context& c) {
  for (; !unsent.empty() && limit.next(c.config.qps, c.config.burst) <= c.out.elapsed(); unsent.pop_front()) {
    limit.take(c.out.elapsed(), c.config.qps);
    ++writes;
    unsent.front().write.request.as_of = working.at(unsent.front().key).as_of;
    const std::uint64_t id = client.send(unsent.front().write.request, c.out);
    sent.emplace(id, std::move(unsent.front()));
  }
  Time wake = unsent.empty() ? kForever : limit.next(c.config.qps, c.config.burst);
  if (!delays.empty()) wake = std::min(wake, delays.begin()->first);
  for (const auto& [key, expectation] : expected) wake = std::min(wake, expectation.expires);
  return wake;
}

void Context::enqueue(const Key& key, Duration after) {
  if (after > Duration::zero())
    queue.add_at(key, out.elapsed() + after);
  else
    queue.add(key);
}

void Context::write(Write w) {
  if (plan.stages.empty()) next_stage();
  plan.stages.back().push_back(std::move(w));
}

void Context::write_slow_start(std::vector<Write> writes) {
  for (std::size_t i = 0; i < writes.size(); ++i) {
    if ((i & (i + 1)) == 0) next_stage();
    write(std::move(writes[i]));
  }
  next_stage();
}

void Context::write_status(const Object& object, Stanza status) {
  if (status == object.status) return;
  Object next = object;
  next.status = std::move(status);
  plan.finally.push_back({{Verb::update_status, Ref(std::move(next))}});
}

void Context::record(const Key& about, bool warning, std::string reason, std::string message) {
  events.record({now(), about, warning, std::move(reason), std::move(message), std::string(source)});
}

}  // namespace netsplit::kubernetes

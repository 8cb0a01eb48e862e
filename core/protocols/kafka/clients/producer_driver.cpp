#include "core/protocols/kafka/clients/producer_driver.h"

#include <cassert>

#include "core/protocols/kafka/clients/publish_step.h"
#include "core/protocols/kafka/record_subject.h"
#include "core/protocols/parts/spans/record_sent.h"

namespace netsplit::kafka {
namespace {

constexpr Label kProducerDeadline{"producer deadline"};
constexpr std::uint32_t kFirstDriverClient = 2;  ///< Calls::client of a role's own producer and consumer is 0 and 1.

}  // namespace

void ProducerDriver::start(const service::DriverContext& c) {
  const PublishSettings* settings = nullptr;
  const auto incarnation = static_cast<std::uint32_t>(kFirstDriverClient + c.out.pick(1u << 31));
  for (const service::Step& step : c.steps) {
    if (step.bound.driver != c.index) continue;
    settings = publish_settings(step);
    if (std::none_of(streams.begin(), streams.end(), [&](const Stream& s) { return s.topic == step.topic.topic; }))
      streams.push_back({step.topic.topic, incarnation + static_cast<std::uint32_t>(streams.size())});
  }
  assert(settings);
  Turn turn(c.out, settings->client.servers.front());
  client.start(settings->client, settings->producer, turn);
  client.cluster.calls.client = incarnation;
  if (client.settings.ignore_keys) turn.emit({.kind = RecordEvent::Kind::ignores_keys});
  finish(c, turn);
}

void ProducerDriver::begin(const service::DriverCall& call, const service::DriverContext& c) {
  const std::string& topic = c.steps[call.step].topic.topic;
  const auto stream = std::find_if(streams.begin(), streams.end(), [&](const Stream& s) { return s.topic == topic; });
  assert(stream != streams.end());
  stream->blocked.push_back(call);
  Turn turn = turn_of(c);
  finish(c, turn);
}

/// An attempt whose record is with the producer stays in `awaited`, and its Caller counts the late answer.
void ProducerDriver::abandon(std::uint64_t id, const service::DriverContext&) {
  for (Stream& stream : streams) {
    // Attempts mostly time out in the order in which they began, so this search is short.
    const auto at = std::find_if(stream.blocked.begin(), stream.blocked.end(),
                                 [&](const service::DriverCall& call) { return call.id == id; });
    if (at != stream.blocked.end()) stream.blocked.erase(at);
  }
}

void ProducerDriver::release(std::uint64_t job, const service::DriverContext&) {
  for (auto at = retriable.lower_bound({job, 0}); at != retriable.end() && at->first.first == job;)
    at = retriable.erase(at);
}

void ProducerDriver::close(const service::DriverContext& c) {
  Turn turn = turn_of(c);
  client.abort_all(turn);
  take_results(c, turn);
}

bool ProducerDriver::receive(NodeId, const Value& message, const service::DriverContext& c) {
  if (!client.cluster.calls.is_addressee(message)) return false;
  Turn turn = turn_of(c);
  client.receive(message, turn);
  finish(c, turn);
  return true;
}

bool ProducerDriver::timeout(Timer timer, const service::DriverContext& c) {
  if (!timer.is(kProducerDeadline)) return false;
  Turn turn = turn_of(c);
  deadline_timer.fired();
  client.receive({}, turn);
  finish(c, turn);
  return true;
}

void ProducerDriver::finish(const service::DriverContext& c, Turn& turn) {
  send_blocked(c, turn);
  // With acks=0, sending frees the buffer at once.
  do client.advance(turn);
  while (send_blocked(c, turn));
  take_results(c, turn);
  turn.set_timer(deadline_timer, {kProducerDeadline, c.index});
}

/// Returns true if it gave the producer any record. It also makes the producer ask for topics that it doesn't know yet.
bool ProducerDriver::send_blocked(const service::DriverContext& c, Turn& turn) {
  bool sent = false;
  for (Stream& stream : streams)
    for (; client.can_send(stream.topic) && !stream.blocked.empty(); stream.blocked.pop_front()) {
      send(stream, stream.blocked.front(), c, turn);
      sent = true;
    }
  return sent;
}

void ProducerDriver::send(Stream& stream, const service::DriverCall& call, const service::DriverContext& c,
                          Turn& turn) {
  const service::Step& step = c.steps[call.step];
  const std::pair<std::uint64_t, std::uint32_t> which(call.job, std::uint32_t{call.step} << 16 | call.part);
  const auto earlier = retriable.find(which);
  const Records record{.number = earlier != retriable.end() ? earlier->second : ++stream.made,
                       .key = step.with_key ? call.key : kNoKey,
                       .life = stream.life,
                       .origin = c.out.self()};
  const PartitionId partition = client.send(stream.topic, record, step.bytes, kNone, turn);
  c.out.emit(spans::RecordSent{call, subject_of(record)});
  if (!step.topic.confirm) {
    turn.emit({.kind = RecordEvent::Kind::unconfirmed, .partition = partition, .records = record});
    c.results.push_back({.id = call.id});
    return;
  }
  stream.awaited[record.number] = call.id;
  if (call.may_be_retried) retriable[which] = record.number;
}

void ProducerDriver::take_results(const service::DriverContext& c, Turn& turn) {
  for (const ProducerClient::Result& result : client.results) {
    if (!result.ok)
      turn.emit({.kind = RecordEvent::Kind::failed, .partition = result.partition, .value = result.batch});
    for (const Records& run : result.batch.as<Batch>()->records) {
      auto& awaited = streams[run.life - streams.front().life].awaited;
      for (auto at = awaited.lower_bound(run.number); at != awaited.end() && at->first - run.number < run.count;
           at = awaited.erase(at))
        c.results.push_back({.id = at->second, .status = result.ok ? service::Status::ok : service::Status::failed});
    }
  }
  client.results.clear();
}

void ProducerDriver::describe(Describer& d) const {
  std::int64_t blocked = 0;
  for (const Stream& stream : streams) blocked += as_number(stream.blocked.size());
  client.describe(d);
  d.number("blocked in send", blocked, "records", blocked > 0 ? Tone::waiting : Tone::plain);
}

constinit const service::DriverKind kProducerDriverKind{
    .name = kProducerDriver,
    .serves =
        [](const RoleEntry& callee, service::Step::Do action) {
          return callee.name == "kafka.broker" && action == service::Step::Do::publish;
        },
    .bind = &bind_publish_step,
    .make = [] { return service::Driver::of<ProducerDriver>(); },
};

}  // namespace netsplit::kafka

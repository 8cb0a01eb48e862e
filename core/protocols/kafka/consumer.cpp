#include "core/protocols/kafka/consumer.h"

#include <array>

namespace netsplit::kafka {

void Redeploy::options(Options& o) { o.duration("for", downtime, ms(1), kLongest, "How long it is down."); }

void ConsumerConfig::options(Options& o) {
  static constexpr std::array<std::string_view, 3> kCommits{"after", "before", "never"};
  o.distribution("processing", processing, "How long it takes to process a record.");
  o.one_of("commit", commit, kCommits,
           "With enable.auto.commit=false: whether it commits after or before it processes what a poll returned.");
  o.duration("start", start, 0s, kLongest, "When the process starts, on its clock.");
  o.text("output", output, 60,
         "A topic to which it writes a record for each that it reads, with the settings of a producer.");
  o.integer("record_bytes", record_bytes, 1, 1'000'000, "The size of such a record.");
  client.options(o);
  consumer.options(o);
  producer.options(o);
}

void Consumer::start(Outbox& out) {
  Turn turn(out, latest);
  stage = Stage::down;
  until = config.start;
  finish(turn);
}

bool Consumer::receive(NodeId, const Value& message, Outbox& out) {
  Turn turn(out, latest);
  if (const auto* request = message.as<Redeploy>()) {
    if (is_up() || stage == Stage::fenced) redeploy = *request;
  } else if (!client.receive(message, turn) || !writer.receive(message, turn)) {
    return false;
  }
  finish(turn);
  return true;
}

void Consumer::timeout(Timer, Outbox& out) {
  Turn turn(out, latest);
  alarm.rang();
  client.receive({}, turn);
  writer.receive({}, turn);
  finish(turn);
}

void Consumer::finish(Turn& turn) {
  while (step(turn)) {}
  if (is_up()) client.advance(turn);
  if (is_up() && !config.output.empty()) writer.advance(turn);
  if (stage == Stage::flushing && !config.in_transactions() && writer.is_idle()) turn.wake_at(turn.now);
  alarm.settle(turn);
}

/// False when it has to wait.
bool Consumer::step(Turn& turn) {
  switch (stage) {
    case Stage::off: return false;
    case Stage::down:
      if (!turn.passed(until)) return false;
      client.start(config.client, config.consumer, turn);
      writer.start(config.client, config.producer, turn);
      stage = Stage::polling;
      return true;
    case Stage::polling: return poll(turn);
    case Stage::committing_first:
    case Stage::committing:
      if (client.to_commit) return false;
      stage = stage == Stage::committing ? Stage::polling : Stage::working;
      until = kForever;
      return true;
    case Stage::working: return work(turn);
    case Stage::flushing: return flush(turn);
    case Stage::closing:
      if (!client.close(turn) && !turn.passed(until)) return false;
      go_down(redeploy ? Stage::down : Stage::fenced, turn);
      return true;
    case Stage::fenced:
      if (redeploy) go_down(Stage::down, turn);
      return stage != Stage::fenced;
  }
  return false;
}

void Consumer::go_down(Stage to, Turn& turn) {
  stage = to;
  if (redeploy) until = turn.now + std::exchange(redeploy, {})->downtime;
  client = {};
  writer = {};
  turn.tell({.kind = Happening::Kind::let_go});
}

bool Consumer::poll(Turn& turn) {
  if (redeploy || writer.stage == ProducerClient::Stage::fenced ||
      client.membership.stage == Membership::Stage::failed) {
    stage = Stage::closing;
    until = turn.now + 30s;  // as KafkaConsumer.close() waits
    return true;
  }
  // Its last transaction, or that of the process before it, has to be over before it reads on.
  if (config.in_transactions() && writer.stage != ProducerClient::Stage::ready) return false;
  hand = client.poll(turn);
  if (hand.empty()) return false;
  next = done = 0;
  failed_before = writer.failed;
  writer.flushing = false;
  if (config.in_transactions()) writer.begin_transaction();
  const bool first =
      !config.in_transactions() && !config.consumer.auto_commit && config.commit == Config::Commit::before;
  if (first) client.commit(turn);
  stage = first ? Stage::committing_first : Stage::working;
  until = kForever;
  return true;
}

bool Consumer::work(Turn& turn) {
  if (next == hand.size() || writer.doomed) {
    stage = Stage::flushing;
    writer.flushing = true;
    if (config.in_transactions()) writer.end_transaction(true, client.positions(), turn);
    for (std::size_t i = 0; i < hand.size() && config.in_transactions() && writer.commits; ++i)
      turn.tell({Happening::Kind::processed, hand[i].partition, hand[i].offset, kNone, false, hand[i].records,
                 writer.transaction});
    return true;
  }
  if (until == kForever) until = turn.now + turn.out.draw(config.processing);
  if (!turn.passed(until) || (!config.output.empty() && !writer.can_send(config.output))) return false;
  const Polled& polled = hand[next];
  const Records records = polled.records.part(done, config.processing.is_zero() ? polled.records.count - done : 1);
  if (!config.output.empty()) writer.send(config.output, records, config.record_bytes, kNone, turn);
  if (!config.in_transactions())
    turn.tell({Happening::Kind::processed, polled.partition, polled.offset + done, kNone, false, records});
  processed += records.count;
  until = kForever;
  if ((done += records.count) < polled.records.count) return true;
  done = 0;
  ++next;
  return true;
}

/// Offsets count only when what was made of their records is written. If that has failed, it reads them again.
bool Consumer::flush(Turn& turn) {
  if (config.in_transactions() ? !writer.outcome : !writer.is_idle()) return false;
  hand.clear();
  next = done = 0;
  if (config.in_transactions() ? !*writer.outcome : writer.failed > failed_before)
    client.rewind(turn);
  else if (!config.in_transactions() && !config.consumer.auto_commit && config.commit == Config::Commit::after)
    client.commit(turn);
  // An automatic commit holds nobody up.
  stage = config.consumer.auto_commit ? Stage::polling : Stage::committing;
  return true;
}

Offset Consumer::progress(PartitionId id) const {
  const bool at_once = stage == Stage::working && !config.in_transactions();
  for (std::size_t i = at_once ? next : 0; i < hand.size(); ++i)
    if (hand[i].partition == id) return hand[i].offset + (at_once && i == next ? done : 0);
  const auto at = client.assigned.find(id);
  return at == client.assigned.end() ? kNone : at->second.position;
}

}  // namespace netsplit::kafka

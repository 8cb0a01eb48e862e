#include "web/model/diagram/log_traffic.h"

#include <algorithm>

#include "core/protocols/facts.h"
#include "web/model/run/run_index.h"

namespace netsplit::diagram {

LogTraffic::LogTraffic(bool checks_answers)
    : order_(checks_answers ? std::make_unique<checkers::StoreWatch>() : nullptr) {}

LogTraffic::Group& LogTraffic::group_of(const std::string& log, const std::string& name, NodeId node, Time now) {
  const NodeId loner = name.empty() ? node : kNobody;
  for (Group& group : groups_)
    if (group.loner == loner && group.log == log && group.name == name) return group;
  return groups_.emplace_back(Group{log, name, loner, now});
}

void LogTraffic::update_readers(const World& world, NodeId node) {
  const Time now = world.now();
  for (Group& group : groups_)
    if (const auto found = group.readers.find(node); found != group.readers.end()) found->second.reads.set(now, false);
  for (const facts::LogReader& told : facts_of<facts::LogReader>(world, node)) {
    Reader& reader = group_of(told.log, told.group, node, now).readers[node];
    reader.next.set(now, static_cast<double>(told.next));
    reader.reads.set(now, true);
  }
  for (const facts::LogAssignment& told : facts_of<facts::LogAssignment>(world, node))
    group_of(told.log, told.group, node, now).assignment.set(now, told);
}

void LogTraffic::add_request(const Packet& packet, const facts::LogRequest& kind, Time now) {
  constexpr std::size_t kMostStreams = 128;
  auto found = std::find_if(streams_.begin(), streams_.end(), [&](const Stream& stream) {
    return stream.client == packet.from && stream.kind.writes == kind.writes && stream.kind.log == kind.log;
  });
  if (found == streams_.end() && streams_.size() == kMostStreams) return;
  if (found == streams_.end()) found = streams_.insert(found, Stream{packet.from, kind});
  found->requests.set(now, {packet.to, packet.sent, packet.arrives});
}

void LogTraffic::check_answer(const Recorder& recorder, RecordId id, const Record& record) {
  constexpr OpId kMostChecked = 400;
  constexpr std::uint64_t kStepsPerAnswer = 20'000;
  const Operation* op = find_operation(recorder, record.value);
  if (!op || op->id > kMostChecked) return order_.reset();
  if (record.kind == RecordKind::invoked) return order_->invoked(op->id, id, record.node, record.time, op->operation);
  order_->completed(op->id, id, record.time, op->outcome, op->result);
  for (int round = 0; round < 4; ++round) order_->advance(kStepsPerAnswer, order_->operations() < 64);
  if (!order_->broken()) return;
  if (const Operation* wrong = find_operation(recorder, static_cast<OpId>(order_->broken()->stuck.origin)))
    wrong_answer_ = {wrong->client, wrong->completed, record.time};
  order_.reset();
}

void LogTraffic::observe(const Step& step) {
  for (const auto& [id, record] : step.records)
    if (order_ && (record.kind == RecordKind::invoked || record.kind == RecordKind::completed))
      check_answer(step.timeline.recorder(), id, record);
  for (const NodeId node : step.changed) update_readers(step.world(), node);
  for (const Packet& packet : step.sent)
    for (const facts::LogRequest& kind : facts_of<facts::LogRequest>(*packet.message))
      add_request(packet, kind, step.now());
}

}  // namespace netsplit::diagram

#include "web/model/diagram/copy_history.h"

#include <algorithm>

#include "core/protocols/facts.h"

namespace netsplit::diagram {
namespace {

/// Of versions, links, messages with tiles, and one client's operations.
constexpr std::size_t kMostCopyItems = 4096;
constexpr std::size_t kMostOpenQuestions = 256;

bool has_version(const CopyHistory::Tiles& tiles, const std::string& text) {
  return std::any_of(tiles.begin(), tiles.end(), [&](const facts::Tile& tile) { return tile.text == text; });
}

facts::CopyUse copy_use_of(const Value& value) {
  std::vector<facts::CopyUse> uses = facts_of<facts::CopyUse>(value);
  return uses.empty() ? facts::CopyUse{} : std::move(uses.front());
}

const Operation* operation_named_by(const Step& step, const Record& record) {
  const Recorder& recorder = step.timeline.recorder();
  if (record.value < recorder.first_operation()) return nullptr;
  const auto index = static_cast<std::size_t>(record.value - recorder.first_operation());
  return index < recorder.operations().size() ? &recorder.operations()[index] : nullptr;
}

}  // namespace

const CopyHistory::Node& CopyHistory::of(NodeId node) const {
  static const Node kNothing;
  const auto found = nodes_.find(node);
  return found == nodes_.end() ? kNothing : found->second;
}

const CopyHistory::Version* CopyHistory::version(const std::string& text) const {
  const auto found = versions_.find(text);
  return found == versions_.end() ? nullptr : &found->second;
}

bool CopyHistory::is_stale(const facts::Tile& tile, Time at) const {
  const Version* known = version(tile.text);
  return known && !tile.is_final && known->outdated.at_or(at, false);
}

const CopyHistory::Tiles* CopyHistory::carried_by(RecordId message) const {
  const auto found = carried_.find(message);
  return found == carried_.end() ? nullptr : &found->second;
}

void CopyHistory::meet(const Tiles& tiles) {
  for (const facts::Tile& tile : tiles)
    if (versions_.size() < kMostCopyItems) versions_.try_emplace(tile.text, Version{versions_.size(), {}});
}

bool CopyHistory::is_held(const std::string& text, Time now) const {
  return std::any_of(nodes_.begin(), nodes_.end(), [&](const auto& item) {
    const facts::Copy* copy = item.second.copy.at(now);
    return copy && has_version(copy->tiles, text);
  });
}

void CopyHistory::update_copy(NodeId node, facts::Copy copy, Time now) {
  Track<facts::Copy>& track = nodes_[node].copy;
  const facts::Copy* before = track.at(now);
  if (before && *before == copy) return;
  meet(copy.tiles);
  if (!copy.tiles.empty()) nodes_[node].first_held = std::min(nodes_[node].first_held, now);
  has_original_ |= copy.is_original;
  const auto mark = [&](const facts::Tile& tile, bool outdated) {
    if (const auto found = versions_.find(tile.text); found != versions_.end())
      found->second.outdated.set(now, outdated);
  };
  if (copy.is_original == has_original_ && !copy.count && !copy.tiles.empty()) {
    // A value that everybody had replaced is new when it is written again.
    for (const facts::Tile& tile : copy.tiles)
      if (copy.is_original || !is_held(tile.text, now)) mark(tile, false);
    for (std::size_t i = 0; before && i < before->tiles.size(); ++i)
      if (!has_version(copy.tiles, before->tiles[i].text)) mark(before->tiles[i], true);
  }
  track.set(now, std::move(copy));
}

void CopyHistory::note_message(const Packet& packet, Time now) {
  facts::CopyUse use = copy_use_of(*packet.message);
  if (use.key.empty()) {
    if (std::count(questions_.begin(), questions_.end(), std::pair(packet.to, use.exchange)) == 0) return;
  } else if (use.key != key_) {
    return;
  } else if (use.passes_on_copy) {
    const facts::Copy* copy = of(packet.from).copy.at(now);
    if (copy && of(packet.to).copy.at(now)) use.tiles = copy->tiles;
  } else {
    if (questions_.size() == kMostOpenQuestions) questions_.pop_front();
    questions_.emplace_back(packet.from, use.exchange);
  }
  if (use.tiles.empty()) return;
  meet(use.tiles);
  if (carried_.size() == kMostCopyItems) carried_.erase(carried_.begin());
  carried_[packet.id] = std::move(use.tiles);
}

void CopyHistory::note_link(const Record& record) {
  if (record.node == record.peer || record.node == kNobody || record.peer == kNobody) return;
  const bool arrives = record.kind == RecordKind::delivered;
  const Way way = arrives ? Way{record.peer, record.node} : Way{record.node, record.peer};
  if (links_.size() >= kMostCopyItems && !links_.contains(way)) return;
  Link& link = links_.try_emplace(way, Link{record.time, {}, {}}).first->second;
  if (record.reason == DropReason::cut) link.lost.set(record.time, record.time);
  if (const Tiles* tiles = arrives ? carried_by(record.cause) : nullptr) link.delivered.set(record.time, *tiles);
}

void CopyHistory::note_access(const Operation& operation) {
  facts::CopyUse asked = copy_use_of(operation.operation);
  Tiles got = copy_use_of(operation.result).tiles;
  if (asked.key.empty() || (asked.key != key_ && !(asked.is_visit && got.empty()))) return;
  Access access{operation.completed, std::move(asked.tiles.empty() ? got : asked.tiles), asked.writes,
                operation.outcome != Outcome::ok};
  access.stale = !asked.writes && std::any_of(access.tiles.begin(), access.tiles.end(), [&](const facts::Tile& tile) {
    return is_stale(tile, operation.invoked);
  });
  Node& client = nodes_[operation.client];
  // A client with a copy of its own has acted on that, as on an address.
  if (const facts::Copy* own = client.copy.at(operation.invoked); own && access.tiles.empty())
    access.tiles = own->tiles;
  meet(access.tiles);
  if (client.accesses.size() == kMostCopyItems) client.accesses.pop_front();
  client.accesses.push_back(std::move(access));
}

void CopyHistory::name_key(const Step& step) {
  for (const NodeId node : step.changed)
    for (const facts::CopyHolder& holder : facts_of<facts::CopyHolder>(step.world(), node))
      if (key_.empty()) key_ = holder.key;
  for (const Step::Numbered& each : step.records) {
    const Operation* operation =
        each.record.kind == RecordKind::invoked ? operation_named_by(step, each.record) : nullptr;
    if (operation && key_.empty()) key_ = copy_use_of(operation->operation).key;
  }
}

void CopyHistory::observe(const Step& step) {
  using enum RecordKind;
  if (key_.empty()) name_key(step);
  for (const NodeId node : step.changed) {
    const auto holders = facts_of<facts::CopyHolder>(step.world(), node);
    if (!holders.empty())
      update_copy(node, holders.front().find(step.world(), node, key_), step.now());
    else if (of(node).copy.at(step.now()))
      update_copy(node, {}, step.now());
  }
  for (const Packet& packet : step.sent) note_message(packet, step.now());
  for (const Step::Numbered& each : step.records) {
    const Record& record = each.record;
    if (record.kind == sent || record.kind == delivered || record.kind == dropped) note_link(record);
    if (const Operation* done = record.kind == completed ? operation_named_by(step, record) : nullptr)
      note_access(*done);
  }
}

}  // namespace netsplit::diagram

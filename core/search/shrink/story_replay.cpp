#include "core/search/shrink/story_replay.h"

#include <cassert>
#include <utility>

#include "core/protocols/catalog.h"
#include "core/timeline/causality.h"

namespace netsplit::search {
namespace {

constexpr RecordId kDescribed = 100'000;  ///< in so many last records, nodes are described after each event

/// A command that only picks the next event. That event has its own record.
bool is_scheduling_command(const Record& r) {
  return r.kind == RecordKind::command &&
         (r.label == &label_of(command::Deliver{}) || r.label == &label_of(command::Fire{}) ||
          r.label == &label_of(command::FinishWrite{}));
}

}  // namespace

bool is_trigger(RecordKind kind) {
  switch (kind) {
    case RecordKind::delivered:
    case RecordKind::fired:
    case RecordKind::started:
    case RecordKind::crashed:
    case RecordKind::restarted:
    case RecordKind::created:
    case RecordKind::removed:
    case RecordKind::invoked:
    case RecordKind::command: return true;
    default: return false;
  }
}

StoryReplay::StoryReplay(const FailingRun& failing)
    : trial_(failing.scenario, failing.commands, failing.until, &recorder_),
      known_(failing.scenario.spec.hosts.size()),
      standings_(known_.size()) {
  const RecordId end = failing.broken.record;
  observe_from_ = end > kDescribed ? end - kDescribed : 0;
  // Near the end, step one event at a time, so that each change can be attributed to its event.
  while (!trial_.advance(recorder_.end() + 1'000 < observe_from_ ? 256 : 1)) observe();
}

RecordId StoryReplay::trigger_of(RecordId id) const {
  for (const Record* r = recorder_.find(id); r; r = recorder_.find(id = r->cause)) {
    if (is_trigger(r->kind)) return id;
    if (r->cause == kNoRecord) break;
  }
  return kNoRecord;
}

RecordId StoryReplay::sent_during(RecordId delivered) const {
  assert(recorder_.find(delivered));
  const Record* sent = recorder_.find(recorder_.find(delivered)->cause);
  return sent && sent->cause != kNoRecord ? trigger_of(sent->cause) : kNoRecord;
}

void StoryReplay::observe() {
  if (recorder_.end() <= observe_from_) {
    seen_ = recorder_.end();
    return;
  }
  std::map<NodeId, RecordId> changed;  // the first new record of each node
  std::set<NodeId> back;
  for (; seen_ < recorder_.end(); ++seen_) {
    const Record* r = recorder_.find(seen_);
    if (!r || index_of(place_of(*r)) >= known_.size() || is_scheduling_command(*r)) continue;
    changed.emplace(r->node, seen_);
    if (r->kind == RecordKind::note) handled_events_[trigger_of(seen_)].notes.push_back(seen_);
    if (r->kind == RecordKind::crashed)
      recoveries_.push_back(
          {seen_, kNoRecord, r->node, known_[index_of(r->node)], standings_[index_of(r->node)], {}, {}});
    if (r->kind != RecordKind::restarted) continue;
    note_restart(r->node, seen_);
    back.insert(r->node);
  }
  for (const auto& [node, first] : changed) observe_node(node, first, back.contains(node));
}

void StoryReplay::note_restart(NodeId node, RecordId id) {
  for (CrashRecovery& recovery : recoveries_)
    if (recovery.node == node && recovery.restarted == kNoRecord) recovery.restarted = id;
}

void StoryReplay::observe_node(NodeId node, RecordId id, bool has_restarted) {
  Described& before = known_[index_of(node)];
  DescribedNode described = describe_node(world(), node);
  Described& now = described.role;
  std::string& standing = standings_[index_of(node)];
  for (const Described& field : describe_value(world().durable(node), names_in(world())).children)
    durable_fields_.insert(field.name);
  if (has_restarted)
    for (CrashRecovery& recovery : recoveries_) {
      if (recovery.node != node || !recovery.standing.empty()) continue;
      recovery.lost = compare(recovery.before, now).fields;
      recovery.standing = described.standing;
    }
  HandledEvent& handled = handled_events_[trigger_of(id)];
  handled.node = node;
  if (!standing.empty() && described.standing != standing) handled.standing = described.standing;
  standing = std::move(described.standing);
  for (Difference& d : compare(before, now).fields) handled.changes.push_back(std::move(d));
  before = std::move(now);
}

}  // namespace netsplit::search

#pragma once
#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/search/shrink/story.h"
#include "core/search/trial.h"
#include "core/timeline/comparison.h"
#include "core/timeline/recorder.h"

// The facts from which a story is written.
namespace netsplit::search {

/// One event as a node handled it: the notes that it made and the fields that changed.
struct HandledEvent {
  NodeId node = kNobody;
  std::vector<Difference> changes;
  std::vector<RecordId> notes;
  std::string standing;  ///< its new standing; empty if unchanged
};

/// A node's state before a crash, and what was missing after the restart.
struct CrashRecovery {
  RecordId crashed = kNoRecord;
  RecordId restarted = kNoRecord;
  NodeId node = kNobody;
  Described before;
  std::string standing_before;
  std::vector<Difference> lost;
  std::string standing;  ///< after the restart
};

/// Whether a record of this kind can trigger a node's handler.
bool is_trigger(RecordKind kind);

/// Replays a failing run and collects what a story may need.
class StoryReplay {
 public:
  explicit StoryReplay(const FailingRun& failing);

  const Recorder& recorder() const { return recorder_; }
  const World& world() const { return trial_.world(); }
  const Trial& trial() const { return trial_; }
  const std::map<RecordId, HandledEvent>& handled_events() const { return handled_events_; }
  const std::vector<CrashRecovery>& recoveries() const { return recoveries_; }
  /// The names of the fields that nodes write to disk.
  const std::set<std::string>& durable_fields() const { return durable_fields_; }
  std::string name(NodeId id) const { return id == kNobody ? "the operator" : world().host(id).name; }

  /// The message, timer or start that led to this record. kNoRecord if unknown.
  RecordId trigger_of(RecordId id) const;
  /// The trigger that the sender was handling when it sent a message. REQUIRES: `delivered` is a delivery.
  RecordId sent_during(RecordId delivered) const;

 private:
  void observe();
  void note_restart(NodeId node, RecordId id);
  void observe_node(NodeId node, RecordId id, bool has_restarted);

  Recorder recorder_;
  Trial trial_;
  RecordId observe_from_ = 0;
  RecordId seen_ = 0;
  std::vector<Described> known_;  ///< the latest description of each node
  std::vector<std::string> standings_;
  std::map<RecordId, HandledEvent> handled_events_;  ///< by trigger
  std::vector<CrashRecovery> recoveries_;
  std::set<std::string> durable_fields_;
};

}  // namespace netsplit::search

#pragma once
#include <optional>
#include <set>
#include <vector>

#include "core/protocols/kubernetes/controllers/controller.h"
#include "core/protocols/kubernetes/objects/workloads.h"

// What the workload controllers share: adopting and releasing, making and deleting pods, and the history of templates
// (pkg/controller: controller_ref_manager.go, controller_utils.go, history).
namespace netsplit::kubernetes {

/// The most pods that one sync makes or deletes.
inline constexpr std::int64_t kBurstReplicas = 500;

/// Enqueues the changed object if it is of kind `owner`, or else its owner of that kind.
void enqueue_concerned(const Change& change, Kind owner, Context& c);
/// The objects of a kind that `owner` owns, oldest first.
std::vector<Ref> children_of(const Object& owner, Kind kind, const Cache& cache);
bool is_older(const Ref& a, const Ref& b);

/// An owner adopts the orphans that its selector selects, and releases what it no longer selects.
struct Adoption {
  Kind owner_kind = Kind::replica_set;
  Kind child_kind = Kind::pod;
  std::set<Key> orphans;
  std::set<Key> due;  ///< Owners that may have something to adopt or to release.

  void notice(const Change& change, Context& c);
  /// Returns true if it planned a write. The owner's sync must then end; it will run again.
  bool claim(const Object& owner, Context& c);
  bool operator==(const Adoption&) const = default;
};

/// The number at the end of a name such as "db-2", if it is that of a pod of this StatefulSet.
std::optional<std::int64_t> ordinal_in(std::string_view set, std::string_view name);
/// Empty if the object has no such label.
std::string_view label_value(const Object& object, std::string_view key);
PodTemplate with_label(PodTemplate pod, std::string_view key, std::string value);

/// Writes that create `count` pods with generated names.
std::vector<Write> pod_creations(const Object& owner, const PodTemplate& pod, std::int64_t count, Context& c);
Write pod_deletion(const Key& pod, Uid uid);

/// Ranks an active pod: unscheduled, pending, running, ready. The lowest rank is deleted first.
int progress_of(const Object& pod);
std::int64_t most_restarts(const Object& pod);
/// kForever if the pod is not ready.
inline Time ready_since(const Object& pod) {
  return pod_status(pod).ready && !is_finished(pod) ? pod_status(pod).ready_changed : kForever;
}
/// Whether a pod is ready, and has been so for minReadySeconds.
inline bool is_available_by(Time since, Duration min_ready, Time now) {
  return since != kForever && (min_ready == Duration::zero() || since + min_ready <= now);
}

/// The hash in the name of the ControllerRevision for the owner's template.
std::string revision_hash(const Object& owner);
/// Makes the owner's template its latest ControllerRevision. Returns true if it planned a write.
bool record_revision(const Object& owner, Context& c);
/// All but the latest `limit`, by revision and then by age.
std::vector<Ref> beyond_history(std::vector<Ref> history, std::int64_t limit);
/// Deletes the oldest revisions beyond the owner's limit. Revisions named in `live` are neither counted nor deleted.
void truncate_history(const Object& owner, const std::set<std::string>& live, Context& c);

}  // namespace netsplit::kubernetes

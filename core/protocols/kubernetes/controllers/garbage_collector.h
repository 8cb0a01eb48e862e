#pragma once
#include <map>

#include "core/protocols/kubernetes/controllers/controller.h"

// Deletes objects whose owner is gone, handles the finalizers of foreground and orphan deletion (pkg/controller/garbagecollector),
// and empties a deleted Namespace (pkg/controller/namespace).
// Simplified: an object has one owner, whose foreground deletion it blocks. The server isn't asked whether an owner is really
// gone: one watch brings all kinds in order, so a cache that has reached the owner's uid has seen the owner.
namespace netsplit::kubernetes {

struct GarbageCollector {
  static constexpr std::string_view kName = "garbage-collector-controller";
  /// Progress in emptying a deleted Namespace: a pause, then its pods, then everything else.
  struct Emptying {
    enum class Stage : std::uint8_t { waiting, pods, rest };
    Time begins{};
    Stage stage = Stage::waiting;
    bool operator==(const Emptying&) const = default;
  };
  std::map<Uid, Emptying> emptying;

  void notice(const Change& change, Context& c);
  void sync(const Key& key, Context& c);
  /// Returns true once the last stage is reached.
  bool empty_namespace(const Object& space, Context& c);
  bool is_swept(const Object& content, const Cache& cache) const;
  bool operator==(const GarbageCollector&) const = default;
};

}  // namespace netsplit::kubernetes

#pragma once
#include "core/protocols/kubernetes/controller.h"

// Deletes what has lost its owner, works off the finalizers of foreground and orphan deletion (pkg/controller/garbagecollector),
// and empties a Namespace that is deleted (pkg/controller/namespace).
// Simplified: an object has one owner, whose foreground deletion it blocks. The server isn't asked whether an owner is really
// gone: one watch brings all kinds in order, so a cache that has reached the owner's uid has seen the owner.
namespace netsplit::kubernetes {

struct GarbageCollector {
  static constexpr std::string_view kName = "garbage-collector-controller";
  static void notice(const Change& change, Context& c);
  static void sync(const Key& key, Context& c);
  bool operator==(const GarbageCollector&) const = default;
};

}  // namespace netsplit::kubernetes

#pragma once
#include <map>
#include <set>
#include <string>
#include <utility>

#include "core/protocols/kubernetes/controllers/controller.h"

// Keeps the pods that a Service selects in its EndpointSlices, and writes as few slices as it can, because every node receives
// each write (k8s.io/endpointslice, reconciler.go). A sync looks only at the pods and slices that have changed.
// Simplified: no ports, address families or topology hints.
namespace netsplit::kubernetes {

struct EndpointSliceController {
  static constexpr std::string_view kName = "endpoint-slice-controller";
  struct Tracked {
    std::set<std::string> dirty;                           ///< Pods whose endpoints may be wrong.
    std::set<std::pair<std::string, std::string>> placed;  ///< Pairs of a pod and a cached slice that has it.
    bool operator==(const Tracked&) const = default;
  };

  std::map<Uid, Tracked> services;
  std::map<std::string, std::set<std::string>>
      by_label;  ///< Service names, by namespace and one label that the Service selects.
  bool has_seen_pods = false;

  void notice(const Change& change, Context& c);
  void sync(const Key& key, Context& c);
  bool operator==(const EndpointSliceController&) const = default;

  // For endpoint_slices.cpp.
  void notice_service(const Change& change, Context& c);
  void notice_slice(const Change& change, Context& c);
  void mark_dirty(const Object& pod, Context& c);
};

}  // namespace netsplit::kubernetes

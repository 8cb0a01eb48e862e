#pragma once
#include <string>
#include <vector>

#include "core/contracts/console.h"
#include "core/protocols/kubernetes/objects/policies.h"
#include "core/protocols/kubernetes/objects/workloads.h"

// The columns of `kubectl get` (pkg/printers/internalversion/printers.go), and the words that `describe` shares with them.
// Simplified: columns of what is not modelled (addresses, versions) are left out, and RESTARTS doesn't say how long ago.
namespace netsplit::kubernetes {

using Cells = std::vector<std::string>;

Cells columns_of(Kind kind, bool wide);
Printout::Row row_of(const Object& object, Time now, bool wide);

struct PodSummary {
  std::string status;  ///< "Init:0/1", "CrashLoopBackOff", "Terminating"
  std::int64_t ready = 0;
  std::int64_t containers = 0;
  std::int64_t restarts = 0;
  bool initialized = true;
  Tone tone = Tone::plain;
};
PodSummary summary_of(const Object& pod);

/// "45s", "3m20s", "5h": two or three digits, the coarser the longer (apimachinery's HumanDuration).
std::string age_text(Duration age);
std::string_view phase_name(PodStatus::Phase phase);
/// "Running", "Complete", "Failed", "Suspended"
std::string job_state(const Object& job);
/// "<none>" for an empty text. The next functions do the same.
std::string or_none(std::string text);
std::string labels_text(const Labels& labels);
std::string selector_text(const Selector& selector);
std::string share_text(const IntOrPercent& share);
/// "cpu: 40%/50%"
std::string targets_text(const Object& autoscaler);
/// The amount in the unit of the resource.
std::string quota_text(const std::string& resource, const Quota& quota);
/// Appends `item` to a list.
void list_item(std::string& list, std::string_view item, std::string_view between = ",");
/// "describe pod web-0 -n shop"
std::string describe_line(const Key& key);

}  // namespace netsplit::kubernetes

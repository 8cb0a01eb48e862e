#pragma once
#include <span>
#include <vector>

#include "core/protocols/kubernetes/node/machine.h"
#include "core/protocols/kubernetes/objects/workloads.h"
#include "core/protocols/kubernetes/remedies/patch.h"

// The usual changes to manifests. A rule says only where a change makes sense; `cure` finds out whether it helps.
namespace netsplit::kubernetes::remedies {

/// What a container is given where an amount must be stated and nothing tells it.
inline constexpr std::int64_t kGuessedMillicores = 100;
inline constexpr std::int64_t kGuessedMebibytes = 128;

struct Setup {
  std::span<const Manifest> manifests;
  std::vector<const Machine*> machines;  ///< Not empty.
  Duration pre_stop{};                   ///< Long enough for a pod to get no more requests.

  const Image& image_of(const Container& container) const { return image_named(machines[0]->images, container.image); }
};

/// What is broken without any fault.
enum class Repairs : std::uint8_t { nothing, workload, service };

struct Rule {
  std::string_view name;  ///< The names of the changed objects follow.
  std::string_view costs;
  /// Is called for each manifest, and leaves the patch empty if the rule does not apply.
  void (*apply)(const Setup& setup, Patch& patch);
  /// It removes one reason for which a pod does not start. A pod with two such reasons gains nothing from one rule alone.
  bool helps_start = false;
  Repairs repairs = Repairs::nothing;  ///< The drill offers it for such an object.
};

/// For containers: their resources, probes and hooks.
std::span<const Rule> container_rules();
/// For workloads as a whole, and for the objects around them.
std::span<const Rule> object_rules();

/// Shortens the time for which pods tolerate an unreachable node.
void replace_pods_sooner(const Setup& setup, Patch& patch);
/// A second pod of such an image would be another, empty store behind the same Service.
bool runs_a_store(const Object& object);
/// Where a manifest that makes pods has their spec.
std::string pod_spec_pointer(const Object& object);

}  // namespace netsplit::kubernetes::remedies

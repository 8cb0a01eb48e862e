#include "core/protocols/parts/locks/lock_rules.h"

#include "core/contracts/step_options.h"
#include "core/protocols/parts/advice/remedies.h"
#include "core/protocols/parts/service/workflow_view.h"
#include "core/protocols/parts/written_steps.h"

namespace netsplit::parts {
namespace {

/// `under_lock`: a `lock` step before it has no `unlock` yet.
void for_each_written_step(const JsonTree& scenario,
                           const std::function<void(const std::string& path, Json step, bool under_lock)>& visit) {
  for_each_step_list(scenario, {}, [&](const std::string& list, Json steps) {
    std::size_t index = 0;
    int locks = 0;
    steps.for_each([&](Json step) {
      visit(path_to(list, index++), step, locks > 0);
      const std::string_view action = field_text(step, kStepActionField);
      locks += (action == "lock" ? 1 : 0) - (action == "unlock" ? 1 : 0);
    });
  });
}

void fence_writes(advice::Remedies& r) {
  for_each_written_step(r.tree, [&](const std::string& path, Json step, bool under_lock) {
    if (under_lock && field_text(step, kStepActionField) == "write" && field_text(step, "fenced") != "true")
      r.set(path + "/fenced", "true");
  });
}

void shorten_leases(advice::Remedies& r) {
  change_leases(r, [](Duration lease) { return lease / 10; });
}

void lengthen_leases(advice::Remedies& r) {
  change_leases(r, [](Duration lease) { return lease * 10; });
}

constexpr advice::Rule kLockStepRules[] = {
    {"fenced-writes", "fenced writes under the lock", "a former holder's write is refused, and its request fails",
     &fence_writes},
    {"shorter-step-lease", "a tenth of the lease for `lock` steps", "a short pause costs a job its lock",
     &shorten_leases},
    {"longer-step-lease", "ten times the lease for `lock` steps", "after a crash a lock stays taken longer",
     &lengthen_leases},
};

}  // namespace

std::span<const advice::Rule> lock_step_rules() { return kLockStepRules; }

void change_leases(advice::Remedies& r, const std::function<Duration(Duration)>& change) {
  for_each_written_step(r.tree, [&](const std::string& path, Json step, bool) {
    if (field_text(step, kStepActionField) != "lock") return;
    const Duration lease = parse_duration(field_text(step, "lease")).value_or(service::LockPolicy{}.lease);
    r.set(path + "/lease", format_duration(change(lease)));
  });
}

}  // namespace netsplit::parts

#pragma once
#include "core/protocols/kubernetes/controllers/controller.h"

// Creates a Job for the latest time on a CronJob's schedule that has passed; earlier missed times are skipped. The Job is named
// after that time, so it is never created twice. Follows pkg/controller/cronjob (cronjob_controllerv2.go, utils.go).
// Simplified: a CronJob's active Jobs are those in the cache that it owns, not a list in its status.
namespace netsplit::kubernetes {

struct CronJobController {
  static constexpr std::string_view kName = "cronjob-controller";
  static void notice(const Change& change, Context& c);
  static void sync(const Key& key, Context& c);
  bool operator==(const CronJobController&) const = default;
};

}  // namespace netsplit::kubernetes

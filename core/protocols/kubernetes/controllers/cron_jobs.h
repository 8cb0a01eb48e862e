#pragma once
#include "core/protocols/kubernetes/controllers/controller.h"

// Makes a Job for the latest time on a CronJob's schedule that has come; earlier ones that were missed are skipped. The Job is named
// after that time, so it is not made twice. Follows pkg/controller/cronjob (cronjob_controllerv2.go, utils.go).
// Simplified: its active Jobs are those in the cache that it owns, and no list in its status.
namespace netsplit::kubernetes {

struct CronJobController {
  static constexpr std::string_view kName = "cronjob-controller";
  static void notice(const Change& change, Context& c);
  static void sync(const Key& key, Context& c);
  bool operator==(const CronJobController&) const = default;
};

}  // namespace netsplit::kubernetes

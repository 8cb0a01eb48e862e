#pragma once
#include "core/protocols/kubernetes/controllers/ownership.h"

// Runs pods until enough of them have succeeded, or too many have failed. Follows pkg/controller/job (job_controller.go,
// backoff_utils.go), and pkg/controller/ttlafterfinished.
// Simplified: no indexes, failure policies or adoption. Pods have no finalizer: the status names those that are not counted yet, so
// each is counted once. One that succeeds and is deleted while no controller watches counts as failed.
namespace netsplit::kubernetes {

struct JobController {
  static constexpr std::string_view kName = "job-controller";
  struct Attempt {
    Ref pod;  ///< As last seen.
    bool gone = false;
    Time ended = kForever;  ///< When the pod was first seen finished, terminating or deleted.
    bool operator==(const Attempt&) const = default;
  };
  /// The pods of a Job, until they have stopped and its status has counted them.
  using Attempts = std::map<Uid, Attempt>;

  std::map<Uid, Attempts> attempts;

  void notice(const Change& change, Context& c);
  void sync(const Key& key, Context& c);
  bool operator==(const JobController&) const = default;
};

inline constexpr std::string_view kJobComplete = "Complete";
inline bool is_job_finished(const Object& job) { return workload_status(job).finished != kForever; }

}  // namespace netsplit::kubernetes

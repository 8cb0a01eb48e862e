#include "core/protocols/kubernetes/controllers/jobs.h"

#include <algorithm>

#include "core/protocols/kubernetes/client/backoff.h"

namespace netsplit::kubernetes {
namespace {

constexpr Label kJobCompleted{"job complete"};
constexpr Label kJobFailed{"job failed"};
constexpr std::string_view kJobSuspended = "Suspended";
constexpr std::string_view kSuccessCriteriaMet = "SuccessCriteriaMet";
constexpr std::string_view kBackoffLimitExceeded = "BackoffLimitExceeded";
constexpr Duration kJobBatchPeriod = 1s;

/// Records events from the stored status, so that a repeated write doesn't record them twice.
void record_job_events(const Object& before, const Object& job, Context& c) {
  const std::string& was = workload_status(before).reason;
  const std::string& reason = workload_status(job).reason;
  if (was != kJobSuspended && reason == kJobSuspended) c.record(job.key, false, "Suspended", "Job suspended");
  if (was == kJobSuspended && reason.empty()) c.record(job.key, false, "Resumed", "Job resumed");
  if (is_job_finished(before) || !is_job_finished(job)) return;
  c.out.note(reason == kJobComplete ? kJobCompleted : kJobFailed);
  if (reason == kJobComplete) return c.record(job.key, false, "Completed", "Job completed");
  c.record(job.key, true, reason,
           reason == kBackoffLimitExceeded ? "Job has reached the specified backoff limit"
                                           : "Job was active longer than specified deadline");
}

/// One sync of one Job that has not finished.
class JobSync {
 public:
  JobSync(const Object& job, Context& c)
      : job_(job), spec_(workload_spec(job).job), status_(workload_status(job)), c_(c) {}

  void run(JobController::Attempts& attempts) {
    count(attempts);
    if (!is_decided()) decide();
    if (is_decided() && active_.empty() && !stopping_) {
      if (status_.reason == kSuccessCriteriaMet) status_.reason = kJobComplete;
      status_.finished = c_.now();
    }
    const std::int64_t missing = job_.is_terminating() ? 0 : wanted() - std::ssize(active_);
    const std::vector<Ref> to_delete = take_surplus(std::clamp<std::int64_t>(-missing, 0, kBurstReplicas));
    status_.observed_generation = job_.generation;
    status_.replicas = std::ssize(active_);
    status_.ready =
        std::count_if(active_.begin(), active_.end(), [](const Ref& pod) { return pod_status(*pod).ready; });
    status_.uncounted.clear();
    for (const Ref& pod : active_) status_.uncounted.push_back(pod->uid);
    // The deleted pods of a failed Job count as failed. Pods that are only surplus are not counted.
    if (is_decided())
      for (const Ref& pod : to_delete) status_.uncounted.push_back(pod->uid);
    std::sort(status_.uncounted.begin(), status_.uncounted.end());
    c_.write_status(job_, Stanza::of(status_));
    // So the status is written before the deletions.
    if (!to_delete.empty()) c_.plan.stages = {std::exchange(c_.plan.finally, {}), {}};
    for (const Ref& pod : to_delete) c_.write(pod_deletion(pod->key, pod->uid));
    if (missing > 0) create(std::min(missing, kBurstReplicas));
  }

 private:
  bool is_decided() const { return !status_.reason.empty() && status_.reason != kJobSuspended; }

  void count(JobController::Attempts& attempts) {
    const WorkloadStatus& stored = workload_status(job_);
    std::vector<std::pair<Time, bool>> ends;  // when each pod ended, and whether it succeeded
    for (const Uid uid : stored.uncounted)
      if (!attempts.contains(uid)) ends.emplace_back(c_.now(), false);
    std::erase_if(attempts, [&](const auto& entry) {
      const auto& [uid, attempt] = entry;
      const bool stopped = attempt.gone || is_finished(*attempt.pod);
      const bool counted =
          uid <= stored.newest_pod && !std::binary_search(stored.uncounted.begin(), stored.uncounted.end(), uid);
      status_.newest_pod = std::max(status_.newest_pod, uid);
      if (attempt.ended == kForever)
        active_.push_back(attempt.pod);
      else if (!counted)
        ends.emplace_back(attempt.ended, pod_status(*attempt.pod).phase == PodStatus::Phase::succeeded);
      stopping_ = stopping_ || (!stopped && attempt.ended != kForever);
      return stopped && counted;
    });
    std::sort(ends.begin(), ends.end());
    for (const auto& [at, succeeded] : ends) {
      ++(succeeded ? status_.succeeded : status_.failed);
      status_.failures_in_a_row = succeeded ? 0 : status_.failures_in_a_row + 1;
      if (!succeeded) status_.last_failure = at;
    }
  }

  bool restarts_too_often() const {
    std::int64_t restarts = 0;
    for (const Ref& pod : active_)
      if (pod_spec(*pod).restart == PodSpec::Restart::on_failure)
        for (const ContainerStatus& container : pod_status(*pod).containers) restarts += container.restarts;
    return restarts >= std::max<std::int64_t>(1, spec_.backoff_limit);
  }

  void decide() {
    status_.reason = spec_.suspend ? kJobSuspended : "";
    // The deadline starts again when the Job is resumed.
    if (spec_.suspend || status_.started == kForever) status_.started = spec_.suspend ? kForever : c_.now();
    const Time deadline = spec_.active_deadline && !spec_.suspend ? status_.started + *spec_.active_deadline : kForever;
    if (status_.failed > spec_.backoff_limit || restarts_too_often())
      status_.reason = kBackoffLimitExceeded;
    else if (deadline <= c_.now())
      status_.reason = "DeadlineExceeded";
    else if (active_.empty() && status_.succeeded >= spec_.completions.value_or(1))
      status_.reason = kSuccessCriteriaMet;
    else if (deadline != kForever)
      c_.enqueue(job_.key, deadline - c_.now());
  }

  std::int64_t wanted() const {
    if (!status_.reason.empty()) return 0;
    if (!spec_.completions) return status_.succeeded > 0 ? std::ssize(active_) : spec_.parallelism;
    return std::max<std::int64_t>(0, std::min(*spec_.completions - status_.succeeded, spec_.parallelism));
  }

  /// Removes the pods with the least progress from `active_`, and returns them.
  std::vector<Ref> take_surplus(std::int64_t count) {
    if (count == 0) return {};
    std::sort(active_.begin(), active_.end(), [](const Ref& a, const Ref& b) {
      return std::pair(progress_of(*a), -a->uid) > std::pair(progress_of(*b), -b->uid);
    });
    std::vector<Ref> surplus;
    for (; std::ssize(surplus) < count; active_.pop_back()) surplus.push_back(active_.back());
    return surplus;
  }

  void create(std::int64_t count) {
    if (status_.failures_in_a_row > 0) {
      const Time allowed = status_.last_failure + exponential_backoff(10s, status_.failures_in_a_row - 1, 10min);
      if (allowed > c_.now()) return c_.enqueue(job_.key, allowed - c_.now());
    }
    const PodTemplate pod = with_label(workload_spec(job_).pod, "batch.kubernetes.io/job-name", job_.key.name);
    c_.write_slow_start(pod_creations(job_, with_label(pod, "job-name", job_.key.name), count, c_));
  }

  const Object& job_;
  const JobSpec& spec_;
  WorkloadStatus status_;
  Context& c_;
  std::vector<Ref> active_;
  bool stopping_ = false;  ///< Some pod is still terminating.
};

}  // namespace

void JobController::notice(const Change& change, Context& c) {
  const Object& o = change.object();
  if (o.key.kind == Kind::job) {
    if (!change.after) attempts.erase(o.uid);
    if (change.before && change.after) record_job_events(*change.before, o, c);
    const bool urgent = change.before->generation != change.after->generation || is_job_finished(o);
    c.enqueue(o.key, urgent ? Duration{} : kJobBatchPeriod);
  }
  if (o.key.kind != Kind::pod) return;
  const Ref& pod = change.after->owner.kind == Kind::job ? change.after : change.before;
  const Ref job = pod->owner.kind == Kind::job ? c.cache.find(pod->owner_key()) : Ref{};
  if (!job || job->uid != pod->owner.uid || is_job_finished(*job)) return;
  Attempt& attempt = attempts[job->uid][pod->uid];
  attempt.pod = pod;
  attempt.gone = change.after->owner.uid != job->uid;
  if (attempt.gone || !is_active(*pod)) attempt.ended = std::min(attempt.ended, c.now());
  c.enqueue(job->key, kJobBatchPeriod);
}

void JobController::sync(const Key& key, Context& c) {
  const Ref job = c.cache.find(key);
  if (!job) return;
  if (!is_job_finished(*job)) return JobSync(*job, c).run(attempts[job->uid]);
  attempts.erase(job->uid);
  const std::optional<Duration>& ttl = workload_spec(*job).job.ttl_after_finished;
  if (!ttl || job->is_terminating()) return;
  const Duration left = workload_status(*job).finished + *ttl - c.now();
  if (left > Duration::zero()) return c.enqueue(key, left);
  c.write(Request{.verb = Verb::remove, .object = job, .propagation = Propagation::foreground});
}

}  // namespace netsplit::kubernetes

#include "core/protocols/kubernetes/controllers/cron_jobs.h"

#include <algorithm>

#include "core/protocols/kubernetes/controllers/jobs.h"
#include "core/protocols/kubernetes/objects/cron.h"

namespace netsplit::kubernetes {
namespace {

constexpr std::int64_t kUnixMinutesAtStart = 28'401'120;

void delete_cron_child(const Ref& job, Context& c) {
  if (job->is_terminating()) return;
  c.write(
      {patch(Verb::remove, *job), "SuccessfulDelete", "Deleted job " + job->key.name, "FailedDelete", "Deleted job: "});
}

/// The scheduled time to run now, if any. Also queues the CronJob for its next scheduled time.
std::optional<Time> due_time(const Object& cron_job, Context& c) {
  const CronSpec& cron = workload_spec(cron_job).cron;
  const std::optional<Schedule> schedule = parse_schedule(cron.schedule);
  if (!schedule) {
    c.record(cron_job.key, true, "UnparseableSchedule", "unparseable schedule: \"" + cron.schedule + '"');
    return std::nullopt;
  }
  const Time last = workload_status(cron_job).started;
  Time after = last == kForever ? cron_job.created : last;
  if (cron.starting_deadline) after = std::max(after, c.now() - *cron.starting_deadline);
  int missed = 0;
  for (Time t = schedule->next(after); t <= c.now() && missed <= 100; t = schedule->next(t)) ++missed;
  if (missed > 100)
    c.record(cron_job.key, true, "TooManyMissedTimes",
             "too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew");
  if (missed > 0) after = schedule->last(after, c.now());
  // Slightly late, like the real controller, to allow for clock drift.
  if (const Time next = schedule->next(after); next != kForever) c.enqueue(cron_job.key, next - c.now() + 100ms);
  return missed > 0 ? std::optional(after) : std::nullopt;
}

/// Returns false if the Job has to wait.
bool start_job(const Object& cron_job, Time scheduled, const std::vector<Ref>& active, Context& c) {
  const WorkloadSpec& spec = workload_spec(cron_job);
  const Key key{Kind::job, cron_job.key.space,
                cron_job.key.name + '-' + std::to_string(kUnixMinutesAtStart + scheduled / 1min)};
  if (c.cache.find(key)) return true;
  if (spec.cron.concurrency == CronSpec::Concurrency::forbid && !active.empty()) {
    c.record(cron_job.key, false, "JobAlreadyActive",
             "Not starting job because prior execution is running and concurrency policy is Forbid");
    return false;
  }
  if (spec.cron.concurrency == CronSpec::Concurrency::replace)
    for (const Ref& job : active) delete_cron_child(job, c);
  c.next_stage();
  Object job{.key = key,
             .labels = spec.pod.labels,
             .owner = cron_job.as_owner(),
             .spec = Stanza::of(WorkloadSpec{.pod = spec.pod, .job = spec.job})};
  c.write({{Verb::create, Ref(std::move(job))},
           "SuccessfulCreate",
           "Created job " + key.name,
           "FailedCreate",
           "Error creating job: "});
  return true;
}

}  // namespace

void CronJobController::notice(const Change& change, Context& c) {
  enqueue_concerned(change, Kind::cron_job, c);
  const Object& job = *change.after;
  if (job.owner.kind == Kind::cron_job && change.before && is_job_finished(job) && !is_job_finished(*change.before))
    c.record(job.owner_key(), false, "SawCompletedJob",
             "Saw completed job: " + job.key.name +
                 ", condition: " + (workload_status(job).reason == kJobComplete ? "Complete" : "Failed"));
}

void CronJobController::sync(const Key& key, Context& c) {
  const Ref cron_job = c.cache.find(key);
  if (!cron_job) return;
  const CronSpec& cron = workload_spec(*cron_job).cron;
  std::vector<Ref> active;
  std::vector<Ref> complete;
  std::vector<Ref> failed;
  for (const Ref& job : children_of(*cron_job, Kind::job, c.cache))
    (!is_job_finished(*job) ? active : workload_status(*job).reason == kJobComplete ? complete : failed).push_back(job);
  WorkloadStatus status = workload_status(*cron_job);
  status.observed_generation = cron_job->generation;
  status.replicas = std::ssize(active);
  const std::optional<Time> due = cron.suspend || cron_job->is_terminating() ? std::nullopt : due_time(*cron_job, c);
  if (due && start_job(*cron_job, *due, active, c)) status.started = *due;
  // The time counts as run only if its Job was created, and old Jobs are deleted only after the status is written.
  c.write_status(*cron_job, Stanza::of(std::move(status)));
  c.plan.stages.push_back(std::exchange(c.plan.finally, {}));
  c.next_stage();
  for (const Ref& job : beyond_history(std::move(complete), cron.successful_history)) delete_cron_child(job, c);
  for (const Ref& job : beyond_history(std::move(failed), cron.failed_history)) delete_cron_child(job, c);
}

}  // namespace netsplit::kubernetes

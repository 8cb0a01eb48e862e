// Reading the time, sleeping, and timers.
#include <sched.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include "core/cli/adapters/preload/interpose.h"
#include "core/cli/adapters/preload/scheduler.h"

using namespace netsplit::preload;

namespace {

timespec current_time() {
  count_spin();
  return to_timespec(read_clock());
}

int sleep_until(Nanoseconds deadline) {
  block({.deadline = deadline});
  return 0;
}

}  // namespace

INTERPOSE int clock_gettime(clockid_t clock, timespec* result) noexcept {
  if (!is_scheduled()) return REAL(clock_gettime)(clock, result);
  *result = current_time();
  return 0;
}

INTERPOSE int gettimeofday(timeval* result, void* zone) noexcept {
  if (!is_scheduled()) return REAL(gettimeofday)(result, zone);
  const timespec now = current_time();
  *result = {now.tv_sec, now.tv_nsec / kMicrosecond};
  return 0;
}

INTERPOSE time_t time(time_t* result) noexcept {
  if (!is_scheduled()) return REAL(time)(result);
  const time_t seconds = current_time().tv_sec;
  if (result) *result = seconds;
  return seconds;
}

INTERPOSE int clock_nanosleep(clockid_t clock, int flags, const timespec* when, timespec* left) {
  if (!is_scheduled()) return REAL(clock_nanosleep)(clock, flags, when, left);
  return sleep_until(flags & TIMER_ABSTIME ? deadline_at(when) : deadline_after(when));
}

INTERPOSE int nanosleep(const timespec* duration, timespec* left) {
  return is_scheduled() ? sleep_until(deadline_after(duration)) : REAL(nanosleep)(duration, left);
}

INTERPOSE int usleep(useconds_t duration_us) {
  return is_scheduled() ? sleep_until(local_time() + duration_us * kMicrosecond) : REAL(usleep)(duration_us);
}

INTERPOSE unsigned sleep(unsigned seconds) {
  return is_scheduled() ? sleep_until(local_time() + seconds * kSecond) : REAL(sleep)(seconds);
}

INTERPOSE int pause() { return is_scheduled() ? sleep_until(kNever) : REAL(pause)(); }

INTERPOSE int sched_yield() noexcept { return is_scheduled() ? sleep_until(local_time()) : REAL(sched_yield)(); }

// The kernel's timers would fire too late in every run alike, so a right program could fail repeatably.

INTERPOSE int timerfd_create(int clock, int flags) noexcept {
  note_unsupported("timerfd_create");
  return REAL(timerfd_create)(clock, flags);
}

INTERPOSE int timer_settime(timer_t timer, int flags, const itimerspec* value, itimerspec* old) noexcept {
  note_unsupported("timer_settime");
  return REAL(timer_settime)(timer, flags, value, old);
}

INTERPOSE int setitimer(int which, const itimerval* value, itimerval* old) noexcept {
  note_unsupported("setitimer");
  return REAL(setitimer)(which, value, old);
}

INTERPOSE unsigned alarm(unsigned seconds) noexcept {
  if (seconds > 0) note_unsupported("alarm");
  return REAL(alarm)(seconds);
}

#include "core/cli/adapters/preload/scheduler.h"

#include <pthread.h>
#include <semaphore.h>

#include <algorithm>
#include <cstdlib>
#include <new>
#include <utility>

#include "core/cli/adapters/preload/interpose.h"

namespace netsplit::preload {
namespace {

constexpr int kSpinsBeforeSleep = 500;
/// A loop that is known to be busy gets fewer, or it would be no faster than in real time.
constexpr int kSpinsBetweenSleeps = 20;
/// Linux's default. It bounds the number of turns that a loop of tiny sleeps takes.
constexpr Nanoseconds kTimerSlack = 50 * kMicrosecond;

struct Thread {
  void* (*routine)(void*) = nullptr;
  void* argument = nullptr;
  RandomStream random;
  RandomStream child_seeds;
  pthread_t handle{};
  sem_t may_run{};
  pthread_mutex_t alive{};  ///< A robust mutex, which the kernel releases when the thread is gone.
  WaitFor waits_for;
  bool is_awake = true;
  int spins = 0;  ///< In this turn.
  int destructor_rounds = 0;
  Thread* next = nullptr;

  bool can_run() const { return is_awake || waits_for.deadline <= turn_time(); }
};

[[gnu::tls_model("initial-exec")]] thread_local Thread* self = nullptr;
Thread* threads = nullptr;  ///< Oldest first.
Thread* ending = nullptr;   ///< No longer in `threads`, but the C library may still be cleaning up after it.
pthread_key_t exit_key;
std::uint64_t seed = 0;
RandomStream schedule;

/// With null, the end of the list.
Thread*& link_to(const Thread* thread) {
  Thread** link = &threads;
  while (*link != thread) link = &(*link)->next;
  return *link;
}

Thread* add_thread(RandomStream& seeds) {
  void* memory = std::malloc(sizeof(Thread));  // The program may not have the C++ library.
  if (!memory) std::abort();
  auto* thread = new (memory) Thread{.random = {seeds.next()}, .child_seeds = {seeds.next()}};
  sem_init(&thread->may_run, 0, 0);
  return link_to(nullptr) = thread;
}

Thread* pick_runnable() {
  Thread* picked = nullptr;
  std::uint64_t candidates = 0;
  for (Thread* thread = threads; thread; thread = thread->next)
    if (thread->can_run() && schedule.next() % ++candidates == 0) picked = thread;
  return picked;
}

void poll_descriptors() {
  for (Thread* thread = threads; thread; thread = thread->next)
    if (const std::span<pollfd> descriptors = thread->waits_for.descriptors; !descriptors.empty())
      thread->is_awake |= REAL(poll)(descriptors.data(), descriptors.size(), 0) != 0;
}

void let_time_pass() {
  Nanoseconds deadline = kNever;
  for (Thread* thread = threads; thread; thread = thread->next) {
    deadline = std::min(deadline, thread->waits_for.deadline);
    thread->spins = 0;
  }
  if (is_node()) {
    end_turn(deadline);
  } else {
    REAL(poll)(nullptr, 0, 1);
    if (deadline != kNever) advance_clock(turn_time() + kMillisecond);
  }
  // A turn's choices do not depend on earlier turns, which shrinking may remove.
  schedule = {seed + static_cast<std::uint64_t>(turn_time() / kMillisecond)};
}

Thread* next_thread() {
  if (Thread* thread = pick_runnable()) return thread;
  for (;; let_time_pass()) {
    poll_descriptors();
    if (Thread* thread = pick_runnable()) return thread;
  }
}

void wait_until_picked(Thread* thread) {
  while (REAL(sem_wait)(&thread->may_run) != 0) {}
  if (!ending) return;
  // An ending thread frees memory. Running beside it would make addresses differ between runs.
  REAL(pthread_mutex_lock)(&ending->alive);
  REAL(pthread_mutex_unlock)(&ending->alive);
  std::free(std::exchange(ending, nullptr));
}

void become(Thread* thread) {
  pthread_mutexattr_t robust;
  pthread_mutexattr_init(&robust);
  pthread_mutexattr_setrobust(&robust, PTHREAD_MUTEX_ROBUST);
  pthread_mutex_init(&thread->alive, &robust);
  REAL(pthread_mutex_lock)(&thread->alive);
  pthread_setspecific(exit_key, thread);
  self = thread;
}

void* run_thread(void* argument) {
  auto* thread = static_cast<Thread*>(argument);
  wait_until_picked(thread);
  become(thread);
  return thread->routine(thread->argument);
}

void end_thread(void*) {
  if (!self) return;
  // The program's own thread-local destructors must run first.
  if (++self->destructor_rounds < PTHREAD_DESTRUCTOR_ITERATIONS) {
    pthread_setspecific(exit_key, self);
    return;
  }
  wake(self);
  link_to(self) = self->next;
  ending = std::exchange(self, nullptr);
  if (threads) REAL(sem_post)(&next_thread()->may_run);
}

[[gnu::constructor]] void start_scheduler() {
  const std::optional<std::uint64_t> given = connect_to_netsplit();
  if (!given) return;
  seed = *given;
  schedule = {seed};
  pthread_key_create(&exit_key, end_thread);
  pthread_atfork(nullptr, nullptr, [] { self = nullptr; });
  become(add_thread(schedule));
  self->handle = pthread_self();
}

void switch_threads() {
  const int error = errno;
  // Meanwhile a signal handler on this thread must not enter the scheduler.
  Thread* current = std::exchange(self, nullptr);
  if (Thread* next = next_thread(); next != current) {
    REAL(sem_post)(&next->may_run);
    wait_until_picked(current);
  }
  self = current;
  errno = error;
}

}  // namespace

bool is_scheduled() { return self != nullptr; }
bool has_other_threads() { return threads->next != nullptr; }
std::uint64_t process_seed() { return seed; }
RandomStream& thread_random() { return self->random; }

bool block(WaitFor what) {
  const bool is_due = what.deadline <= local_time();
  const bool is_busy_loop = is_due && ++self->spins >= kSpinsBeforeSleep;
  if (is_busy_loop)
    what.deadline = local_time() + kMillisecond;
  else
    what.deadline = is_due ? turn_time() : std::max(what.deadline, local_time() + kTimerSlack);
  self->waits_for = what;
  self->is_awake = false;
  switch_threads();
  self->waits_for = {};
  if (is_busy_loop) self->spins = kSpinsBeforeSleep - kSpinsBetweenSleeps;
  return std::exchange(self->is_awake, true);
}

int wake(const void* address, int most) {
  int woken = 0;
  for (Thread* thread = threads; thread && woken < most; thread = thread->next) {
    if (thread->is_awake || thread->waits_for.address != address) continue;
    thread->is_awake = true;
    ++woken;
  }
  return woken;
}

void yield() { block({.deadline = local_time()}); }

void count_spin() {
  if (++self->spins >= kSpinsBeforeSleep) yield();
}

}  // namespace netsplit::preload

using namespace netsplit::preload;

INTERPOSE int pthread_create(pthread_t* handle, const pthread_attr_t* attributes, void* (*routine)(void*),
                             void* argument) noexcept {
  if (!is_scheduled()) return REAL(pthread_create)(handle, attributes, routine, argument);
  Thread* thread = add_thread(self->child_seeds);
  thread->routine = routine;
  thread->argument = argument;
  if (const int error = REAL(pthread_create)(handle, attributes, run_thread, thread)) {
    link_to(thread) = thread->next;
    std::free(thread);
    return error;
  }
  thread->handle = *handle;
  return 0;
}

INTERPOSE int pthread_join(pthread_t handle, void** result) {
  if (is_scheduled()) {
    const Thread* thread = threads;
    while (thread && !pthread_equal(thread->handle, handle)) thread = thread->next;
    if (thread && thread != self) block({.address = thread});
  }
  return REAL(pthread_join)(handle, result);
}

// Locks and semaphores keep their state in the C library's objects. Only the waiting is replaced.
#include <pthread.h>
#include <semaphore.h>

#include "core/cli/adapters/preload/interpose.h"
#include "core/cli/adapters/preload/scheduler.h"

using namespace netsplit::preload;

namespace {

/// Returns an error number, or 0.
template <class Lock>
int acquire(Lock* lock, int (*try_lock)(Lock*), const timespec* until = nullptr) {
  for (;;) {
    if (const int result = try_lock(lock); result != EBUSY) return result;
    if (!block({.address = lock, .deadline = deadline_at(until)})) return ETIMEDOUT;
  }
}

int try_semaphore(sem_t* semaphore) { return sem_trywait(semaphore) == 0 ? 0 : EBUSY; }

int wait_for_signal(pthread_cond_t* condition, pthread_mutex_t* mutex, const timespec* until) {
  pthread_mutex_unlock(mutex);
  const bool was_signalled = block({.address = condition, .deadline = deadline_at(until)});
  pthread_mutex_lock(mutex);
  return was_signalled ? 0 : ETIMEDOUT;
}

}  // namespace

INTERPOSE int pthread_mutex_lock(pthread_mutex_t* mutex) noexcept {
  return is_scheduled() ? acquire(mutex, pthread_mutex_trylock) : REAL(pthread_mutex_lock)(mutex);
}

INTERPOSE int pthread_mutex_timedlock(pthread_mutex_t* mutex, const timespec* until) noexcept {
  return is_scheduled() ? acquire(mutex, pthread_mutex_trylock, until) : REAL(pthread_mutex_timedlock)(mutex, until);
}

INTERPOSE int pthread_mutex_clocklock(pthread_mutex_t* mutex, clockid_t clock, const timespec* until) noexcept {
  if (!is_scheduled()) return REAL(pthread_mutex_clocklock)(mutex, clock, until);
  return acquire(mutex, pthread_mutex_trylock, until);
}

INTERPOSE int pthread_mutex_unlock(pthread_mutex_t* mutex) noexcept {
  if (is_scheduled()) wake(mutex);
  return REAL(pthread_mutex_unlock)(mutex);
}

INTERPOSE int pthread_rwlock_rdlock(pthread_rwlock_t* lock) noexcept {
  return is_scheduled() ? acquire(lock, pthread_rwlock_tryrdlock) : REAL(pthread_rwlock_rdlock)(lock);
}

INTERPOSE int pthread_rwlock_wrlock(pthread_rwlock_t* lock) noexcept {
  return is_scheduled() ? acquire(lock, pthread_rwlock_trywrlock) : REAL(pthread_rwlock_wrlock)(lock);
}

INTERPOSE int pthread_rwlock_unlock(pthread_rwlock_t* lock) noexcept {
  if (is_scheduled()) wake(lock);
  return REAL(pthread_rwlock_unlock)(lock);
}

INTERPOSE int pthread_cond_wait(pthread_cond_t* condition, pthread_mutex_t* mutex) {
  return is_scheduled() ? wait_for_signal(condition, mutex, nullptr) : REAL(pthread_cond_wait)(condition, mutex);
}

INTERPOSE int pthread_cond_timedwait(pthread_cond_t* condition, pthread_mutex_t* mutex, const timespec* until) {
  if (!is_scheduled()) return REAL(pthread_cond_timedwait)(condition, mutex, until);
  return wait_for_signal(condition, mutex, until);
}

INTERPOSE int pthread_cond_clockwait(pthread_cond_t* condition, pthread_mutex_t* mutex, clockid_t clock,
                                     const timespec* until) {
  if (!is_scheduled()) return REAL(pthread_cond_clockwait)(condition, mutex, clock, until);
  return wait_for_signal(condition, mutex, until);
}

INTERPOSE int pthread_cond_signal(pthread_cond_t* condition) noexcept {
  if (!is_scheduled()) return REAL(pthread_cond_signal)(condition);
  wake(condition, 1);
  return 0;
}

INTERPOSE int pthread_cond_broadcast(pthread_cond_t* condition) noexcept {
  if (!is_scheduled()) return REAL(pthread_cond_broadcast)(condition);
  wake(condition);
  return 0;
}

INTERPOSE int sem_wait(sem_t* semaphore) {
  return is_scheduled() ? with_errno(acquire(semaphore, try_semaphore)) : REAL(sem_wait)(semaphore);
}

INTERPOSE int sem_timedwait(sem_t* semaphore, const timespec* until) {
  return is_scheduled() ? with_errno(acquire(semaphore, try_semaphore, until)) : REAL(sem_timedwait)(semaphore, until);
}

INTERPOSE int sem_clockwait(sem_t* semaphore, clockid_t clock, const timespec* until) {
  if (!is_scheduled()) return REAL(sem_clockwait)(semaphore, clock, until);
  return with_errno(acquire(semaphore, try_semaphore, until));
}

INTERPOSE int sem_post(sem_t* semaphore) noexcept {
  if (is_scheduled()) wake(semaphore);
  return REAL(sem_post)(semaphore);
}

#pragma once
// One thread runs at a time, so nothing in this library needs a lock. When that thread waits, the seed picks the next.
// When all wait, the turn ends.
#include <poll.h>

#include <climits>
#include <span>

#include "core/cli/adapters/preload/lockstep.h"
#include "core/cli/adapters/preload/random.h"

namespace netsplit::preload {

/// False outside Netsplit, after a fork, and in a thread that is ending. Then every call goes to the C library.
/// All other functions here require it to be true.
bool is_scheduled();
bool has_other_threads();
std::uint64_t process_seed();
/// Each thread has its own stream, so that its numbers depend neither on the schedule nor on what others draw.
RandomStream& thread_random();

/// Any one of these ends a wait.
struct WaitFor {
  const void* address = nullptr;  ///< As given to `wake`.
  std::span<pollfd> descriptors = {};
  Nanoseconds deadline = kNever;
};
/// Runs other threads meanwhile. Returns false if the deadline has passed.
bool block(WaitFor what);
/// Returns how many threads it woke.
int wake(const void* address, int most = INT_MAX);
void yield();
/// Counts a call that a busy loop would make. After many of them the thread sleeps, since time must pass for the loop to end.
void count_spin();

}  // namespace netsplit::preload

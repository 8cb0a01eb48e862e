#pragma once
#include <algorithm>
#include <cstdint>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#ifndef __EMSCRIPTEN__
#include <condition_variable>
#include <deque>
#include <exception>
#include <mutex>
#include <system_error>
#include <thread>
#endif

namespace netsplit::search {

#ifndef __EMSCRIPTEN__
/// Threads that are joined at the end of the scope.
struct JoinedThreads {
  std::vector<std::thread> threads;
  ~JoinedThreads() {
    for (std::thread& t : threads) t.join();
  }
};
#endif

/// Does the tasks [first, last) on `jobs` threads, and passes their results to `take` on the calling thread, in order. Each thread
/// creates, uses and destroys its own `make_worker()`, so a worker may hold thread-confined state. Any thread may call `stop`; once
/// it returns true, no further task begins. Returns the first task that was not done. Workers stay within a bounded distance of the
/// slowest task, which bounds the memory. An exception in a worker or in `take`, such as std::bad_alloc, ends all work and is rethrown.
template <class Result, class MakeWorker, class Take>
std::uint64_t work_in_order(std::uint64_t first, std::uint64_t last, unsigned jobs, const MakeWorker& make_worker,
                            const Take& take, const std::function<bool()>& stop) {
#ifdef __EMSCRIPTEN__
  static_cast<void>(jobs);
  auto worker = make_worker();
  for (; first < last && !stop(); ++first) take(worker(first));
  return first;
#else
  constexpr std::uint64_t kMostAhead = 4096;
  std::mutex mutex;
  std::condition_variable changed;
  std::deque<std::optional<Result>> results;  // Starts at `first`, the next to be delivered.
  std::uint64_t next = first;                 // The next task to begin.
  unsigned working = 0;
  std::exception_ptr failure;
  const auto guarded = [&](const auto& part) {
    try {
      part();
    } catch (...) {
      const std::lock_guard lock(mutex);
      failure = std::current_exception();
      changed.notify_all();
    }
  };
  const auto work = [&] {
    auto worker = make_worker();
    std::unique_lock lock(mutex);
    while (true) {
      changed.wait(lock, [&] { return failure || stop() || next >= last || next - first < kMostAhead; });
      if (failure || stop() || next >= last) break;
      const std::uint64_t task = next++;
      results.emplace_back();
      lock.unlock();
      Result result = worker(task);
      lock.lock();
      results[static_cast<std::size_t>(task - first)] = std::move(result);
      if (task == first) changed.notify_all();
    }
    if (--working == 0) changed.notify_all();
  };
  JoinedThreads joined;
  std::unique_lock lock(mutex);
  try {
    for (; working < std::max(1u, jobs); ++working) joined.threads.emplace_back(guarded, work);
  } catch (const std::system_error&) {
    // The system refuses more threads, so those already started do all the work.
    if (working == 0) throw;
  }
  while (true) {
    changed.wait(lock, [&] { return failure || working == 0 || (!results.empty() && results.front()); });
    if (failure) std::rethrow_exception(failure);
    if (results.empty()) return first;
    Result result = std::move(*results.front());
    results.pop_front();
    ++first;
    lock.unlock();
    changed.notify_all();
    guarded([&] { take(result); });
    lock.lock();
  }
#endif
}

}  // namespace netsplit::search

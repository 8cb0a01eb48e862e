#pragma once
#ifndef __EMSCRIPTEN__
#include <future>
#include <vector>
#endif

namespace netsplit::search {

/// Calls work(0) to work(threads - 1), at once where there are threads, and waits for all of them. What one of them throws,
/// such as std::bad_alloc, is thrown here.
template <class Work>
void in_parallel(unsigned threads, Work work) {
#ifdef __EMSCRIPTEN__
  for (unsigned i = 0; i < threads; ++i) work(i);
#else
  std::vector<std::future<void>> others;
  for (unsigned i = 1; i < threads; ++i) others.push_back(std::async(std::launch::async, [&work, i] { work(i); }));
  work(0U);
  for (std::future<void>& other : others) other.get();
#endif
}

}  // namespace netsplit::search

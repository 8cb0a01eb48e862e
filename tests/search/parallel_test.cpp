#include "core/search/parallel.h"

#include <atomic>
#include <catch2/catch_test_macros.hpp>
#include <new>

#include "core/search/sweep/in_order.h"

namespace netsplit::search::parallel_test {
namespace {

TEST_CASE("whichever thread runs out of memory, the caller hears of it once the others have ended") {
  for (const unsigned failing : {0u, 2u}) {
    std::atomic<int> ended{0};
    const auto work = [&](unsigned thread) {
      if (thread == failing) throw std::bad_alloc();
      ++ended;
    };
    CHECK_THROWS_AS(in_parallel(3, work), std::bad_alloc);
    CHECK(ended == 2);
  }
}

TEST_CASE("work in order ends with the exception of a worker, or of whoever takes the results") {
  for (const bool in_worker : {true, false}) {
    const auto pass = [](bool fails, std::uint64_t piece) {
      return fails && piece == 50 ? throw std::bad_alloc() : piece;
    };
    const auto make_worker = [&] { return [&](std::uint64_t piece) { return pass(in_worker, piece); }; };
    const auto take = [&](std::uint64_t piece) { pass(!in_worker, piece); };
    CHECK_THROWS_AS(work_in_order<std::uint64_t>(0, 100'000, 2, make_worker, take, [] { return false; }),
                    std::bad_alloc);
  }
}

}  // namespace
}  // namespace netsplit::search::parallel_test

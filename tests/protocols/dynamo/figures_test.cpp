// Published figures about partial quorums, failure detection and gossip, reproduced in small runs. netsplit-bench has large ones.
#include "tests/protocols/dynamo/figures.h"

#include <catch2/catch_test_macros.hpp>

#include "tests/thorough.h"

namespace netsplit::dynamo::figures_test {
namespace {

TEST_CASE("with R = W = 1 of 3 a read at once sees the write as often as at LinkedIn", "[dynamo]") {
  long_pass_only("a figure of many runs");
  CHECK(std::abs(share_seen(kLnkdSsd, {0ms}, 4000)[0] - 0.974) < 0.01);
  CHECK(std::abs(share_seen(kLnkdDisk, {0ms}, 8000)[0] - 0.439) < 0.01);
}

TEST_CASE("99.9 % of reads see the write after the delays that the paper found at LinkedIn", "[dynamo]") {
  long_pass_only("a figure of many runs");
  const auto delay = [](const Latencies& latencies, double step, const std::vector<Duration>& delays, int reads) {
    return first_delay_for(0.999, step, missing_line(delays, share_seen(latencies, delays, reads)));
  };
  CHECK(std::abs(delay(kLnkdSsd, 0.01, {1700us, 1850us, 2000us}, 50'000) / 1.85 - 1) < 0.05);
  CHECK(std::abs(delay(kLnkdDisk, 0.1, {40ms, 45ms, 50ms}, 150'000) / 45.5 - 1) < 0.05);
}

TEST_CASE("a majority of nodes that are up 99 % of the time answers as often as combinatorics says", "[dynamo]") {
  CHECK(std::abs(availability(3, 0.99) - 0.999702) < 1e-9);
  CHECK(std::abs(availability(5, 0.99) - 0.9999901494) < 1e-9);
}

TEST_CASE("a crash is noticed after 1.58 periods in the mean", "[dynamo]") {
  long_pass_only("a figure of many runs");
  CHECK(std::abs(periods_until_suspected(20, 100) - 1.58) < 0.25);
}

TEST_CASE("a rumour reaches a hundred members in about log2 n + ln n rounds", "[dynamo]") {
  long_pass_only("a figure of many runs");
  CHECK(std::abs(rounds_of_gossip(100, 10) - (std::log2(100) + std::log(100))) < 2);
}

TEST_CASE("two trees are repaired with work for what differs, and little for what doesn't", "[dynamo]") {
  const RepairCost few = Repair::of(5000, 5).run();
  const RepairCost many = Repair::of(5000, 50).run();
  CHECK((few.same && many.same));
  CHECK(few.branches <= 5 * 16 * 4 + 2);
  CHECK(many.branches <= 10 * few.branches);
  CHECK(many.exchanged <= 50 * 32);
}

}  // namespace
}  // namespace netsplit::dynamo::figures_test

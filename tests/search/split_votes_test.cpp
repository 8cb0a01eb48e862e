#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <limits>

#include "tests/search/sweep/small_sweep.h"
#include "tests/thorough.h"

// raft/split_votes, swept as its hint says, comes to figure 16 of the Raft paper (section 9.3): 1000 trials each, five
// servers, a broadcast of about 15 ms, the leader crashed at a random moment of its heartbeat interval. Not as there, all
// logs are equally long.
namespace netsplit::search::split_votes_test {
namespace {

const std::uint64_t kTrials = thorough(1000, 100);
constexpr std::int64_t kNever = std::numeric_limits<std::int64_t>::max();

/// How long each run was without a leader, sorted.
std::vector<std::int64_t> downtimes(const char* longest_timeout, std::uint64_t trials) {
  SweepPlan plan;
  plan.name = "raft/split_votes";
  plan.text = std::get<Scenario>(load_builtin(plan.name)).text;
  plan.seeds = {1, trials};
  plan.vary = {{"s2..s5/config/election_timeout_max", {longest_timeout}}};
  const SweepHeader header = header_of(std::move(plan), {});
  REQUIRE(header.figures.front().name == "downtime");
  std::vector<std::int64_t> times;
  for (const TrialResult& r : results_of(header, 2)) times.push_back(r.values.front().value_or(kNever));
  std::sort(times.begin(), times.end());
  return times;
}

}  // namespace

TEST_CASE("without randomness there is consistently no leader for over ten seconds", "[raft][paper]") {
  const auto times = downtimes("150ms", kTrials);
  const auto later = times.end() - std::lower_bound(times.begin(), times.end(), ms(10'000).count());
  // Messages take randomly long here, so a lucky run may end earlier.
  CHECK(static_cast<std::uint64_t>(later) * 100 >= kTrials * 95);
}

TEST_CASE("with five milliseconds of it the median downtime is about 287 ms", "[raft][paper]") {
  const auto times = downtimes("155ms", kTrials);
  const std::int64_t median = times[times.size() / 2];
  INFO("median " << median / 1'000 << " us");
  // The interval of the median of 1000 trials is about 3 % to both sides; the rest is for what the paper doesn't tell.
  CHECK(median > ms(287 * 85 / 100).count());
  CHECK(median < ms(287 * 115 / 100).count());
}

TEST_CASE("with fifty milliseconds the worst trial is near 513 ms", "[raft][paper]") {
  const auto times = downtimes("200ms", kTrials);
  INFO("worst " << times.back() / 1'000 << " us");
  CHECK(times.back() > ms(513 / 2).count());
  CHECK(times.back() < ms(513 * 3 / 2).count());
}

}  // namespace netsplit::search::split_votes_test

// Who is not well gets nothing, and what it would have got goes to all others alike: not to its neighbour alone.
#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "core/protocols/parts/service/breaker.h"
#include "tests/protocols/service/lab.h"

namespace netsplit::service::balance_test {
namespace {

constexpr double kRequests = 10'000;

/// How many of the requests each of the eight servers gets; s3 and s4 are drained from the start.
std::vector<double> shares(const std::string& balance, const char* work = "2ms") {
  const World world = run(
      fmt::format(
          R"({{"name": "c", "role": "service.client", "config": {{"servers": ["lb"], "rate": 1000, "most": {}, "start": "100ms", "keys": 1000000}}}},
        {{"name": "lb", "role": "load_balancer", "config": {{"backends": ["s1..s8"], "balance": {}}}}},
        {{"name": "s1..s8", "role": "service", "config": {{"steps": [{{"do": "wait", "time": "{}"}}]}}}})",
          kRequests, balance, work),
      15s, R"("network": {"default": {"latency": "1ms"}}, "faults": [
        {"at": "0s", "do": "tell", "node": "lb", "request": {"drain": {"server": "s3"}}},
        {"at": "0s", "do": "tell", "node": "lb", "request": {"drain": {"server": "s4"}}}])");
  std::vector<double> came;
  for (int i = 1; i <= 8; ++i) came.push_back(static_cast<double>(service(world, fmt::format("s{}", i)).came));
  CHECK((came[2] == 0 && came[3] == 0));
  came.erase(came.begin() + 2, came.begin() + 4);
  return came;
}

/// Pearson's: the sum of (found - expected)^2 / expected, where all six should have the same.
double chi_square(const std::vector<double>& came) {
  const double expected = kRequests / static_cast<double>(came.size());
  double sum = 0;
  for (const double n : came) sum += (n - expected) * (n - expected) / expected;
  INFO(fmt::format("{}", fmt::join(came, " ")));
  CHECK(sum >= 0);
  return sum;
}

}  // namespace

TEST_CASE("one and two random choices are among those that are well, and alike") {
  // With five degrees of freedom, 99.9 % of fair draws stay below 20.5. Double load for one neighbour gives over 1000.
  CHECK(chi_square(shares(R"("random")")) < 20.5);
  CHECK(chi_square(shares(R"("two_choices")")) < 20.5);
  CHECK(chi_square(shares(R"("two_choices")", "0s")) < 20.5);
}

TEST_CASE("those who are well take turns") {
  CHECK(chi_square(shares(R"("round_robin")")) < 0.01);
  CHECK(chi_square(shares(R"("weighted")")) < 0.01);
  CHECK(chi_square(shares(R"("least_outstanding")")) < 1);
}

TEST_CASE("the keys of a server that is not well go to all others by their hashes") {
  const auto most = [](const std::string& balance) {
    const std::vector<double> came = shares(balance);
    return *std::max_element(came.begin(), came.end()) / (kRequests / static_cast<double>(came.size()));
  };
  CHECK(most(R"("ring_hash", "virtual_nodes": 1000)") < 1.12);
  CHECK(most(R"("maglev")") < 1.12);
}

TEST_CASE("where only servers without weight are left, they take turns") {
  const World world = run(
      R"({"name": "c", "role": "service.client", "config": {"servers": ["s1..s3"], "rate": 100, "most": 1000, "balance": "weighted",
        "weights": [{"of": ["s1", "s2"], "weight": 0}], "eject_after": 1, "eject_for": "1h"}},
      {"name": "s1..s2", "role": "service"}, {"name": "s3", "role": "service", "config": {"errors": 1}})",
      20s);
  CHECK(service(world, "s3").came == 1);
  CHECK((service(world, "s1").came > 498 && service(world, "s2").came > 498));
}

TEST_CASE("decorrelated jitter draws each wait from the base to three times the last, the first one too") {
  // Brooker, "Exponential backoff and jitter": sleep = min(cap, random(base, previous * 3)), where previous begins as the base.
  CallPolicy p;
  p.backoff = Backoff::decorrelated;
  p.backoff_base = 100ms;
  p.backoff_cap = 1s;
  const auto range = [&](std::uint32_t retry, Duration last) {
    const BackoffRange r = backoff(p, retry, last);
    CHECK(r.lo == 100ms);
    return std::pair(r.hi, r.beyond);
  };
  CHECK(range(1, 0ms) == std::pair<Duration, Duration>(300ms, 0ms));
  CHECK(range(2, 250ms) == std::pair<Duration, Duration>(750ms, 0ms));
  CHECK(range(3, 1s) == std::pair<Duration, Duration>(1s, 2s));  // two thirds of these draws are cut to the cap
}

TEST_CASE("clients that fail together come back one by one with decorrelated jitter, and none later than the cap") {
  // The server forgets all that it has, and is there again at once: 300 requests time out together.
  const auto came_back = [](Duration until) {
    const World world = run(
        R"({"name": "c", "role": "service.client", "config": {"rate": 1000000, "most": 300, "attempts": 2, "timeout": "200ms",
          "backoff": "decorrelated", "backoff_base": "100ms", "backoff_cap": "250ms"}},
        {"name": "s", "role": "service", "config": {"steps": [{"do": "wait", "time": "50ms"}]}})",
        until,
        R"("network": {"default": {"latency": "1ms"}}, "faults": [{"at": "20ms", "do": "crash", "node": "s", "for": "1ms"}])");
    return client(world, "c").caller.retries == 300 ? service(world, "s").came : 0;
  };
  // They give up after 200 ms and wait for 100 to 300 ms, of which a quarter is cut to 250.
  CHECK(came_back(301ms) <= 5);
  CHECK((came_back(376ms) > 85 && came_back(376ms) < 140));
  CHECK((came_back(450ms) > 200 && came_back(450ms) < 250));
  CHECK(came_back(453ms) == 300);
}

}  // namespace netsplit::service::balance_test

#include "web/model/knob_scale.h"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>

namespace netsplit::knob_scale_test {
namespace {

Knob knob(Knob::Kind kind, std::int64_t value, std::int64_t lo, std::int64_t hi) {
  Knob k;
  k.kind = kind;
  k.value = value;
  k.at_least = lo;
  k.at_most = hi;
  return k;
}
const Knob kTimeout = knob(Knob::Kind::duration, 400'000'000, 1'000, 86'400'000'000'000);
const Knob kAttempts = knob(Knob::Kind::whole, 4, 1, 100);
const Knob kLoss = knob(Knob::Kind::share, 10'000'000, 0, 1'000'000'000);
const Knob kBandwidth = knob(Knob::Kind::bandwidth, 10'000'000, 0, 1'000'000'000'000);

bool has(const std::vector<std::int64_t>& stops, std::int64_t value) {
  return std::find(stops.begin(), stops.end(), value) != stops.end();
}

}  // namespace

TEST_CASE("a setting with a product's own name keeps it") {
  Knob knob;
  knob.name = "min.insync.replicas";
  CHECK(knob_name(knob) == "min.insync.replicas");
  CHECK(knob_title(knob) == "min.insync.replicas");
  knob.name = "max_receives";
  CHECK(knob_title(knob) == "Max receives");
}

TEST_CASE("values are told as people read them, and written as a scenario has them") {
  CHECK(knob_words(kTimeout, kTimeout.value) == "400 ms");
  CHECK(json_of(knob_value(kTimeout, kTimeout.value)) == "\"400ms\"");
  CHECK(knob_words(kAttempts, 4) == "4");
  CHECK(knob_words(kLoss, kLoss.value) == "1 %");
  CHECK(json_of(knob_value(kLoss, kLoss.value)) == "0.01");
  CHECK(knob_words(kBandwidth, kBandwidth.value) == "10 Mbit/s");
  CHECK(json_of(knob_value(kBandwidth, 0)) == "\"unlimited\"");
}

TEST_CASE("what is typed without a unit is in the one that stands there") {
  CHECK(typed_value(kTimeout, "250") == 250'000'000);
  CHECK(typed_value(kTimeout, " 2 s ") == 2'000'000'000);
  CHECK(typed_value(kLoss, "5") == 50'000'000);
  CHECK(typed_value(kLoss, "2.5 %") == 25'000'000);
  CHECK(typed_value(kBandwidth, "3") == 3'000'000);
  CHECK(typed_value(kAttempts, "7") == 7);
  CHECK_FALSE(typed_value(kLoss, "5 %/s"));
  CHECK_FALSE(typed_value(kAttempts, "7k"));
  CHECK_FALSE(typed_value(kAttempts, "0"));
  CHECK_FALSE(typed_value(kAttempts, "101"));
  CHECK_FALSE(typed_value(kAttempts, "many"));
  CHECK_FALSE(typed_value(kTimeout, ""));
  CHECK_FALSE(typed_value(kTimeout, "-1 s"));
}

TEST_CASE("a slider stops at round values around the one that is there, within the limits") {
  const auto attempts = knob_stops(kAttempts);
  for (std::int64_t n = 1; n <= 10; ++n) CHECK(has(attempts, n));
  CHECK(attempts.front() == 1);
  CHECK(attempts.back() <= 100);
  const auto timeout = knob_stops(kTimeout);
  CHECK(has(timeout, 100'000'000));
  CHECK(has(timeout, 1'000'000'000));
  CHECK(timeout.size() < 60);
  CHECK(std::is_sorted(timeout.begin(), timeout.end()));
  CHECK(next_stop(timeout, 400'000'000, 1) == 500'000'000);
  CHECK(next_stop(timeout, 400'000'000, -1) == 300'000'000);
  CHECK(next_stop(attempts, attempts.back(), 1) == attempts.back());
  CHECK(has(knob_stops(kLoss), 0));
}

TEST_CASE("any moment of the run is as likely for a fault") {
  Knob at = knob(Knob::Kind::duration, 10'000'000'000, 0, 60'000'000'000);
  at.even = true;
  const auto stops = knob_stops(at);
  CHECK(stops.front() == 0);
  CHECK(stops.back() == 60'000'000'000);
  CHECK(stops[1] - stops[0] == stops[9] - stops[8]);
}

}  // namespace netsplit::knob_scale_test

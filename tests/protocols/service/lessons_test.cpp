// What the lessons about services say is to be expected, beside what comes of their runs. How near theory is met by long runs
// is in figures_test.cpp; a lesson's run is short, and has to come near enough for a reader to believe it.
#include <cmath>

#include "tests/protocols/service/measured.h"

namespace netsplit::service::lessons_test {
namespace {

constexpr double kMs = 1e6;

bool near(std::int64_t value, double expected, double share) {
  INFO("measured " << value << ", expected " << expected);
  const bool is = std::abs(static_cast<double>(value) / expected - 1) < share;
  CHECK(is);
  return is;
}

}  // namespace

TEST_CASE("the busier a server of a lesson is the longer it takes, as an M/M/1 queue does") {
  const Measured lesson("services/nearly_busy");
  near(lesson["time at s50"], 20 * kMs, 0.03);
  near(lesson["time at s80"], 50 * kMs, 0.06);
  near(lesson["time at s90"], 100 * kMs, 0.1);
}

TEST_CASE("one line for four servers takes what Erlang's formula says, and the shortest line little more") {
  const Measured lesson("services/one_line");
  near(lesson["by chance"], 100.2 * kMs, 0.1);
  near(lesson["one line"], 29.9 * kMs, 0.1);
  CHECK(lesson["to the shortest"] > lesson["one line"]);
  CHECK(lesson["to the shortest"] < lesson["by chance"] / 2);
}

TEST_CASE("a second look makes the fullest of a lesson's hundred counters as full as is known") {
  const Measured lesson("services/two_choices");
  CHECK((lesson["fullest of one choice"] >= 4 && lesson["fullest of one choice"] <= 5));
  CHECK((lesson["fullest of two choices"] >= 2 && lesson["fullest of two choices"] <= 3));
  near(lesson["sale over, one choice"], 1960 * kMs, 0.15);
  near(lesson["sale over, two choices"], 1230 * kMs, 0.1);
}

TEST_CASE("a ring of a lesson spreads the load to within one over the root of its points") {
  const Measured lesson("services/hash_ring");
  near(lesson["spread, 1 point"], 1000, 0.4);
  near(lesson["spread, 100 points"], 100, 0.25);
  near(lesson["spread, 1000 points"], 38, 0.25);  // with the chance of 2500 requests for each server
  near(lesson["spread, Maglev"], 21, 0.25);
}

TEST_CASE("of a lesson's requests to a hundred leaves 63.4 % meet a slow one") {
  near(Measured("services/tail_at_scale")["mean latency"], 0.634 * 1000 * kMs + 0.366 * 15 * kMs, 0.05);
}

TEST_CASE("three layers that try four times ask 64 times for a click, and a single one four times") {
  const Measured lesson("services/sixty_four_calls");
  const Measured cured("services/sixty_four_calls_cured");
  CHECK(lesson["calls for one click"] == 64);
  CHECK(cured["calls for one click"] == 4);
}

TEST_CASE("those who wait for the same time come in waves, and jitter parts them") {
  const Measured lesson("services/in_step");
  const std::int64_t in_step = lesson["all in, in step"];
  CHECK(in_step > 5 * lesson["all in, full jitter"]);
  CHECK(in_step > 5 * lesson["all in, decorrelated"]);
}

TEST_CASE("draining before a restart loses nobody") {
  const Measured lesson("services/new_version");
  const Measured cured("services/new_version_cured");
  CHECK(lesson["people without an answer"] > 100);
  CHECK(cured["people without an answer"] == 0);
}

TEST_CASE("machines that are there or come soon turn fewer people away than those that come late", "[full]") {
  const std::int64_t late = Measured("services/too_late")["turned away"];
  CHECK(late > 3 * Measured("services/too_late_cured")["turned away"]);
}

TEST_CASE(
    "in a lesson the way to a neighbour costs more than the way to the next building, and most of it by the piece") {
  constexpr double kCent = 1e7;
  const Measured lesson("fallacies/public_address");
  // Sixty answers a second of 500 bytes, three of 10,000, and twenty of 20,000, for a hundred seconds.
  near(lesson["stock's bill"], (6000 * 2e-6 + 0.003 * 0.09) * 100 * kCent, 0.05);
  near(lesson["ledger's bill"], (300 * 2e-6 + 0.003 * 0.09) * 100 * kCent, 0.1);
  near(lesson["archive's bill"], 0.04 * 0.02 * 100 * kCent, 0.05);
}

}  // namespace netsplit::service::lessons_test

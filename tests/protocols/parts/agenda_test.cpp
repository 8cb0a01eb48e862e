#include "core/protocols/parts/agenda.h"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <tuple>

namespace netsplit::agenda_test {

TEST_CASE("an agenda lies in memory as the standard library's heap does, by which links were hashed") {
  const auto later = [](const Agenda::Entry& a, const Agenda::Entry& b) {
    return std::tie(a.at, a.what, a.slot, a.serial) > std::tie(b.at, b.what, b.slot, b.serial);
  };
  Rng rng{6};
  Agenda agenda;
  std::vector<Agenda::Entry> model;
  for (std::uint32_t round = 0; round < 12'000; ++round) {
    if (model.empty() || rng.below(100) < (round % 4'000 < 1'500 ? 70u : 35u)) {
      model.push_back({rng.between(0ns, 50ns), static_cast<std::uint32_t>(rng.below(2)), 0, round});
      agenda.add(model.back());
      std::push_heap(model.begin(), model.end(), later);
    } else {
      Agenda::Entry taken;
      REQUIRE_FALSE(agenda.take(model.front().at - 1ns, taken));
      REQUIRE(agenda.take(model.front().at, taken));
      REQUIRE(taken == model.front());
      std::pop_heap(model.begin(), model.end(), later);
      model.pop_back();
    }
    REQUIRE(agenda.heap == model);
  }
}

}  // namespace netsplit::agenda_test

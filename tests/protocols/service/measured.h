#pragma once
#include <catch2/catch_test_macros.hpp>
#include <string>

#include "core/scenario/scenario.h"
#include "core/timeline/measure.h"
#include "tests/thorough.h"

namespace netsplit::service {

inline Scenario built_in(std::string_view name) {
  auto found = load_builtin(name);
  if (const auto* error = std::get_if<InputError>(&found)) FAIL(error->line());
  return std::get<Scenario>(std::move(found));
}

/// What one run of a built-in scenario gives for all that it measures.
class Measured {
 public:
  explicit Measured(std::string_view scenario) : scenario_(built_in(scenario)), measurement_(scenario_, measures()) {
    long_pass_only("every build has the hash of this run, so the same figures");
    while (!measurement_.advance(1'000'000)) {}
  }
  std::int64_t operator[](std::string_view name) const { return amount(name).number; }
  /// "holds", "broken", "nobody".
  std::string word(std::string_view name) const { return amount(name).word; }

 private:
  Amount amount(std::string_view name) const {
    for (std::size_t i = 0; i < scenario_.measures.size(); ++i) {
      if (scenario_.measures[i].name != name) continue;
      const auto amount = measurement_.amount(i);
      REQUIRE(amount);
      return *amount;
    }
    FAIL("nothing is measured as " << name);
    return {};
  }
  std::vector<Measure> measures() const {
    std::vector<Measure> all;
    for (const NamedMeasure& m : scenario_.measures) all.push_back(m.measure);
    return all;
  }

  Scenario scenario_;
  Measurement measurement_;
};

}  // namespace netsplit::service

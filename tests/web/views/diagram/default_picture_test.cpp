// The picture of a scenario that has none of its own.
#include <catch2/catch_test_macros.hpp>
#include <catch2/generators/catch_generators.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "core/scenario/teaching/default_diagram.h"
#include "tests/runnable.h"
#include "tests/sample.h"
#include "tests/web/views/diagram/easel.h"

namespace netsplit::default_picture_test {

using Catch::Matchers::ContainsSubstring;

TEST_CASE("a system opens with the picture of what it holds, also on a phone", "[full]") {
  struct Case {
    const char* scenario;
    DiagramKind kind;
    Time at;
    const char* said;
  };
  const Case c = GENERATE(Case{"services/nearly_busy", DiagramKind::queue, ms(2000), "in use"},
                          Case{"templates/shop", DiagramKind::queue, ms(500), "in use"},
                          Case{"kafka/where_does_it_go", DiagramKind::log, ms(8000), "orders-0"},
                          Case{"kubernetes/yaml_to_pod", DiagramKind::boxes, ms(25'000), "holds"},
                          Case{"mesh/istio_and_linkerd", DiagramKind::queue, ms(1000), "passes a proxy"},
                          Case{"agreement/lying_leader", DiagramKind::log, ms(1000), "log"});
  INFO(c.scenario);
  Scenario scenario = Easel::load(c.scenario);
  REQUIRE(default_diagram(scenario.spec.hosts) == c.kind);
  Easel easel;
  easel.open(std::move(scenario), c.kind);
  for (const Point size : {Point{1240, 560}, Point{378, 480}}) {
    easel.draw(c.at, size);
    CHECK_THAT(easel.said(), ContainsSubstring(c.said));
  }
}

TEST_CASE("a default picture has words for a screen reader, and none of its texts overlap", "[full]") {
  Easel easel;
  for (const EmbeddedScenario& embedded : sample_of(runnable_scenarios(), 30, 200)) {
    Scenario scenario = std::get<Scenario>(load_scenario(embedded.text, embedded.name));
    const std::optional<DiagramKind> kind = default_diagram(scenario.spec.hosts);
    if (!kind) continue;
    easel.open(std::move(scenario), *kind);
    easel.timeline().seek(easel.to / 2, 3000);
    for (const Point size : {Point{1240, 560}, Point{378, 480}}) {
      INFO(embedded.name << " at a width of " << size.x);
      const diagram::Meaning& meaning = easel.draw(easel.timeline().world().now(), size);
      CHECK(meaning.sentences.size() + meaning.marks.size() > 0);
      for (const std::string& fault : easel.unreadable()) CHECK_THAT(fault, ContainsSubstring("is cut off"));
    }
  }
}

}  // namespace netsplit::default_picture_test

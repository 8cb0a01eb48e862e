#include "web/model/draw/application_layout.h"

#include <catch2/catch_test_macros.hpp>

namespace netsplit::application_layout_test {

TEST_CASE("callers stand above those that they call, and no arrow runs behind a box") {
  const ApplicationLayout layout(Application{
      .workloads = {{.name = "db"}, {.name = "api", .calls = {0}}, {.name = "web", .calls = {1}}, {.name = "alone"}}});
  REQUIRE(layout.calls.size() == 2);
  for (std::size_t i = 0; i < layout.calls.size(); ++i) {
    CHECK(layout.boxes[layout.calls[i].from].max.y < layout.boxes[layout.calls[i].to].min.y);
    for (const Box& box : layout.boxes) CHECK_FALSE(box.contains(layout.curves[i].at(0.5f)));
  }
  CHECK(ApplicationLayout(Application{}).boxes.empty());
}

}  // namespace netsplit::application_layout_test

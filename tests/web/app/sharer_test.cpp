#include <catch2/catch_test_macros.hpp>

#include "tests/web/app/desk.h"

namespace netsplit::sharer_test {

TEST_CASE("the share sheet lists the user's files in a link, and not those of a built-in scenario", "[full]") {
  Desk desk;
  REQUIRE(desk.app->open_named("kubernetes/your_manifests"));
  desk.app->show("share");
  desk.rest();
  CHECK(!desk.has_widget("share.private"));
  REQUIRE(desk.app->files().open_anything(
      "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {containers: [{name: a, image: a}]}\n", "pod.yaml"));
  desk.app->show("share");
  desk.rest();
  CHECK(desk.has_widget("share.private"));
}

}  // namespace netsplit::sharer_test

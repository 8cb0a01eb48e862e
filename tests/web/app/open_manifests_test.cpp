// Manifests, pasted on the page: they go into a run, and a wrong field is named.
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <string>

#include "tests/web/app/hands.h"

namespace netsplit::open_manifests_test {

using Catch::Matchers::ContainsSubstring;

TEST_CASE("the badge is never green for manifests that do not start, and a click on it explains the moment shown") {
  const std::string pod =
      "apiVersion: v1\nkind: Pod\nmetadata: {name: web, labels: {app: web}}\nspec:\n  containers:\n  - name: a\n    "
      "image: web\n";
  const std::string too_large = pod + "    resources: {requests: {memory: 900Gi}}\n";
  const std::string wrong_selector =
      pod +
      "---\napiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {selector: {app: wbe}, ports: [{port: 80}]}\n";
  for (const std::string& manifests : {too_large, wrong_selector}) {
    INFO(manifests);
    Desk desk;
    REQUIRE(desk.app->files().open_anything(manifests, "web.yaml"));
    const auto go_to = [&](Duration at) {
      desk.app->seek_to(at);
      desk.arrive();
      desk.rest(2);
    };
    for (const int second : {0, 3, 8, 13, 17, 30, 1}) {
      go_to(std::chrono::seconds{second});
      INFO(second);
      CHECK_THAT(desk.state("verdict"), ContainsSubstring("Not ready") || ContainsSubstring("Nothing has started") ||
                                            ContainsSubstring("Down since"));
    }
    go_to(std::chrono::seconds{100});
    const std::string verdict = desk.state("verdict");
    CHECK_THAT(verdict,
               ContainsSubstring(manifests == too_large ? "pod/web has 0 of 1" : "service/web has no endpoint") &&
                   ContainsSubstring("Down since"));
    desk.click("top.verdict");
    desk.rest(3);
    CHECK(desk.state("verdict") == verdict);
  }
}

TEST_CASE("the notice about pasted manifests leaves the scrubber free, and stays in its place") {
  std::string manifests;
  for (const std::string name : {"frontend", "cartservice", "checkoutservice", "currencyservice", "emailservice"})
    manifests += "---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {name: " + name +
                 "}\nspec:\n  selector: {matchLabels: {app: " + name +
                 "}}\n  template:\n    metadata: {labels: {app: " + name +
                 "}}\n    spec: {containers: [{name: a, image: web, env: [{name: A, value: b}]}]}\n";
  for (const ImVec2 size : {ImVec2{1280, 800}, ImVec2{1100, 640}, kPhone}) {
    INFO(size.x << " by " << size.y);
    Desk desk({}, nullptr, size);
    REQUIRE(desk.app->files().open_anything(manifests, "shop.yaml"));
    desk.rest(6);
    const Rect notice = desk.widget("notice");
    const Rect scrubber = desk.widget("scrubber");
    CHECK((notice.max.y <= scrubber.min.y || notice.min.y >= scrubber.max.y));
    for (int i = 0; i < 4; ++i) {
      desk.frame();
      CHECK(desk.widget("notice").min.y == notice.min.y);
    }
  }
}

TEST_CASE("a warning comes first in the notice and is whole, in either order of the files") {
  const std::string app = R"(apiVersion: v1
kind: Pod
metadata: {name: reviews, labels: {app: reviews}}
spec: {containers: [{name: a, image: "reviews:1"}]}
---
apiVersion: v1
kind: Service
metadata: {name: reviews}
spec: {selector: {app: reviews}, ports: [{name: http, port: 80}]}
---
apiVersion: networking.istio.io/v1
kind: DestinationRule
metadata: {name: reviews}
spec: {host: reviews, subsets: [{name: v1}]}
)";
  const std::string route = R"(apiVersion: networking.istio.io/v1
kind: VirtualService
metadata: {name: reviews}
spec: {hosts: [reviews], http: [{route: [{destination: {host: reviews, subset: v3}}]}]}
)";
  for (const bool route_first : {false, true}) {
    Desk desk({}, nullptr, kPhone);
    REQUIRE(desk.app->files().open_anything(route_first ? route : app, "first.yaml"));
    desk.rest(3);
    REQUIRE(desk.app->files().open_anything(route_first ? app : route, "second.yaml"));
    desk.rest(3);
    const std::string notice = desk.state("notice");
    CHECK_THAT(notice, ContainsSubstring("Warning: VirtualService default/reviews"));
    CHECK_THAT(notice, ContainsSubstring(R"(defines the subset "v3"; did you mean "v1"?)"));
    CHECK(notice.find("did you mean") < notice.find("Now in use"));
    desk.app->seek_to(50s);
    desk.arrive();
    desk.rest(20);
    CHECK_THAT(desk.state("verdict"), ContainsSubstring(R"(did you mean "v1"?)") && !ContainsSubstring("?."));
  }
}

TEST_CASE("without motion, pasted manifests stand where their pods can be seen, beside a short notice") {
  Desk desk({.reduced_motion = true});
  REQUIRE(desk.app->files().open_anything(
      "apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec: {containers: [{name: a, image: web}]}\n", "pod.yaml"));
  desk.rest(3);
  CHECK_THAT(desk.state("notice"), ContainsSubstring("Now in use: pod/web") && !ContainsSubstring("faults/0/node"));
  desk.arrive();
  CHECK(desk.read("host", "/finished") == "true");
}

TEST_CASE("pasted manifests open a run of Kubernetes, and further ones go into that") {
  const std::string pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec:\n  containers:\n  - name: a\n";
  Desk desk;
  REQUIRE(desk.app->files().open_anything(pod + "    image: web\n    env: [{name: A, value: b}]\n", "pod.yaml"));
  desk.rest(3);
  CHECK_THAT(desk.state("notice"), ContainsSubstring("pod/web") && ContainsSubstring("Not modelled: 1."));
  // The settings of Kafka in a ConfigMap are no .properties file.
  REQUIRE(desk.app->files().open_anything(
      "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: kafka}\ndata:\n  a: |\n    acks=all\n", "pasted"));
  desk.rest(3);
  CHECK_THAT(desk.state("notice"), ContainsSubstring("None of these objects") && ContainsSubstring("Not modelled: 2."));
  CHECK_FALSE(desk.app->files().open_anything(pod + "    imgae: web\n", "pod.yaml"));
  desk.rest(3);
  CHECK_THAT(desk.state("notice"), ContainsSubstring("line 7") && ContainsSubstring("imgae: unknown field"));
}

}  // namespace netsplit::open_manifests_test

// A Compose file or manifests, dropped on the page. NETSPLIT_SHOTS=FOLDER saves pictures of the screen.
#include <catch2/matchers/catch_matchers_string.hpp>
#include <cstdlib>
#include <fstream>

#include "tests/formats/drawing/generated_system.h"
#include "tests/web/views/draw/designer.h"
#include "web/base/raster/raster.h"
#include "web/views/export/bitmap.h"

namespace netsplit::open_drawing_test {
namespace {

using Catch::Matchers::ContainsSubstring;

constexpr char kShop[] = R"(services:
  proxy: {image: nginx, ports: ["80:80"], depends_on: [web]}
  web:
    build: .
    environment: &settings {DATABASE_URL: "postgres://shop:${PASSWORD:-hunter2}@db/shop", BROKER_URL: "amqp://jobs"}
    deploy: {replicas: 2, resources: {limits: {cpus: 1}}}
  mailer: {build: ., command: celery worker, environment: *settings}
  jobs: {image: "rabbitmq:4"}
  db: {image: "postgres:17"}
  grafana: {image: grafana/grafana}
)";

struct DropDesk : design_test::Designer {
  explicit DropDesk(ImVec2 size = {1280, 800}) : Designer(design_test::kSmallService, size) {}

  void drop(const std::string& text, const char* name) {
    REQUIRE(app->files().open_anything(text, name));
    arrive();
    rest();
  }

  void shoot(const std::string& name) {
    const char* folder = std::getenv("NETSPLIT_SHOTS");
    if (!folder) return;
    const ImVec2 size = ImGui::GetIO().DisplaySize;
    Bitmap bitmap{static_cast<std::size_t>(size.x), static_cast<std::size_t>(size.y), {}};
    std::vector<ImU32> pixels(bitmap.width * bitmap.height);
    raster::paint(*ImGui::GetDrawData(), app->theme().colours.background, pixels, static_cast<int>(size.x));
    for (const ImU32 pixel : pixels)
      for (unsigned shift = 0; shift < 24; shift += 8) bitmap.rgb.push_back(static_cast<unsigned char>(pixel >> shift));
    std::ofstream(std::string(folder) + '/' + name + ".png", std::ios::binary) << png_of(bitmap);
  }
};

}  // namespace

TEST_CASE("a pasted Compose file runs as a drawing, whose boxes show and change what was assumed", "[drawn]") {
  DropDesk desk;
  desk.drop(kShop, "pasted");
  CHECK(desk.state("drawing") == "true");
  CHECK(desk.shown("design.served") == "100 %");
  CHECK_THAT(desk.text(), !ContainsSubstring("hunter2"));
  desk.shoot("opened");
  desk.pause();
  desk.go_to(10s);
  desk.wait_for_estimate();
  desk.idle(12);
  desk.shoot("import");
  CHECK(desk.shown("design.served") == "100 %");
  CHECK(desk.shown("part.forecast").ends_with(", assumed"));
  CHECK(desk.shown("design.dollars").starts_with("over $"));
  CHECK(desk.shown("part.price.db").empty());
  CHECK(desk.widgets("part.assumed.web.").size() == 1);
  desk.clicks({"part.assumed.db.1 core"});
  desk.shoot("menu");
  desk.clicks({"assumed.4 cores"});
  CHECK(desk.shown("part.assumed.db") == "1 ms");
  CHECK_FALSE(desk.shown("part.price.db").empty());
  desk.clicks({"part.mailer"});
  desk.shoot("form");
  desk.clicks({"draw.confirm"});
  CHECK(desk.widgets("part.assumed.mailer.").empty());
  desk.clicks({"part.db", "parts.crash"});
  desk.go_to(25s);
  CHECK(desk.shown("design.served") == "0 %");
}

TEST_CASE("the tabs are on a small screen, and on a phone", "[drawn]") {
  for (const ImVec2 size : {ImVec2{944, 580}, kPhone}) {
    DropDesk desk(size);
    desk.app->set_dark(size.x > 900);
    desk.drop(kShop, "compose.yaml");
    desk.shoot(size.x > 900 ? "small" : "phone");
    CHECK(desk.shown("part.assumed.web") == "5 ms");
  }
}

TEST_CASE("a dropped folder is read as docker compose reads it, or else for its manifests", "[drawn]") {
  DropDesk desk;
  REQUIRE(desk.app->files().open_several(
      {{"shop/compose.yaml", "services:\n  a: {image: '${STORE}'}\n  b: {image: b, env_file: env/b.env}\n"},
       {"shop/compose.override.yaml", "services:\n  b: {ports: ['80:80']}\n"},
       {"shop/compose.test.yaml", "services:\n  c: {image: c}\n"},
       {"shop/.env", "STORE=mysql\n"},
       {"shop/env/b.env", "DB_HOST=a\n"}}));
  CHECK(desk.size_at("/nodes") == 3);
  CHECK(desk.json("/nodes/2/role") == "\"mysql.server\"");
  GeneratedSystem system(1, 5);
  REQUIRE(desk.app->files().open_several({{"k8s/base/all.yaml", system.manifests()}, {"k8s/values.yaml", "a: b\n"}}));
  CHECK(desk.size_at("/nodes") == 6);
  CHECK_FALSE(desk.app->files().open_several({{"k8s/values.yaml", "a: b\n"}}));
  desk.rest();
  CHECK_THAT(desk.state("notice"), ContainsSubstring("without a Compose file or manifests"));
}

TEST_CASE("manifests add up to one drawing, and alert rules take them to their cluster", "[drawn]") {
  DropDesk desk;
  desk.drop(GeneratedSystem(1, 3).manifests(), "a.yaml");
  desk.drop(GeneratedSystem(2, 3).manifests(), "b.yaml");
  CHECK(desk.state("drawing") == "true");
  CHECK(desk.size_at("/nodes") == 8);
  desk.drop("groups:\n- name: a\n  rules:\n  - {alert: Down, expr: up == 0}\n", "rules.yaml");
  CHECK_THAT(desk.text(), ContainsSubstring("kubernetes.kubectl"));
  desk.idle(4);
  CHECK(desk.state("drawing") == "false");
  CHECK(desk.has_widget("pane.lower"));  // It has the dashboard, which tells what the rules do.
}

TEST_CASE("fifty services fit the screen with their names, and no box covers another", "[drawn]") {
  DropDesk desk;
  GeneratedSystem system(7, 50);
  desk.drop(system.compose(), "compose.yaml");
  desk.pause();
  desk.go_to(5s);
  desk.idle(12);
  desk.shoot("fifty");
  std::vector<Rect> boxes;
  for (const GeneratedSystem::Part& part : system.parts) {
    const Rect box = desk.widget("part." + part.name);
    CHECK(box.width() >= 65);
    for (const Rect& other : boxes)
      CHECK((box.min.x >= other.max.x || box.max.x <= other.min.x || box.min.y >= other.max.y ||
             box.max.y <= other.min.y));
    boxes.push_back(box);
  }
}

}  // namespace netsplit::open_drawing_test

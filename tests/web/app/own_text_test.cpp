// A scenario in YAML stays the author's text, whatever is done with it in the page.
#include <catch2/matchers/catch_matchers_string.hpp>

#include "tests/web/views/draw/designer.h"
#include "web/base/own_scenarios.h"

namespace netsplit::own_text_test {
namespace {

using Catch::Matchers::ContainsSubstring;
using Catch::Matchers::StartsWith;

constexpr char kShop[] = R"(# The shop, as we run it.
version: 3
until: 30s
view: {layout: parts, speed: 1}
nodes:
  - name: users  # Measured in May.
    role: service.client
    like: http
    config: {servers: api, rate: 20}
  - name: api
    role: service
    like: http
    config:
      steps:
        - time: 20ms  # The median.
)";

/// Keeps the reader's own scenarios, as a browser does.
struct Shelf : Page {
  Shelf() { notes[std::string(kOwnScenarios)] = "yes"; }
  void keep(const std::string& name, const std::string& text) override {
    Page::keep(name, text);
    if (name.starts_with(kOwnScenarios)) notes[kPlace] = name;
  }
};

}  // namespace

TEST_CASE("typed text that was undone is kept as a copy when the picture changes", "[own_text]") {
  Shelf shelf;
  design_test::Designer desk(design_test::kSmallService, {1400, 1300}, &shelf);
  REQUIRE(desk.app->files().open_anything(kShop, "shop.yaml"));
  desk.rest();
  desk.app->ask("draw.begin");
  desk.rest();
  desk.arrive();
  const std::string typed = std::string(kShop) + "# Ask about the cache.\n";
  REQUIRE(desk.app->designs().write(typed));
  desk.app->ask("undo");
  desk.rest();
  const std::string& copy = shelf.notes["copy/draft/shop"];
  REQUIRE(shelf.notes["mine/shop"] == kShop);
  CHECK(copy.empty());
  desk.click("draw.add.service");
  CHECK(copy == typed);
}

TEST_CASE("YAML keeps its comments through edits of the picture, other runs and saving", "[own_text]") {
  Shelf shelf;
  design_test::Designer desk(design_test::kSmallService, {1400, 1300}, &shelf);
  REQUIRE(desk.app->files().open_anything(kShop, "shop.yaml"));
  const std::string& stored = shelf.notes["mine/shop"];
  CHECK(stored == kShop);
  const auto ask = [&](const char* action) {
    desk.app->ask(action);
    desk.rest();
    desk.arrive();
    desk.rest();
  };
  SECTION("at once") {}
  SECTION("after its own link") { REQUIRE(desk.app->open_link(desk.app->link_here())); }
  SECTION("after a lesson was written") {
    for (const char* lesson :
         {R"({"steps": [{"text": "Look."}]})", R"({"steps": [{"text": "See: this.\nAnd that."}]})"})
      REQUIRE(desk.app->authoring().write_lesson("Shop", lesson, false).empty());
    CHECK_THAT(stored, ContainsSubstring("And that."));
  }
  SECTION("after its figure") {
    const std::string with_figure = std::string(kShop) + R"(figure:
  caption: More load.
  controls: [{switch: More, set: [users/config/rate=40]}]
  numbers: [{label: Served, text: "{api: ok}"}]
)";
    REQUIRE(desk.app->files().open_anything(with_figure, "shop.yaml"));
    desk.app->learn("figure.open", {});
    desk.rest();
    REQUIRE(desk.has_widget("figure.picture"));
  }
  desk.rest();
  ask("draw.begin");
  desk.clicks({"part.api", "draw.add.service", "part.api"});
  const std::string before = desk.text();
  desk.enter("setting./nodes/1/config/steps/0/time", "12");
  desk.wait_for_change(before);
  CHECK_THAT(stored, StartsWith("# The shop, as we run it.\n"));
  CHECK_THAT(stored, ContainsSubstring("- name: users  # Measured in May.\n"));
  CHECK_THAT(stored, ContainsSubstring("- time: 12ms  # The median.\n"));
  CHECK_THAT(stored, ContainsSubstring("name: api2"));
  ask("save");
  CHECK(shelf.saved["shop.yaml"] == stored);

  // A comment alone is an edit, too.
  const std::string edited = stored;
  REQUIRE(desk.app->designs().write(edited + "# To do.\n"));
  ask("undo");
  CHECK(stored == edited);
  ask("redo");
  CHECK(stored == edited + "# To do.\n");
}

TEST_CASE("a mistake in YAML is told with its line", "[own_text]") {
  CHECK_THAT(complaint_about("version: 3\nnodes:\n  - name: a\n    role: raft.sever\n"),
             StartsWith("line 4, /nodes/0/role: "));
}

}  // namespace netsplit::own_text_test

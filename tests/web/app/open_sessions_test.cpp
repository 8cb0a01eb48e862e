// A session script, pasted or dropped, or asked for in the palette.
#include <catch2/catch_test_macros.hpp>
#include <optional>
#include <string>

#include "tests/web/app/hands.h"

namespace netsplit::open_sessions_test {
namespace {

const std::string kScript = "rows x = 10\nT1: begin\nT1: write x 11\nT2: write x 12\nT1: commit\n";

std::string copied_answers(Desk& desk) {
  desk.rest();
  desk.click("sessions.copy");
  desk.rest();
  return desk.page.copied;
}

struct PageWithDialog : Page {
  bool show_sessions(const std::string& script) override { return shown = script, true; }
  std::optional<std::string> shown;
};

}  // namespace

TEST_CASE("a pasted session script is answered in a sheet, and the run stays", "[sessions]") {
  Desk desk;
  desk.app->open_first();
  const std::string scenario = desk.state("scenario");
  REQUIRE(desk.app->files().open_anything(kScript, "pasted"));
  CHECK(copied_answers(desk).find("blocks until line 5") != std::string::npos);
  CHECK(desk.page.copied.find("Spanner") == std::string::npos);
  desk.click("sessions.all");
  CHECK(copied_answers(desk).find("Spanner") != std::string::npos);
  CHECK(desk.state("scenario") == scenario);
}

TEST_CASE("a session script with a mistake opens with the line that is wrong", "[sessions]") {
  Desk desk;
  REQUIRE(desk.app->files().open_anything(kScript + "T2: raed x\n", "pasted"));
  CHECK(copied_answers(desk).starts_with("line 6: found \"raed\""));
}

TEST_CASE("the palette's action opens the example", "[sessions]") {
  Desk desk;
  desk.app->open_first();
  desk.app->ask("sessions");
  CHECK(copied_answers(desk).find("T2: write x 12") != std::string::npos);
}

TEST_CASE("a page that has its own dialog is given the script", "[sessions]") {
  PageWithDialog page;
  Desk desk({}, &page);
  REQUIRE(desk.app->files().open_anything(kScript, "lost_update.sql"));
  desk.rest();
  CHECK(page.shown == kScript);
  CHECK_FALSE(desk.has_widget("sessions.script"));
}

}  // namespace netsplit::open_sessions_test

// A page that has built-in scenarios without the prose of their lessons, and fetches that when one is opened.
#include <catch2/catch_test_macros.hpp>
#include <set>
#include <vector>

#include "core/link/link.h"
#include "tests/web/app/hands.h"

namespace netsplit::awaited_lesson_test {

namespace {

struct Abridged final : Page {
  bool is_abridged(std::string_view scenario) const override {
    return scenario.find('/') != std::string_view::npos && !whole.contains(std::string(scenario));
  }
  void fetch_lesson(const std::string& scenario) override { fetched.push_back(scenario); }

  std::set<std::string> whole{"raft/steady_state"};
  std::vector<std::string> fetched;
};

struct Visit {
  Visit() {
    desk.app->open_first();
    desk.rest();
  }
  bool comes(const std::string& scenario) {
    page.whole.insert(scenario);
    const bool opened = desk.app->lesson_came(scenario);
    desk.rest();
    return opened;
  }

  Abridged page;
  Desk desk{{}, &page};
};

}  // namespace

TEST_CASE("a scenario opens when its lesson has come, and until then the run stays") {
  Visit visit;
  CHECK(visit.desk.app->open_named("raft/leader_crash"));
  visit.desk.rest();
  CHECK(visit.page.fetched == std::vector<std::string>{"raft/leader_crash"});
  CHECK(visit.desk.state("scenario") == "raft/steady_state");
  CHECK(visit.comes("raft/leader_crash"));
  CHECK(visit.desk.state("scenario") == "raft/leader_crash");
  CHECK(visit.desk.app->open_named("raft/leader_crash"));
  CHECK(visit.page.fetched.size() == 1);
}

TEST_CASE("what was opened last wins, whichever lesson comes last") {
  Visit visit;
  visit.desk.app->open_named("raft/leader_crash");
  visit.desk.app->open_named("raft/figure_8");
  CHECK(visit.comes("raft/figure_8"));
  CHECK_FALSE(visit.comes("raft/leader_crash"));
  CHECK(visit.desk.state("scenario") == "raft/figure_8");

  visit.desk.app->open_named("raft/split_votes");
  visit.desk.app->open_named("raft/steady_state");
  CHECK_FALSE(visit.comes("raft/split_votes"));
  CHECK(visit.desk.state("scenario") == "raft/steady_state");
}

TEST_CASE("a link that names a scenario waits for its lesson, also as the first thing that is opened") {
  Abridged page;
  Desk desk({}, &page);
  const Link link{.scenario_name = "raft/leader_crash", .at = 3s, .reached = 3s};
  CHECK(desk.app->open_link(encode_link(link, std::get<Scenario>(load_builtin(link.scenario_name)))));
  CHECK(desk.app->waits_for_first_run());
  page.whole.insert(link.scenario_name);
  CHECK(desk.app->lesson_came(link.scenario_name));
  CHECK_FALSE(desk.app->waits_for_first_run());
  desk.arrive();
  CHECK(desk.state("scenario") == link.scenario_name);
  CHECK(desk.time() == Time(3s).count());
}

TEST_CASE("a lesson that cannot be fetched is said to be missing, and can be asked for again") {
  Visit visit;
  visit.desk.app->open_named("raft/leader_crash");
  visit.desk.app->lesson_missing("raft/leader_crash", "there is no network");
  visit.desk.rest();
  CHECK(visit.desk.state("notice").find("there is no network") != std::string::npos);
  CHECK(visit.desk.state("scenario") == "raft/steady_state");
  visit.desk.app->open_named("raft/leader_crash");
  CHECK(visit.page.fetched.size() == 2);
  CHECK(visit.comes("raft/leader_crash"));
}

TEST_CASE("the gallery fetches all lessons once somebody searches, and not before") {
  Visit visit;
  visit.desk.app->show("gallery");
  visit.desk.rest();
  CHECK(visit.page.fetched.empty());
  visit.desk.type("quorum");
  CHECK(visit.page.fetched == std::vector<std::string>{""});
  const std::string listed = visit.desk.app->probe("gallery");
  CHECK_FALSE(visit.comes(""));
  CHECK(visit.desk.app->probe("gallery") == listed);
}

}  // namespace netsplit::awaited_lesson_test

// Asking why a run went wrong, at the desk: sentences that lead to their moments, cures, and a page to keep.
#include "web/views/panels/why.h"

#include <catch2/catch_test_macros.hpp>

#include "tests/web/app/hands.h"

namespace netsplit::why_view_test {

namespace {

/// A run that has broken its claim, and the reader has asked why.
struct Asked : Desk {
  explicit Asked(std::string_view scenario = "raft/forgotten_vote") : Desk({}, nullptr, {1280, 800}) {
    REQUIRE(app->open_named(scenario));
    rest();
    pause();
    run_to(1);
    arrive();
    show_tab(*this, "Why");
    wait("known");
  }
  std::string view(const std::string& name) const { return read("view", '/' + name); }
  void wait(const std::string& what) {
    for (int i = 0; i < 5'000 && view(what) != "true"; ++i) frame();
    REQUIRE(view(what) == "true");
  }
};

}  // namespace

TEST_CASE("each sentence of an explanation leads to its moment") {
  Asked asked;
  CHECK(asked.view("explanations") == "1");
  REQUIRE(asked.widgets("why.").size() > 3);
  asked.click("why.1");
  asked.arrive();
  CHECK(asked.time() == 171'000'000);
}

TEST_CASE("the evidence is behind a click") {
  Asked asked("services/retry_storm");
  const std::size_t brief = asked.widgets("why.").size();
  asked.click("why.evidence");
  asked.rest();
  CHECK(asked.widgets("why.").size() > brief);
}

TEST_CASE("the rows of an explanation name their parts, and their times have one unit") {
  using Part = search::Sentence::Part;
  search::Explanation x;
  x.sentences = {{"Full.", ms(61'000), kNoRecord, {}, Part::cause},
                 {"Crash.", ms(940), kNoRecord, {}, Part::trigger},
                 {"Effect: down.", ms(61'000), kNoRecord, {}, Part::effect, "down."},
                 {"Counted.", ms(20'274)}};
  const auto shown = [&](bool with_evidence) {
    std::string text;
    for (const WhyRow& row : why_rows(x, with_evidence)) text += row.time + ' ' + row.text + ' ';
    return text;
  };
  CHECK(shown(false) == "61.000 s What happened: down. 0.940 s Trigger: Crash. 61.000 s Why: Full. ");
  CHECK(shown(true) == shown(false) + "20.274 s Counted. ");
  x.sentences = {{"Vote.", us(171'250)}};
  CHECK(why_rows(x, true).front().time == "171.250 ms");
}

TEST_CASE("a run that a budget has stopped is unknown in the badge, as on the command line") {
  Desk desk;
  REQUIRE(desk.app->open_text(
      R"({"version": 1, "limits": {"events": 200}, "nodes": [{"name": "s1..s3", "role": "raft.server"}]})",
      "short.json"));
  desk.press(ImGuiKey_Space);
  for (int i = 0; i < 20'000 && desk.state("stopped") == "false"; ++i) desk.frame();
  desk.rest();
  REQUIRE(desk.state("stopped") == "true");
  INFO(desk.state("verdict"));
  CHECK(desk.state("verdict").find("No claim is broken, but the run was stopped early") != std::string::npos);
}

TEST_CASE("times in an explanation's sentences read like those of the clock") {
  CHECK(with_plain_times("from 1 min 0 s to 7 min 13.5 s (6 min 13 s).") == "from 60 s to 433.5 s (373 s).");
  CHECK(with_plain_times("after 22s to 2.5s: `ttl` (30s), or 250ms.") == "after 22 s to 2.5 s: ttl (30 s), or 250 ms.");
  CHECK(with_plain_times("set `wait = 30s`") == "set wait = 30s");
  for (const char* same :
       {"k8s has 3 servers, 100m and web-5s", "1 h 2 min 3 s", "5 min 3 servers", "5 min ", "7.", "9s-pod"})
    CHECK(with_plain_times(same) == same);
}

TEST_CASE("cures are tried when asked for, and one of them opens as a run") {
  Asked asked;
  asked.click("why.cure");
  asked.wait("tried");
  CHECK(std::stoi(asked.view("cures")) > 0);
  asked.rest();
  asked.click("why.open.0");
  asked.arrive();
  CHECK(asked.state("verdict").find("Broken") == std::string::npos);
}

TEST_CASE("a post-mortem is saved with the address of the page in it") {
  Asked asked;
  asked.click("why.postmortem");
  asked.rest();
  REQUIRE(asked.page.saved.contains("forgotten_vote-post-mortem.html"));
  const std::string& page = asked.page.saved["forgotten_vote-post-mortem.html"];
  CHECK(page.find("s1 and s2 both lead term 1") != std::string::npos);
  CHECK(page.find("<iframe") != std::string::npos);
  CHECK(page.find("<script") == std::string::npos);
}

}  // namespace netsplit::why_view_test

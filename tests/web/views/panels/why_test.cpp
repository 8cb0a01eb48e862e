// Asking why a run went wrong, at the desk: sentences that lead to their moments, cures, and a page to keep.
#include <catch2/catch_test_macros.hpp>

#include "tests/web/app/hands.h"

namespace netsplit::why_view_test {

namespace {

/// A run that has broken its claim, and the reader has asked why.
struct Asked : Desk {
  explicit Asked(ImVec2 size = {1280, 800}) : Desk({}, nullptr, size) {
    REQUIRE(app->open_named("raft/forgotten_vote"));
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

// The view AWS, used as a reader would.
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "imgui_internal.h"
#include "tests/edited.h"
#include "tests/web/app/hands.h"
#include "web/base/built_in.h"

namespace netsplit::aws_view_test {
namespace {

using Catch::Matchers::ContainsSubstring;
using Catch::Matchers::StartsWith;

constexpr const char* kPolicy =
    R"({"Statement": {"Sid": "Read", "Effect": "Allow", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::books/*"}})";

struct Reader : Desk {
  explicit Reader(const char* scenario, ImVec2 size = {1280, 800}, AppOptions how = {})
      : Desk(std::move(how), nullptr, size) {
    REQUIRE(app->open_named(scenario));
    pause();
    app->ask("view.aws");
    rest();
  }
  std::string text() {
    arrive();
    rest();
    CHECK(widgets("fault.").empty());
    return read("view", "/text");
  }
  std::string text_at(Time at) {
    app->seek_to(at);
    return text();
  }
  std::string first(const std::string& prefix, const std::string& end = {}) const {
    for (const auto& entry : widgets(prefix))
      if (entry.first.ends_with(end)) return entry.first;
    FAIL("no widget " << prefix << "..." << end);
    return {};
  }
};

}  // namespace

TEST_CASE("without a cloud, the view invites a paste and has a sample", "[aws view]") {
  Reader desk("raft/leader_crash");
  CHECK_THAT(desk.text(), StartsWith("Paste or drop"));
  show_tab(desk, "Events");
  CHECK(!desk.has_widget("tabs.AWS"));
  desk.app->ask("view.aws");
  desk.rest();
  desk.click("aws.sample");
  CHECK_THAT(desk.text(), StartsWith("Denied"));
  desk.click("aws.switch.2");
  CHECK_THAT(desk.text(), StartsWith("Allowed"));
  CHECK(desk.widgets("aws.apply.").empty());
  desk.click("aws.who");
  CHECK_THAT(desk.text(), ContainsSubstring("user/alice. Allowed by"));
  desk.click("aws.page.reach");
  CHECK_THAT(desk.text(), StartsWith("No:") && ContainsSubstring("Request: security group"));
  desk.click("aws.to.choose");
  desk.click("aws.choice.0");
  CHECK_THAT(desk.text(), ContainsSubstring(" Back on"));
  show_tab(desk, "Events");
  show_tab(desk, "AWS");
  desk.click("aws.page.files");
  desk.click("aws.remove.0");
  desk.click("aws.remove.0");
  CHECK(desk.has_widget("aws.sample"));
}

TEST_CASE("a zone shows its blast radius, and is broken and restored", "[aws view]") {
  Reader desk("aws/one_nat_gateway");
  desk.text_at(5s);
  desk.app->ask("pane.large");
  desk.rest();
  desk.click(desk.first("aws.item.", "zone:us-east-1a"));
  CHECK_THAT(desk.text(), StartsWith("Blast radius of the zone us-east-1a") && ContainsSubstring("zonal, would fail"));
  desk.click("aws.break");
  CHECK(desk.state("commands") == "2");
  CHECK_THAT(desk.text(), ContainsSubstring("zonal, down, would be lost"));
  desk.text_at(10s);
  desk.click("aws.page.reach");
  CHECK_THAT(desk.text(),
             StartsWith("Not now") && ContainsSubstring("nat1: it is not running") && !ContainsSubstring("Reply"));
  desk.click("aws.page.tree");
  desk.click("aws.restore");
  CHECK_THAT(desk.text(), !ContainsSubstring(", down"));
}

TEST_CASE("a refusal opens its question, and a switch is applied to the run", "[aws view]") {
  Reader desk("aws/denied_administrator");
  CHECK_THAT(desk.text_at(5s), ContainsSubstring("admin to reports: AccessDenied"));
  desk.click("aws.refusal/0");
  CHECK_THAT(desk.text(), StartsWith("Denied") && ContainsSubstring("Switch off in the run: OnlyEurope"));
  desk.click("aws.apply.2");
  CHECK(desk.state("commands") == "1");
  CHECK_THAT(desk.text(), StartsWith("Allowed"));
  CHECK_THAT(desk.text_at(10s), !ContainsSubstring("what-if") && ContainsSubstring("Switch on in the run: OnlyEurope"));
  CHECK_THAT(desk.text_at(1s), StartsWith("Denied"));
}

TEST_CASE("the keyboard walks, folds and selects in the tree", "[aws view]") {
  Reader desk("aws/tree");
  const auto rows = [&] { return std::stoi(desk.read("view", "/rows")); };
  const int unfolded = rows();
  desk.click("aws.page.tree");
  for (int i = 0; i < 2; ++i) desk.press({ImGuiMod_Shift, ImGuiKey_F6});  // The foot bar comes last.
  const auto is_in_tree = [] {
    const ImGuiWindow* window = ImGui::GetCurrentContext()->NavWindow;
    return window && std::string_view(window->Name).find("aws.0") != std::string_view::npos;
  };
  const auto is_on_view = [] {
    const ImGuiContext& g = *ImGui::GetCurrentContext();
    return std::any_of(g.Windows.begin(), g.Windows.end(), [&](const ImGuiWindow* w) { return w->ChildId == g.NavId; });
  };
  for (int i = 0; i < 40 && !is_in_tree(); ++i) desk.press(is_on_view() ? ImGuiKey_Enter : ImGuiKey_Tab);
  REQUIRE(is_in_tree());
  desk.press(ImGuiKey_LeftArrow);
  CHECK(rows() < unfolded);
  desk.press(ImGuiKey_RightArrow);
  CHECK(rows() == unfolded);
  desk.press(ImGuiKey_DownArrow);
  desk.press(ImGuiKey_Enter);
  CHECK_THAT(desk.text(), StartsWith("Blast radius of the account management"));
}

TEST_CASE("on a phone, a finger folds the tree, and goes to a blast radius and back", "[aws view]") {
  Reader desk("aws/tree", kPhone);
  const std::string unfolded = desk.read("view", "/rows");
  tap(desk, "aws.fold.organization");
  CHECK(std::stoi(desk.read("view", "/rows")) < std::stoi(unfolded));
  tap(desk, "aws.item.organization");
  CHECK(desk.widgets("aws.item.").empty());
  CHECK(desk.widget("aws.break").max.x <= kPhone.x);
  tap(desk, "aws.page.tree");
  CHECK(desk.has_widget("aws.item.organization"));
}

TEST_CASE("a lesson's step names an item or a question", "[aws view]") {
  std::string text(find_embedded("aws/tree")->text);
  text.resize(text.find(R"("lesson": {)"));
  Reader desk("aws/tree");
  REQUIRE(desk.app->open_text(text + R"("lesson": {"minutes": 1, "teaches": ["a"], "steps": [
    {"title": "A", "view": "aws/tree/eu-west-1a", "text": "A."}, {"title": "B", "view": "aws/reach/api1 db1 5432", "text": "B."},
    {"title": "C", "view": "aws/may/api sqs:SendMessage orders", "text": "C."}]}})",
                              "steps.json"));
  const char* const expected[] = {"Blast radius of the zone eu-west-1a", "Yes: api1 reaches db1", "Allowed"};
  for (int step = 0; step < 3; ++step) {
    desk.app->learn("go." + std::to_string(step), {});
    CHECK_THAT(desk.text(), StartsWith(expected[step]));
  }
}

TEST_CASE("pasted files open the view, and stay out of the run and its link", "[aws view]") {
  Reader desk("aws/tree");
  const std::string link = desk.app->link_here();
  desk.app->show("share");
  desk.rest();
  CHECK(!desk.has_widget("share.private"));
  REQUIRE(desk.app->files().open_anything(kPolicy, "pasted"));
  CHECK_THAT(desk.text(), ContainsSubstring("Allow s3:GetObject on arn:aws:s3:::books/*"));
  desk.click("aws.page.files");
  desk.click("aws.use.0.3");
  CHECK_THAT(desk.text(), ContainsSubstring("Principal"));
  desk.click("aws.use.0.2");
  desk.click("aws.page.may");
  CHECK_THAT(desk.text(), ContainsSubstring("SCPs at root: Allow"));
  CHECK(desk.app->link_here().size() < link.size() + 16);
  CHECK(!desk.app->files().open_anything(R"({"Statement": {"Efect": "Allow"}})", "bad.json"));
  CHECK_THAT(desk.state("notice"), ContainsSubstring("bad.json, line 1") && ContainsSubstring("Effect"));
  desk.app->files().open_several({{"a.json", R"({"Vpcs": []})"}, {"notes.txt", "hello"}});
  CHECK_THAT(desk.state("notice"), ContainsSubstring("pasted, a.json") && ContainsSubstring("Not used: notes.txt"));
  desk.app->files().open_several({{"a.txt", "a"}, {"b.txt", "b"}});
  CHECK_THAT(desk.state("notice"), ContainsSubstring("found several files at once"));
  desk.click("notice.close");
  desk.click("aws.source");
  desk.click("aws.page.tree");
  CHECK_THAT(desk.text(), ContainsSubstring("unit production"));
  desk.app->show("share");
  desk.rest();
  CHECK(desk.has_widget("share.private"));
}

TEST_CASE("an answer about files has no verdict of a run above it, until another run opens", "[aws view]") {
  Reader desk("raft/leader_crash");
  REQUIRE(desk.app->files().open_anything(kPolicy, "pasted"));
  desk.rest();
  CHECK(desk.has_widget("top.title"));
  CHECK_FALSE(desk.has_widget("top.verdict"));
  CHECK(desk.widgets("stage.").empty());
  REQUIRE(desk.app->open_named("raft/figure_8"));
  desk.rest();
  CHECK(desk.has_widget("top.verdict"));
  CHECK(desk.has_widget("pane.stage"));
}

TEST_CASE("the share sheet warns of a scenario with one's own account", "[aws view]") {
  std::string text(find_embedded("aws/tree")->text);
  text.replace(text.find("222222222222"), 12, "210987654321");
  Reader desk("aws/tree");
  REQUIRE(desk.app->open_text(text, "ours.json"));
  desk.app->show("share");
  desk.rest();
  CHECK(desk.widget("share.private").max.y < desk.widget("share.copy").min.y);
}

TEST_CASE("the badge says that a DNS record was empty, also after its repair", "[aws view]") {
  Reader desk("aws/empty_record");
  const auto repair = edited_text(find_embedded("aws/empty_record")->text,
                                  {Edit::append("/faults", constant_datum(R"({"at": "85s", "do": "tell",
    "node": "on-call", "request": {"change_record": {"name": "dynamodb", "nodes": "lb1"}}})"))});
  REQUIRE(desk.app->files().open_anything(repair, "repaired.json"));
  desk.pause();
  desk.text_at(80s);
  CHECK(desk.standing("dns") == "empty record");
  desk.text_at(120s);
  CHECK(desk.standing("dns") == "data plane");
  CHECK_THAT(desk.state("verdict"), StartsWith("A DNS record was empty"));
}

TEST_CASE("each page of each AWS scenario can be drawn in a small embed", "[aws view]") {
  for (const EmbeddedScenario& scenario : embedded_scenarios()) {
    if (!scenario.name.starts_with("aws/")) continue;
    INFO(scenario.name);
    Reader desk(std::string(scenario.name).c_str(), {320, 240}, {.embed = true, .view = "aws"});
    for (const char* page : {"aws.page.may", "aws.page.reach", "aws.page.tree"}) {
      if (!desk.has_widget(page)) continue;  // A lesson about cells needs no cloud.
      desk.click(page);
      CHECK_THAT(desk.text_at(3s), !ContainsSubstring(": found "));
    }
  }
}

}  // namespace netsplit::aws_view_test

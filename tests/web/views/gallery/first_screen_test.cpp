// The first screen, the samples, and the course against the syllabus.
#include <catch2/catch_test_macros.hpp>
#include <catch2/generators/catch_generators.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "core/scenario/teaching/listing.h"
#include "tests/web/app/desk.h"
#include "web/model/gallery/samples.h"

namespace netsplit::first_screen_test {
namespace {

using Catch::Matchers::ContainsSubstring;

struct Visit : Desk {
  explicit Visit(Page* kept = nullptr, ImVec2 size = {1280, 800}) : Desk({}, kept, size) {
    app->open_start();
    rest();
  }
  bool in_sight(const std::string& id) const {
    const Rect box = widget(id);
    const Rect sheet = widget("sheet.gallery");
    return box.min.x >= sheet.min.x && box.max.x <= sheet.max.x && box.min.y >= sheet.min.y &&
           box.max.y <= sheet.max.y - 24;
  }
  void go_to_step(std::string_view scenario, int step) {
    REQUIRE(app->open_named(scenario));
    app->learn("go." + std::to_string(step), {});
    rest();
  }
  void show_gallery() {
    app->show("gallery");
    rest();
  }
};

constexpr int kVerdict = 99;

struct System {
  const char* row;
  const char* lesson;
};

constexpr System kSyllabus[] = {
    {"A1 CDN", "course/cache_invalidation"},
    {"A2 read replicas", "course/replication_lag"},
    {"A3 third-party APIs", "course/bulkhead"},
    {"A3 retry storm", "course/retry_storm"},
    {"A4 queues", "course/at_least_once"},
    {"B1", "course/lost_reply"},
    {"B2", "course/round_trips"},
    {"B3", "course/bandwidth"},
    {"B4", "course/mutual_tls"},
    {"B5", "course/dns_ttl"},
    {"B6", "course/rate_limits"},
    {"B7", "course/egress_cost"},
    {"B8", "course/mtu_black_hole"},
    {"C1 partial failure", "course/outbox"},
    {"C2 time", "course/vector_clocks"},
    {"C3 leader election", "course/split_brain"},
    {"C3 commit", "course/two_phase_commit"},
    {"C4 state", "course/crdt"},
    {"C5 CAP", "course/pacelc"},
    {"D1 Kubernetes", "course/rolling_update"},
    {"D2 service mesh", "course/canary_release"},
    {"D3 Aurora", "tour/databases"},
    {"D3 Spanner", "course/truetime"},
    {"D3 CockroachDB", "databases/hot_range"},
    {"D4 Kafka", "course/kafka_partitions"},
    {"D5 tracing", "course/context_propagation"},
    {"D6 observability", "course/prometheus_alerts"},
    {"E1 sharding", "course/hot_shard"},
    {"E2 partitioning", "course/consistent_hashing"},
    {"E3 Raft", "course/raft_log"},
    {"E3 Paxos", "course/paxos"},
    {"E4 AWS", "course/blast_radius"},
    {"F gossip", "course/gossip"},
    {"F snapshots", "time/money_that_never_was"},
    {"F locks", "course/distributed_lock"},
    {"F chain replication", "course/chain_replication"},
    {"F Byzantine agreement", "course/byzantine_faults"},
    {"F incidents", "course/liveness_probe"},
};

}  // namespace

TEST_CASE("the first screen has one figure and one button under its links, and there is one Start here", "[gallery]") {
  const Visit desk(nullptr, GENERATE(ImVec2{1280, 800}, ImVec2{390, 844}));
  for (const char* id : {"figure.picture", "gallery.tour", "gallery.search", "gallery.go.build", "gallery.homework"})
    CHECK(desk.in_sight(id));
  std::vector<std::string> buttons;
  for (const char* prefix : {"gallery.", "figure."})
    for (const auto& [id, box] : desk.widgets(prefix))
      if (desk.in_sight(id) && box.min.y >= desk.widget("home.scrolled").min.y && id.find('/') == std::string::npos)
        buttons.push_back(id);
  CHECK(buttons == std::vector<std::string>{"gallery.tour", "figure.picture", "figure.play"});
  const std::string list = desk.app->probe("gallery");
  CHECK_THAT(list, ContainsSubstring("Start here: Take the tour"));
  CHECK(list.find("Start here") == list.rfind("Start here"));
}

TEST_CASE("the first screen's figure shows a crash by itself, and its caption follows the reader's taps", "[gallery]") {
  Visit desk;
  const auto says = [&](const std::string& words) {
    for (int i = 0; i < 200 && desk.widgets("home.caption." + words).empty(); ++i) desk.frame();
    return !desk.widgets("home.caption." + words).empty();
  };
  CHECK(says("One server has crashed"));
  CHECK_FALSE(desk.widgets("diagram.text.term 2").empty());
  desk.click("diagram.node.db2");
  CHECK(says("Without a majority"));
}

TEST_CASE("all ways to build are one click from the first screen", "[gallery]") {
  Visit desk;
  desk.click("gallery.go.build");
  for (const char* id : {"new", "shop", "code", "file", "lab"}) CHECK(desk.in_sight(std::string("gallery.") + id));
  for (const SampleKind& sample : sample_kinds()) CHECK(desk.in_sight("gallery.sample." + std::string(sample.kind)));
}

TEST_CASE("no two things to press in the gallery overlap, at any width", "[gallery]") {
  Page page;
  Visit desk(&page, {GENERATE(320.0f, 390.0f, 700.0f, 970.0f, 1280.0f), 2400});
  desk.go_to_step("raft/leader_crash", 1);
  page.notes["mine/"] = "yes";
  page.notes["mine"] = "old\tOld\n";
  desk.show_gallery();
  for (const std::string link : {"home", "on_call", "examples", "build"}) {
    desk.click("gallery.go." + link);
    auto all = desk.widgets("gallery.");
    std::erase_if(all, [](const auto& widget) { return widget.first.starts_with("gallery.picture."); });
    for (const auto& [one, a] : all) {
      CHECK(a.max.x <= desk.widget("sheet.gallery").max.x);
      for (const auto& [other, b] : all)
        if (one < other && a.max.x > b.min.x && b.max.x > a.min.x && a.max.y > b.min.y && b.max.y > a.min.y)
          FAIL_CHECK(one << " overlaps " << other);
    }
  }
}

TEST_CASE("every system of the syllabus is at most two clicks from the first screen", "[gallery]") {
  Visit desk(nullptr, {1280, 1600});
  for (const System& system : kSyllabus) {
    INFO(system.row);
    if (!is_in_course(system.lesson)) desk.click("gallery.go.examples");
    desk.click(std::string("gallery.") + system.lesson);
    CHECK(desk.state("scenario") == system.lesson);
    desk.show_gallery();
  }
}

TEST_CASE("the tour begins at once, is followed, and goes on at the next visit", "[gallery]") {
  Page page;
  const std::vector<std::string_view> tour = lessons_of(tour_path());
  {
    Visit desk(&page);
    desk.click("gallery.tour");
    CHECK(desk.state("scenario") == "tour/one_server");
    CHECK(page.notes["path"] == "tour");
    CHECK_THAT(page.lesson, ContainsSubstring("Step 1 of"));
    desk.go_to_step(tour[0], kVerdict);
    desk.go_to_step(tour[1], 1);
  }
  Visit again(&page);
  CHECK_THAT(again.app->probe("gallery"), ContainsSubstring("1 of 12 done: Continue the tour"));
  CHECK_FALSE(again.has_widget("gallery.begin"));
  again.click("gallery.tour");
  CHECK(again.state("scenario") == tour[1]);
  CHECK_THAT(page.lesson, ContainsSubstring("Step 2 of"));
}

TEST_CASE("taking the tour again clears the progress of its lessons only", "[gallery]") {
  Page page;
  const std::vector<std::string_view> tour = lessons_of(tour_path());
  {
    Visit desk(&page);
    desk.go_to_step("raft/leader_crash", 1);
    for (const std::string_view lesson : tour) desk.go_to_step(lesson, kVerdict);
  }
  Visit again(&page);
  REQUIRE_THAT(again.app->probe("gallery"), ContainsSubstring("Take the tour again"));
  again.click("gallery.tour");
  CHECK(again.state("scenario") == tour[0]);
  CHECK_THAT(page.lesson, ContainsSubstring("Step 1 of"));
  CHECK(page.notes["lesson/tour/kafka"].empty());
  CHECK_FALSE(page.notes["lesson/raft/leader_crash"].empty());
}

TEST_CASE("an example opens in the workbench, its remedy has a button, and a begun lesson of it goes on", "[gallery]") {
  Visit desk;
  desk.click("gallery.go.examples");
  desk.click("gallery.family.kafka");
  CHECK_FALSE(desk.in_sight("gallery.agreement/epaxos_two_orders"));
  desk.click("gallery.kafka/jepsen_2013");
  CHECK(desk.state("scenario") == "kafka/jepsen_2013");
  CHECK(desk.state("reading") == "false");
  desk.show_gallery();
  desk.click("gallery.go.examples");
  desk.click("gallery.kafka/jepsen_2013_cured");
  CHECK(desk.state("scenario") == "kafka/jepsen_2013_cured");
  desk.go_to_step("kafka/jepsen_2013", kVerdict);
  desk.show_gallery();
  desk.click("gallery.begin");
  CHECK(desk.state("scenario") == "kafka/jepsen_2013_cured");
}

TEST_CASE("a superseded lesson is in no list, but opens by its name, and goes on once it is begun", "[gallery]") {
  Page page;
  Visit(&page).go_to_step("services/retry_storm", 1);
  Visit desk(&page);
  CHECK_THAT(desk.read("gallery", "/sections"), !ContainsSubstring("services/retry_storm"));
  desk.click("gallery.begin");
  CHECK(desk.state("scenario") == "services/retry_storm");
}

TEST_CASE("a double click on Next goes one step, and a lesson with a skipped task is not done", "[gallery]") {
  Visit desk;
  desk.go_to_step("tour/consensus", 0);
  const Rect next = desk.widget("lesson.next");
  desk.move({next.max.x - 10, next.min.y + 10});
  for (const bool down : {true, false, true, false}) {
    ImGui::GetIO().AddMouseButtonEvent(0, down);
    desk.rest(2);
  }
  desk.rest();
  CHECK_THAT(desk.page.lesson, ContainsSubstring("Step 2 of 4"));
  for (int step = 2; step <= 4; ++step) desk.click("lesson.next");
  REQUIRE(desk.has_widget("lesson.on"));
  desk.show_gallery();
  CHECK_THAT(desk.app->probe("gallery"), !ContainsSubstring("Done."));
  desk.click("gallery.tour/consensus");
  CHECK_THAT(desk.page.lesson, ContainsSubstring("Step 2 of 4"));
}

TEST_CASE("the sample to draw is the shop", "[gallery]") {
  Visit desk;
  desk.click("gallery.shop");
  CHECK(desk.state("scenario") == "shop");
  CHECK_FALSE(desk.widgets("draw.").empty());
}

TEST_CASE("each sample of a file gets an answer, also from the list for screen readers", "[gallery]") {
  constexpr std::pair<const char*, const char*> kAnswers[] = {
      {"manifests", "Pending"},           {"settings", "claims held"},   {"traces", "30 traces"},
      {"rules", "Paged by OrdersPileUp"}, {"policies", "explicit Deny"}, {"history", "Not linearizable"}};
  REQUIRE(std::size(kAnswers) == sample_kinds().size());
  for (const auto& [kind, answer] : kAnswers) {
    INFO(kind);
    Visit desk;
    desk.app->ask(std::string("press.sample.") + kind);
    desk.rest();
    const std::string notice = desk.state("notice");
    desk.arrive();
    const auto said = [&] { return notice + desk.page.mirror + desk.app->probe("view") + desk.app->probe("host"); };
    for (int i = 0; i < 300 && said().find(answer) == std::string::npos; ++i) desk.rest(10);
    CHECK(desk.state("sheet") == "0");
    CHECK_THAT(said(), ContainsSubstring(answer));
  }
}

TEST_CASE("a file that cannot be used is refused by its name, with the reason", "[gallery]") {
  Visit desk;
  CHECK_FALSE(desk.app->files().open_anything("ALERT down\n  IF up == 0\n", "old.rules"));
  desk.rest();
  CHECK_THAT(desk.page.mirror, ContainsSubstring("old.rules") && ContainsSubstring("syntax of Prometheus 1"));
  CHECK_FALSE(desk.app->files().open_anything("Dear reader,\n", "letter.txt"));
  desk.rest();
  CHECK_THAT(desk.page.mirror, ContainsSubstring("letter.txt") && ContainsSubstring("no known format"));
}

TEST_CASE("a broken history has no tick while it is being checked", "[gallery]") {
  constexpr int kWriters = 22;
  std::string history;
  const auto add = [&](int process, const std::string& type, const std::string& f, int value) {
    history += "{:process " + std::to_string(process) + ", :type :" + type + ", :f :" + f + ", :value " +
               std::to_string(value) + "}\n";
  };
  for (const char* type : {"invoke", "ok"})
    for (int process = 0; process < kWriters; ++process) add(process, type, "write", process / 2);
  for (const int value : {1, 2})
    for (const char* type : {"invoke", "ok"}) add(kWriters, type, "read", value);
  Visit desk;
  REQUIRE(desk.app->files().open_anything(history, "broken.edn"));
  desk.open_pane("lesson");
  desk.arrive();
  for (int frame = 0; frame < 20; ++frame) {
    desk.rest(2);
    const std::string badge = desk.read("host", "/verdict/badge");
    INFO(badge);
    CHECK((badge == "Not linearizable" || desk.has_widget("claim.open.Linearizability")));
  }
}

TEST_CASE("the reason for a stale read begins with the write that replaced its value", "[gallery]") {
  std::string history;
  const auto add = [&](const std::string& f, int value) {
    for (const std::string type : {"invoke", "ok"})
      history += "{:process 0, :type :" + type + ", :f :" + f + ", :value " + std::to_string(value) + "}\n";
  };
  for (int i = 0; i < 12; ++i) add("write", 0);
  add("write", 2);
  add("read", 0);
  Visit desk;
  REQUIRE(desk.app->files().open_anything(history, "stale.edn"));
  desk.arrive();
  for (int i = 0; i < 300 && desk.state("verdict").find("earlier") == std::string::npos; ++i) desk.rest();
  CHECK_THAT(desk.state("verdict"), ContainsSubstring("go together with write 2") && ContainsSubstring("earlier"));
}

TEST_CASE("kubectl shows the pods of manifests that name their own namespace", "[gallery]") {
  Visit desk;
  REQUIRE(desk.app->files().open_anything(R"(apiVersion: v1
kind: Pod
metadata: {name: till, namespace: shop}
spec: {containers: [{name: till, image: "till:1"}]}
)",
                                          "pod.yaml"));
  desk.app->ask("view.kubectl");
  desk.app->seek_to(std::chrono::seconds{30});
  desk.arrive();
  desk.rest(30);
  CHECK_THAT(desk.read("view", "/text"), ContainsSubstring("In other namespaces") && ContainsSubstring("till"));
}

TEST_CASE("the sample of policies has no run playing beside it", "[gallery]") {
  Visit desk;
  desk.app->ask("press.sample.policies");
  desk.rest();
  CHECK(desk.state("playing") == "false");
  CHECK(desk.widgets("stage.").empty());
}

TEST_CASE("a sample's notice answers its question as the run does, and leaves the pods in sight", "[gallery]") {
  Visit desk;
  const auto open = [&](const std::string& kind) {
    desk.show_gallery();
    desk.app->ask("press.sample." + kind);
    desk.rest();
    desk.arrive();
    desk.rest();
  };
  open("settings");
  CHECK_THAT(desk.state("notice"), ContainsSubstring("can a power cut lose a record?") && ContainsSubstring("16 s"));
  CHECK(desk.read("host", "/verdict/badge") == "Served again after 16 s");
  CHECK_THAT(desk.state("verdict"), ContainsSubstring("claims held"));
  open("traces");
  CHECK_THAT(desk.state("notice"), ContainsSubstring("The payment service"));
  open("manifests");
  CHECK_THAT(desk.state("notice"), ContainsSubstring("stays Pending"));
  desk.open_pane("lower");
  desk.rest();
  const Rect notice = desk.widget("notice"), row = desk.widget("console.row.1");
  CHECK((notice.max.y <= row.min.y || notice.min.x >= (row.min.x + row.max.x) / 2));
}

TEST_CASE("rules that are dropped on the first screen are explained, in front of a run with an outage", "[gallery]") {
  Visit desk;
  REQUIRE(
      desk.app->files().open_anything("groups:\n- name: a\n  rules:\n  - {alert: Down, expr: up == 0}\n", "rules.yml"));
  desk.rest();
  CHECK_THAT(desk.read("view", "/text"), ContainsSubstring("Suppose up goes from 1 to 0"));
  CHECK(desk.state("scenario") == "store_outage");
}

}  // namespace netsplit::first_screen_test

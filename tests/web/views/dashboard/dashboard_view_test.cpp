// The Dashboard view, used as a reader would.
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "tests/web/app/hands.h"
#include "web/base/widgets/text_fields.h"

namespace netsplit::dashboard_view_test {
namespace {

using Catch::Matchers::ContainsSubstring;

/// The API is down from 100 s to 200 s.
std::string shop(const std::string& more_nodes = {}) {
  return R"({"version": 1, "title": "Shop", "until": "300s", "nodes": [
    {"name": "users", "role": "service.client", "config": {"servers": ["api"], "rate": 5, "timeout": "1s"}},
    {"name": "api", "role": "service", "config": {"steps": [{"time": {"exponential": {"mean": "30ms"}}}]}})" +
         more_nodes + R"(],
    "faults": [{"at": "100s", "do": "crash", "node": "api"}, {"at": "200s", "do": "restart", "node": "api"}]})";
}

constexpr const char* kOwnPanels = R"json(, {"name": "prometheus", "role": "prometheus.server", "config": {
  "scrape_interval": "60s", "panels": [
    {"title": "Up", "query": "sum(up{job=\"api\"})"},
    {"title": "p95", "unit": "s",
     "query": "histogram_quantile(0.95, sum by (le) (rate(http_server_request_duration_seconds_bucket[2m])))"}]}})json";

constexpr const char* kGrafana = R"json({"title": "Mine", "schemaVersion": 39,
  "templating": {"list": [{"name": "job", "type": "query", "query": "label_values(up, job)", "current": {"value": "api"}}]},
  "panels": [
    {"type": "stat", "title": "Targets of $job", "gridPos": {"x": 0, "y": 0, "w": 6, "h": 4},
     "targets": [{"expr": "count(up{job=\"$job\"})"}]},
    {"type": "gauge", "title": "Share up", "gridPos": {"x": 6, "y": 0, "w": 6, "h": 4},
     "fieldConfig": {"defaults": {"unit": "percentunit"}}, "targets": [{"expr": "avg(up)"}]},
    {"type": "table", "title": "Jobs", "gridPos": {"x": 12, "y": 0, "w": 12, "h": 4},
     "targets": [{"expr": "sum by (job) (up)", "instant": true}]},
    {"type": "heatmap", "title": "Durations", "gridPos": {"x": 0, "y": 4, "w": 12, "h": 8}, "options": {"yAxis": {"unit": "s"}},
     "targets": [{"expr": "sum by (le) (rate(http_server_request_duration_seconds_bucket[$__rate_interval]))", "format": "heatmap"}]},
    {"type": "timeseries", "title": "Queue", "gridPos": {"x": 12, "y": 4, "w": 12, "h": 8}, "targets": [{"expr": "jobs_waiting"}]},
    {"type": "geomap", "title": "Visitors", "gridPos": {"x": 0, "y": 12, "w": 12, "h": 8}}]})json";

constexpr const char* kRules = R"(groups:
- name: mine
  rules:
  - alert: ApiDown
    expr: up{job="api"} == 0
    for: 10s
  - alert: QueueLong
    expr: jobs_waiting > 5
)";

struct Watcher : Desk {
  explicit Watcher(const std::string& scenario, ImVec2 size = {1280, 800}, AppOptions how = {})
      : Desk(std::move(how), nullptr, size) {
    REQUIRE(app->open_text(scenario, "shop.json"));
    app->ask("view.dashboard");
    rest();
  }
  /// What a screen reader is told of the view, once all is evaluated.
  std::string text() {
    arrive();
    for (int i = 0; i < 20'000 && (state("making") == "true" || read("view", "/working") == "true"); ++i) rest(2);
    rest();
    REQUIRE(read("view", "/working") == "false");
    CHECK(widgets("fault.").empty());
    return read("view", "/text");
  }
  std::string text_at(Time at) {
    app->seek_to(at);
    return text();
  }
};

}  // namespace

TEST_CASE("monitoring is added with one button, travels in a link, and can be undone", "[dashboard]") {
  Watcher desk(shop());
  desk.text_at(50s);
  desk.click("dashboard.add");
  CHECK_THAT(desk.text(), ContainsSubstring("Up to 50 s, no outage"));
  CHECK(desk.has_widget("dashboard.panel.0"));
  const std::string link = desk.app->link_here();
  const std::string hash = desk.state("records_hash");
  desk.click(desk.node("prometheus"));
  desk.app->ask("undo");
  desk.text();
  CHECK(desk.nodes().size() == 2);
  CHECK(desk.has_widget("dashboard.add"));
  REQUIRE(desk.app->open_link(link));
  desk.text();
  CHECK(desk.read("view", "/monitored") == "true");
  CHECK(desk.state("records_hash") == hash);
}

TEST_CASE("a query is completed and drawn, and an error has its place", "[dashboard]") {
  Watcher desk(shop(kOwnPanels));
  desk.text_at(90s);
  desk.click("dashboard.query");
  desk.type("count(process_st");
  CHECK(desk.has_widget("dashboard.complete.process_start_time_seconds"));
  desk.press(ImGuiKey_Tab);
  CHECK(desk.read("view", "/query") == "count(process_start_time_seconds");
  desk.type("{job=\"api\"})");
  desk.press(ImGuiKey_Enter);
  CHECK_THAT(desk.text(), ContainsSubstring("count(process_start_time_seconds{job=\"api\"}): Value 1 (true 1)"));
  desk.click("dashboard.query");
  desk.press(ImGuiKey_End);
  desk.type(")");
  desk.press(ImGuiKey_Enter);
  CHECK_THAT(desk.text(), Catch::Matchers::StartsWith("1:45: "));
}

TEST_CASE("panels follow the scrubber, and the truth knows of an outage before the next scrape", "[dashboard]") {
  Watcher desk(shop(kOwnPanels));
  CHECK_THAT(desk.text_at(190s), ContainsSubstring("Up: Value 0 (true 0)"));
  CHECK_THAT(desk.text_at(101s), ContainsSubstring("Up: Value 1 (true 0)"));
  CHECK(desk.widget("dashboard.panel.1").max.y <= 800);
  desk.click("dashboard.truth");
  CHECK_THAT(desk.text(), ContainsSubstring("Up: Value 1\n"));
  CHECK_THAT(desk.page.mirror, ContainsSubstring("Up: Value 1"));
  desk.idle(5);
  CHECK(desk.state("resting") == "true");
}

TEST_CASE("another future has another truth, and a store that is down answers nothing", "[dashboard]") {
  Watcher desk(shop(kOwnPanels));
  CHECK_THAT(desk.text_at(90s), ContainsSubstring("Up: Value 1 (true 1)"));
  desk.text_at(70s);
  desk.app->ask("crash.api");
  desk.rest();
  desk.app->ask("crash.prometheus");
  desk.rest();
  CHECK_THAT(desk.text_at(90s),
             ContainsSubstring("Up: prometheus is down and answers no query; Value \xe2\x80\x93 (true 0)"));
}

TEST_CASE("a dropped dashboard opens, has its variables, and names what it lacks", "[dashboard]") {
  Watcher desk(shop(), {1280, 1400});
  desk.app->ask("view.events");
  desk.rest();
  REQUIRE(desk.app->files().open_anything(kGrafana, "mine.json"));
  const std::string text = desk.text();
  CHECK_THAT(text, ContainsSubstring("Targets of api: Value 1"));
  CHECK_THAT(text, ContainsSubstring("api, 1"));
  CHECK_THAT(text, ContainsSubstring("; 7.5 0; 10 0;"));
  CHECK_THAT(text, ContainsSubstring("Queue: This run has no metric jobs_waiting"));
  CHECK_THAT(text, ContainsSubstring("Not drawn: ") && ContainsSubstring("Visitors"));
  desk.click("dashboard.truth");
  desk.click("dashboard.variable.job");
  desk.click("dashboard.variable.job.users");
  CHECK_THAT(desk.text(),
             ContainsSubstring("Targets of users: Value 1 (true 1)") && ContainsSubstring("api, 1 (true 1)"));
  desk.click("dashboard.source.Default");
  CHECK_THAT(desk.text(), !ContainsSubstring("Targets of"));
}

TEST_CASE("a dropped dashboard opens on the faulty node, and names a label that the run lacks", "[dashboard]") {
  Watcher desk(shop(R"(, {"name": "aaa", "role": "service"})"), {1280, 1400});
  REQUIRE(desk.app->files().open_anything(R"json({"title": "Mine", "schemaVersion": 39, "templating": {"list": [
      {"name": "host", "query": "label_values(up, instance)", "current": {"value": "elsewhere:9100"}},
      {"name": "job", "query": "label_values(up, job)"}]},
    "panels": [{"type": "stat", "title": "Errors of $job on $host", "targets": [
      {"expr": "sum(http_server_request_duration_seconds_count{instance=\"$host\",status=~\"5..\"}) or vector(0)"}]}]})json",
                                          "mine.json"));
  CHECK_THAT(desk.text(), ContainsSubstring("Errors of api on api") &&
                              ContainsSubstring("rename_labels to http_response_status_code=status"));
  desk.click("dashboard.variable.host");
  desk.click("dashboard.variable.host.users");
  desk.text_at(0s);
  CHECK_THAT(desk.text_at(90s), ContainsSubstring("Errors of api on users"));
}

TEST_CASE("a panel names its empty variable, and suggests no other name for the label", "[dashboard]") {
  Watcher desk(shop());
  REQUIRE(desk.app->files().open_anything(R"json({"title": "Mine", "schemaVersion": 39, "templating": {"list": [
      {"name": "service", "query": "label_values(target_info, service_name)"}]},
    "panels": [{"type": "stat", "title": "Requests", "targets": [
      {"expr": "sum(http_server_request_duration_seconds_count{service_name=\"$service\"})"}]}]})json",
                                          "mine.json"));
  CHECK_THAT(desk.text(),
             ContainsSubstring("the variable service has no value") && !ContainsSubstring("rename_labels"));
}

TEST_CASE("a recorded series has a true curve", "[dashboard]") {
  Watcher desk(shop(R"json(, {"name": "prometheus", "role": "prometheus.server", "config": {
    "rules": "groups: [{name: a, rules: [{record: api_up, expr: 'sum(up{job=\"api\"})'}, {record: twice, expr: 2 * api_up}]}]",
    "scrape_interval": "15s", "evaluation_interval": "15s", "panels": [{"title": "Twice", "query": "sum(twice)"}]}})json"));
  CHECK_THAT(desk.text_at(101s), ContainsSubstring("Twice: Value 2 (true 0)"));
}

TEST_CASE("an outage that cannot be judged yet says that a longer run may settle it", "[dashboard]") {
  Watcher desk(shop(R"(, {"name": "prometheus", "role": "prometheus.server",
    "config": {"rules": "groups: [{name: a, rules: [{alert: Down, expr: up == 0, for: 5m}]}]"}})"));
  CHECK_THAT(desk.text_at(150s),
             ContainsSubstring("too early to tell") && ContainsSubstring("A longer run may settle it"));
}

TEST_CASE("an outage that is open at the scenario's end is settled by playing on", "[dashboard]") {
  Watcher desk(shop());
  REQUIRE(desk.app->open_named("services/store_outage"));
  REQUIRE(desk.app->files().open_anything("groups: [{name: a, rules: [{alert: Down, expr: up == 0, for: 5m}]}]",
                                          "rules.yml"));
  CHECK_THAT(desk.text_at(60s), ContainsSubstring("Missed: Down was pending for 15 s") &&
                                    ContainsSubstring("played on to 6 min") &&
                                    ContainsSubstring("It is not over: jobs has moved"));
}

TEST_CASE("the export sheet saves the samples as OpenMetrics, also those after the moment shown", "[dashboard]") {
  Watcher desk(shop());
  const auto save = [&] {
    desk.click("top.menu");
    desk.click("menu.export");
    desk.click("export.openmetrics");
    desk.click("export.save");
    desk.text();
  };
  desk.text_at(90s);
  save();
  CHECK(desk.page.saved.empty());
  desk.click("dashboard.add");
  desk.text_at(150s);
  desk.text_at(20s);
  save();
  REQUIRE(desk.page.saved.size() == 1);
  CHECK_THAT(desk.page.saved.begin()->second,
             ContainsSubstring(R"(up{instance="api",job="api"} 0 1)") && Catch::Matchers::EndsWith("# EOF\n"));
  CHECK(Time{desk.time()} == 20s);
}

TEST_CASE("a dropped rule file gives a timeline whose moments can be visited", "[dashboard]") {
  Watcher desk(shop());
  REQUIRE(desk.app->files().open_anything(kRules, "rules.yml"));
  const std::string text = desk.text();
  CHECK_THAT(text, ContainsSubstring("Paged by ApiDown") && ContainsSubstring("QueueLong cannot be judged"));
  Time before{};
  for (const std::string moment : {"began", "scraped", "pending", "firing", "paged", "resolved"}) {
    desk.click("dashboard.outage.0." + moment);
    desk.text();
    CHECK(Time{desk.time()} >= before);
    before = Time{desk.time()};
  }
  CHECK(before > 200s);
  CHECK(before < 300s);
}

TEST_CASE("a rule that the run cannot judge is explained by itself, and saved as tests", "[dashboard]") {
  Watcher desk(shop(), {1280, 1400});
  REQUIRE(desk.app->files().open_anything(kRules, "rules.yml"));
  desk.text();
  desk.click("dashboard.rules");
  CHECK_THAT(desk.text(), ContainsSubstring("Explained 2 of 2") && ContainsSubstring("jobs_waiting goes from 5 to 10"));
  desk.click("dashboard.rules.export");
  CHECK_THAT(desk.page.saved["alerts_test.yaml"], ContainsSubstring("QueueLong: burst"));
  CHECK_THAT(desk.page.saved["alerts_test.rules.yaml"], ContainsSubstring("jobs_waiting > 5"));
  desk.click("dashboard.rules.run");
  CHECK_THAT(desk.text(), ContainsSubstring("Paged by ApiDown"));
}

TEST_CASE("a rule is named if one side of its `or` cannot be judged, and the other side still pages", "[dashboard]") {
  Watcher desk(shop());
  REQUIRE(desk.app->files().open_anything(
      "groups:\n- name: a\n  rules:\n  - {alert: Down, expr: up == 0 or jobs_waiting > 5}\n", "rules.yml"));
  CHECK_THAT(desk.text(),
             ContainsSubstring("Paged by Down") && ContainsSubstring("the run has no metric jobs_waiting"));
}

TEST_CASE("a dropped file keeps the reader's choices", "[dashboard]") {
  Watcher desk(shop());
  REQUIRE(desk.app->open_named("monitoring/four_waits"));
  desk.app->ask("view.dashboard");
  desk.text();
  desk.click("dashboard.truth");
  const std::string chosen = desk.read("view", "/truth");
  REQUIRE(desk.app->files().open_anything(kRules, "rules.yml"));
  desk.text();
  CHECK(desk.read("view", "/truth") == chosen);
}

TEST_CASE("an alert that has another cause gets no credit for an outage", "[dashboard]") {
  Watcher desk(R"({"version": 1, "until": "400s", "nodes": [
    {"name": "users", "role": "service.client", "config": {"servers": "api", "rate": 2}},
    {"name": "api", "role": "service"}, {"name": "batch", "role": "service"}],
    "faults": [{"at": "60s", "do": "cut", "from": "users", "to": "api", "for": "60s"},
               {"at": "80s", "do": "crash", "node": "batch"}]})");
  REQUIRE(desk.app->files().open_anything("groups:\n- name: mine\n  rules:\n  - {alert: Down, expr: up == 0}\n",
                                          "rules.yml"));
  CHECK_THAT(desk.text(),
             ContainsSubstring("0 paged, 1 missed") && ContainsSubstring("it also fires in a run without the outage"));
}

TEST_CASE("a click in the legend shows one curve alone, and does not seek", "[dashboard]") {
  Watcher desk(shop(R"json(, {"name": "prometheus", "role": "prometheus.server",
    "config": {"panels": [{"title": "Up", "query": "sum by (job) (up)"}]}})json"));
  const std::string all = desk.text_at(190s);
  const auto click_legend = [&] {
    const Rect panel = desk.widget("dashboard.panel.0");
    desk.click(ImVec2{panel.min.x + 100, panel.min.y + 30});
    return desk.text();
  };
  CHECK_THAT(click_legend(), ContainsSubstring("Shown alone: "));
  CHECK(Time{desk.time()} == 190s);
  CHECK(click_legend() == all);
}

TEST_CASE("a lesson's step about the dashboard shows it in place of the stage where room is short", "[dashboard]") {
  for (const bool embed : {false, true}) {
    Desk desk({.embed = embed, .view = embed ? "lesson" : ""}, nullptr, kPhone);
    REQUIRE(desk.app->open_named("monitoring/p95_never_measured"));
    for (const auto& [step, dashboard] : {std::pair{"go.1", true}, {"go.0", false}}) {
      desk.app->learn(step, {});
      desk.arrive();
      desk.rest();
      CHECK(desk.has_widget("lesson.page"));
      CHECK(desk.has_widget("dashboard.panel.0") == dashboard);
      CHECK(desk.has_widget("pane.stage") != dashboard);
    }
  }
}

TEST_CASE("on a phone, a lesson's step scrolls to its panel, and the next one back", "[dashboard]") {
  Desk desk({}, nullptr, kPhone);
  REQUIRE(desk.app->open_named("monitoring/p95_never_measured"));
  const auto top_of = [&](const char* step, const char* panel) {
    desk.app->learn(step, {});
    desk.arrive();
    desk.rest();
    return desk.widget(panel).min.y;
  };
  const float first = top_of("go.1", "dashboard.panel.0");
  CHECK(top_of("go.2", "dashboard.panel.1") <= first);
  CHECK(top_of("go.1", "dashboard.panel.0") == first);
}

TEST_CASE("the page's query field takes no Tab that typing has overtaken, and has no hint under a tooltip",
          "[dashboard]") {
  use_platform_fields(true);
  Watcher desk(shop(R"(, {"name": "prometheus", "role": "prometheus.server"})"), {760, 900});
  desk.text_at(90s);
  const auto hint = [&] {
    take_placed_fields();
    desk.frame();
    return take_placed_fields().at(0).hint;
  };
  CHECK_FALSE(hint().empty());
  // In a narrow window, the tooltip of this button reaches the field.
  const Rect tool = desk.widget("view.large");
  desk.move({tool.min.x + 4, tool.min.y + 4});
  desk.rest(60);
  CHECK(hint().empty());
  const auto after_tab = [&](std::size_t caret) {
    type_into_field("dashboard.query", "process_st");
    press_in_field("dashboard.query", 10, FieldKey::none);
    desk.rest();
    press_in_field("dashboard.query", 10, FieldKey::tab);
    press_in_field("dashboard.query", caret, FieldKey::none);
    desk.rest();
    return desk.read("view", "/query");
  };
  CHECK(after_tab(9) == "process_st");
  CHECK(after_tab(10) == "process_start_time_seconds");
  use_platform_fields(false);
}

TEST_CASE("a phone and an embed have room for a panel, and a finger takes a completion", "[dashboard]") {
  {
    Watcher embed(shop(kOwnPanels), {480, 320}, {.embed = true, .view = "dashboard", .controls = "min"});
    CHECK_THAT(embed.text_at(190s), ContainsSubstring("Up: Value 0 (true 0)"));
    CHECK(embed.widget("dashboard.panel.0").max.y <= embed.widget("view").max.y);
  }
  Watcher phone(shop(), kPhone);
  tap(phone, "dashboard.add");
  phone.text_at(90s);
  // A notice covers the query until it expires. How much of its time is left depends on how long the seek took.
  phone.idle(30);
  REQUIRE_FALSE(phone.has_widget("notice.close"));
  tap(phone, "dashboard.query");
  phone.type("process_st");
  tap(phone, "dashboard.complete.process_start_time_seconds");
  CHECK(phone.read("view", "/query") == "process_start_time_seconds");
  for (const auto& [id, box] : phone.widgets("dashboard.")) CHECK(box.max.x <= kPhone.x);
}

}  // namespace netsplit::dashboard_view_test

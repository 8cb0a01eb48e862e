// The Traces view of a run with a tracing system, used as a reader would.
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "core/scenario/settings.h"
#include "imgui_internal.h"
#include "scenarios_embedded.h"
#include "tests/web/app/hands.h"

namespace netsplit::trace_search_view_test {
namespace {

using Catch::Matchers::ContainsSubstring;

/// `pay` is down from 30 s to 60 s.
std::string shop(const std::string& more_nodes = {}) {
  return R"({"version": 1, "title": "Shop", "until": "100s", "network": {"default": {"latency": "1ms"}}, "nodes": [
    {"name": "users", "role": "service.client", "config": {"servers": "api", "rate": 5}},
    {"name": "api", "role": "service", "config": {"steps": [{"do": "call", "to": "pay", "timeout": "100ms", "attempts": 2}]}},
    {"name": "pay", "role": "service", "config": {"steps": [{"time": "20ms"}]}})" +
         more_nodes + R"(], "faults": [{"at": "30s", "do": "crash", "node": "pay", "for": "30s"}]})";
}
constexpr const char* kJaeger = R"(, {"name": "jaeger", "role": "tracing.jaeger"})";

struct Reader : Desk {
  explicit Reader(const std::string& scenario, ImVec2 size = {1280, 800}, AppOptions how = {})
      : Desk(std::move(how), nullptr, size) {
    REQUIRE(app->open_text(scenario, "shop.json"));
    app->ask("view.traces");
    rest();
  }
  /// What a screen reader is told of the view.
  std::string text() {
    arrive();
    for (int i = 0; i < 20'000 && state("making") == "true"; ++i) rest(2);
    rest();
    CHECK(widgets("fault.").empty());
    return read("view", "/text");
  }
  std::string text_at(Time at) {
    app->seek_to(at);
    return text();
  }
};

/// What the view shows at a step of a lesson, with these values of its sliders.
std::string step_of(const std::string& lesson, int step, const std::vector<Setting>& sliders = {}) {
  std::string text;
  for (const EmbeddedScenario& embedded : embedded_scenarios())
    if (embedded.name == "tracing/" + lesson) text = std::get<std::string>(with_settings(embedded.text, sliders));
  Reader desk(text);
  desk.app->learn("go." + std::to_string(step - 1), {});
  return desk.text();
}

}  // namespace

TEST_CASE("tracing is added with one button, travels in a link, and can be undone", "[trace search]") {
  Reader desk(shop());
  CHECK(desk.text_at(20s).empty());
  CHECK(desk.has_widget("traces.search"));
  desk.click("traces.add");
  CHECK_THAT(desk.text(), ContainsSubstring("Spans: 3. Critical path: 20 ms in pay GET /"));
  const std::string link = desk.app->link_here();
  const std::string hash = desk.state("records_hash");
  desk.click("traces.page.messages");
  CHECK(desk.has_widget("traces.search"));
  desk.app->ask("undo");
  desk.text();
  CHECK(desk.has_widget("traces.add"));
  REQUIRE(desk.app->open_link(link));
  desk.text();
  CHECK(desk.read("view", "/traced") == "true");
  CHECK(desk.state("records_hash") == hash);
}

TEST_CASE("the view shows what Jaeger has at the moment shown, and the truth on request", "[trace search]") {
  Reader desk(shop(kJaeger));
  CHECK_THAT(desk.text_at(3s), ContainsSubstring("Traces in Jaeger: 0."));
  desk.click("traces.truth");
  CHECK_THAT(desk.text(), ContainsSubstring("Not in Jaeger: api has not ended it."));
  desk.click("view.large");
  desk.click("traces.hit.3");
  CHECK_THAT(desk.text(), ContainsSubstring("Not in Jaeger: api has it in its batch processor."));
  desk.click("traces.truth");
  desk.text_at(70s);
  desk.click("traces.errors");
  CHECK_THAT(desk.text(), ContainsSubstring("INFO api attempt 2 at GET / to pay trace_id="));
  desk.click("traces.bar.1");
  CHECK_THAT(desk.text(), ContainsSubstring("server.address=pay http.request.method=GET url.path=/"));
  CHECK_THAT(desk.text(), ContainsSubstring("traceparent=00-"));
  desk.click("traces.find");
  desk.type("nobody");
  CHECK_THAT(desk.text(), ContainsSubstring("Traces that match: 0."));
  desk.click("traces.page.graph");
  CHECK_THAT(desk.text(), ContainsSubstring("api calls pay: "));
  CHECK(desk.has_widget("traces.graph"));
}

TEST_CASE("on a phone, the graph of services fits the screen", "[trace search]") {
  Reader desk(shop(kJaeger), kPhone);
  desk.text_at(20s);
  tap(desk, "traces.page.graph");
  CHECK_THAT(desk.text(), ContainsSubstring("api calls pay: "));
  CHECK(desk.widget("traces.graph").max.x <= kPhone.x);
}

TEST_CASE("an alert leads to its panel, an exemplar, its trace, its log lines and the stage", "[trace search]") {
  Reader desk(shop(kJaeger), {1280, 1000});
  desk.app->ask("monitoring");
  desk.text();
  desk.text_at(90s);
  for (int i = 0; i < 20'000 && desk.read("view", "/working") == "true"; ++i) desk.rest(2);
  desk.click("dashboard.outage.0.panel");
  desk.text();
  for (int i = 0; i < 20'000 && desk.read("view", "/working") == "true"; ++i) desk.rest(2);
  CHECK_THAT(desk.text(), ContainsSubstring(R"(up{job!="node"} == 0)") || ContainsSubstring("error_type"));
  const std::int64_t fired = desk.time();
  CHECK((fired > 30'000'000'000 && fired < 60'000'000'000));
  desk.click("dashboard.exemplar");
  CHECK_THAT(desk.text(), ContainsSubstring("ERROR api GET / failed after"));
  desk.click("traces.log.0");
  // The trace stays, although Jaeger did not have it yet at that moment.
  CHECK_THAT(desk.text(), ContainsSubstring("As it was at") && ContainsSubstring("Spans: 3."));
  CHECK((desk.time() > 30'000'000'000 && desk.time() < fired));
  CHECK(selected(desk) == 1);
}

TEST_CASE("logs have restarts, and a line leads to its trace", "[trace search]") {
  Reader desk(shop(kJaeger));
  desk.text_at(70s);
  desk.click("traces.page.logs");
  CHECK_THAT(desk.text(), ContainsSubstring("WARN pay has restarted"));
  desk.click("traces.errors");
  CHECK_THAT(desk.text(), !ContainsSubstring("WARN"));
  desk.click("traces.log.0");
  CHECK_THAT(desk.text(), ContainsSubstring("It failed."));
}

TEST_CASE("the keyboard, a finger and an embed reach a trace", "[trace search]") {
  {
    Reader desk(shop(kJaeger));
    desk.text_at(20s);
    const auto has_focus = [&](const char* id) {
      ImGuiWindow* window = ImGui::GetCurrentContext()->NavWindow;
      return window && within(desk.widget(id), ImGui::WindowRectRelToAbs(window, window->NavRectRel[0]).GetCenter());
    };
    const auto in_lower_pane = [] {
      const ImGuiWindow* window = ImGui::GetCurrentContext()->NavWindow;
      return window && std::string_view(window->RootWindow->Name) == "lower";
    };
    for (int i = 0; i == 0 || (i < 10 && !in_lower_pane()); ++i) desk.press(ImGuiKey_F6);
    for (const char* id : {"view", "traces.bar.1"}) {
      for (int i = 0; i < 200 && !has_focus(id); ++i) desk.press(ImGuiKey_Tab);
      desk.press(ImGuiKey_Space);
    }
    CHECK_THAT(desk.text(), ContainsSubstring("span.kind="));
  }
  {
    Reader embed(shop(kJaeger), {480, 320}, {.embed = true, .view = "traces", .controls = "min"});
    embed.text_at(20s);
    embed.click("traces.hit.0");
    CHECK(embed.widget("traces.bar.0").max.y <= embed.widget("view").max.y);
  }
  Reader phone(shop(kJaeger), kPhone);
  phone.text_at(20s);
  tap(phone, "traces.hit.0");
  CHECK(phone.has_widget("traces.bar.0"));
  for (const auto& [id, box] : phone.widgets("traces.")) CHECK(box.max.x <= kPhone.x);
  tap(phone, "traces.to_hits");
  CHECK(phone.has_widget("traces.hit.0"));
}

TEST_CASE("the lessons on tracing show what they say, and their remedies work", "[trace search]") {
  CHECK_THAT(step_of("find_the_slow_call", 2), ContainsSubstring("Critical path: 300 ms in pricing"));
  CHECK_THAT(step_of("find_the_slow_call", 3, {{"/nodes/3/config/steps/0/time", "10ms"}}),
             ContainsSubstring("Critical path: 250 ms in stock"));
  CHECK_THAT(step_of("ends_at_the_queue", 2), ContainsSubstring("worker process jobs, trace"));
  CHECK_THAT(step_of("ends_at_the_queue", 3), ContainsSubstring("worker2 does not read traceparent"));
  CHECK_THAT(step_of("ends_at_the_queue", 4, {{"sdks/0/nodes", "worker1..worker4"}}),
             ContainsSubstring("api POST /order, trace"));
  CHECK_THAT(step_of("ten_percent_three_times", 2), ContainsSubstring("Its parent span is missing."));
  CHECK_THAT(
      step_of("ten_percent_three_times", 3, {{"/nodes/5/config/hash_seed", "1"}, {"/nodes/6/config/hash_seed", "1"}}),
      ContainsSubstring("Spans: 5."));
  CHECK_THAT(step_of("tail_sampling_on_two", 2), ContainsSubstring("otel2 dropped it by tail sampling"));
  CHECK_THAT(step_of("tail_sampling_on_two", 3, {{"sdks/0/endpoint", "otel3"}, {"sdks/1/endpoint", "otel3"}}),
             ContainsSubstring("Spans in Jaeger: 3 of 3."));
  CHECK_THAT(step_of("reply_before_request", 2), ContainsSubstring("stock GET /count: at 0 for 10 ms"));
  CHECK_THAT(step_of("reply_before_request", 3, {{"max_clock_skew_adjustment", "40ms"}}),
             ContainsSubstring("Moved 36 ms later"));
  CHECK_THAT(step_of("reply_before_request", 4, {{"offset", "0ms"}}), ContainsSubstring("at 34 ms for 10 ms"));
  CHECK_THAT(step_of("lost_when_needed", 3), ContainsSubstring("Spans in Jaeger: 0 of 6."));
  CHECK_THAT(step_of("lost_when_needed", 3, {{"/nodes/4/config/sdks/0/max_queue_size", "8192"}}),
             ContainsSubstring("Spans in Jaeger: 6 of 6."));
}

TEST_CASE("a log line of a lost trace leads to its id, and the truth to the reason", "[trace search]") {
  Desk desk;
  REQUIRE(desk.app->open_named("tracing/lost_when_needed"));
  desk.app->learn("go.1", {});
  desk.arrive();
  desk.rest();
  desk.click("traces.log.0");
  CHECK_THAT(desk.read("view", "/text"), ContainsSubstring("Jaeger has no trace with this id."));
  desk.click("traces.truth");
  CHECK_THAT(desk.read("view", "/text"), ContainsSubstring("the queue of its batch processor was full"));
}

TEST_CASE("where room is short, a lesson's step about a trace has it in place of the stage", "[trace search]") {
  for (const bool embed : {false, true}) {
    Desk desk({.embed = embed, .view = embed ? "lesson" : ""}, nullptr, kPhone);
    REQUIRE(desk.app->open_named("tracing/find_the_slow_call"));
    for (const auto& [step, trace] : {std::pair{"go.1", true}, {"go.0", false}}) {
      desk.app->learn(step, {});
      desk.arrive();
      desk.rest();
      CHECK(desk.has_widget("lesson.page"));
      CHECK(desk.has_widget("traces.bar.6") == trace);
      CHECK(desk.has_widget("pane.stage") != trace);
    }
  }
}

}  // namespace netsplit::trace_search_view_test

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <set>

#include "core/protocols/parts/service/service.h"
#include "tests/web/views/diagram/easel.h"
#include "web/model/diagram/queue_history.h"

namespace netsplit::queue_test {
namespace {

using Catch::Matchers::ContainsSubstring;

const service::Service& service_of(Easel& easel, std::string_view name) {
  return *easel.timeline().world().role(easel.node(name)).as<service::Service>();
}

float height_of(Easel& easel, std::string_view words) { return easel.marks(words).at(0).box.size().y; }

}  // namespace

TEST_CASE("a queue has one token for each request that waits, and grows with them") {
  Easel easel;
  easel.open_figure("course/retry_storm");
  float height = 0;
  for (const Time at : {Time{7s}, Time{15s}, Time{30s}}) {
    easel.draw(at);
    CHECK(easel.marks("It has waited at db").size() == service_of(easel, "db").waiting);
    CHECK(easel.marks("It is being handled by db").size() == 1);
    CHECK(height_of(easel, "The queue of db") > height);
    height = height_of(easel, "The queue of db");
  }
  CHECK_THAT(easel.marks("It is being handled by db").at(0).words, ContainsSubstring("has given up"));
  CHECK_FALSE(easel.marks("try 3").empty());
  CHECK_THAT(easel.said(), ContainsSubstring("their callers gave up"));
  easel.withholds = true;
  easel.draw_end();
  CHECK_THAT(easel.said(), !ContainsSubstring("their callers gave up"));
}

TEST_CASE("the work for one change of a node is bounded, however long its queue has grown") {
  using diagram::QueueHistory;
  Easel easel;
  easel.open(Easel::load("services/retry_storm"), DiagramKind::queue);
  Timeline& shown = easel.timeline();
  shown.seek(30s);
  std::vector<NodeId> all;
  for (std::size_t i = 0; i < shown.world().nodes(); ++i) all.push_back(node_id(i));
  QueueHistory history;
  std::uint64_t changes = 0;
  diagram::Replay replay(easel.scenario(), shown, std::make_shared<LessonPicture>());
  const auto observe = [&](const diagram::Step& step) {
    history.observe(step, all);
    std::set<NodeId> touched(step.changed.begin(), step.changed.end());
    for (const auto& each : step.records) touched.insert(each.record.node);
    changes += touched.size();
  };
  while (!replay.follow(easel.scenario(), shown, 1, observe)) continue;
  double longest = 0;
  for (const NodeId node : all) longest = std::max(longest, history.node(node).longest.at_or(30s, 0));
  CHECK(longest > 4 * QueueHistory::kRequestsPerChange);
  CHECK(history.effort() > changes);
  CHECK(history.effort() <= changes * QueueHistory::kRequestsPerChange);
}

TEST_CASE("a request travels to its worker, and its reply travels back") {
  Easel easel;
  easel.open(Easel::load("tour/one_server"), DiagramKind::queue);
  const auto x_at = [&](Time at, std::string_view words) {
    easel.draw(at);
    return easel.marks(words).at(0).box.centre().x;
  };
  Time sent = 900ms;
  while (easel.draw(sent += 10ms), easel.marks("on its way to web1").empty()) REQUIRE(sent < 3s);
  const float leaving = x_at(sent, "on its way to web1");
  const float halfway = x_at(sent + 50ms, "on its way to web1");
  const float working = x_at(sent + 200ms, "being handled by web1");
  CHECK(leaving < halfway);
  CHECK(halfway < working);
  CHECK(x_at(sent + 350ms, "The reply from web1") < working);
}

TEST_CASE("a crash empties the queue") {
  Easel easel;
  easel.open(Easel::load("course/retry_storm"), DiagramKind::queue);
  easel.draw(12s);
  REQUIRE_FALSE(easel.marks("It has waited at db").empty());
  easel.timeline().act(command::Crash{easel.node("db")});
  easel.draw(13s);
  CHECK(easel.marks("It has waited at db").empty());
  CHECK(easel.marks("being handled by db").empty());
  CHECK_THAT(easel.said(), ContainsSubstring("db: crashed"));
}

TEST_CASE("a client whose answers have stopped does not rest on its old ticks") {
  Easel easel;
  easel.open(Easel::load("course/load_balancing"), DiagramKind::queue);
  easel.draw(4s);
  CHECK_THAT(easel.said(), !ContainsSubstring("none has been answered"));
  easel.timeline().act(command::Crash{easel.node("balancer")});
  easel.draw(12s);
  CHECK_THAT(easel.said(), ContainsSubstring("none has been answered for 8"));
}

TEST_CASE("a bulkhead keeps the workers that wait for a silent service on one side") {
  Easel easel;
  easel.open_figure("course/bulkhead");
  easel.draw_end();
  CHECK(easel.marks("held by shop, which waits for bank").size() == 8);
  CHECK(easel.marks("A bulkhead").empty());
  easel.open_figure("course/bulkhead", {0});
  easel.draw_end();
  const auto stuck = easel.marks("held by shop, which waits for bank");
  CHECK(stuck.size() == 3);
  for (const auto& mark : stuck) CHECK(mark.box.max.x < easel.marks("A bulkhead").at(0).box.centre().x);
}

TEST_CASE("a pool and a machine's cores are drawn like workers", "[full]") {
  Easel easel;
  easel.open(Easel::load("course/connection_pool"), DiagramKind::queue);
  easel.draw(22s);
  CHECK_THAT(easel.said(), ContainsSubstring("shop has 5 connections: 5 in use"));
  easel.open(Easel::load("course/cache_stampede"), DiagramKind::queue);
  easel.draw(11s);
  CHECK(easel.marks("It has waited at server").size() == easel.timeline().world().waiting(easel.node("server")));
  CHECK_THAT(easel.said(), ContainsSubstring("all for the same page"));
}

TEST_CASE("the queue can be read at any size without a picture, and says when there are no requests", "[full]") {
  Easel easel;
  for (const char* name : {"on_call/slack_2022", "on_call/roblox_2021", "course/circuit_breaker", "course/jitter"}) {
    easel.open(Easel::load(name), DiagramKind::queue);
    for (const Point size : {Point{300, 120}, Easel::kEmbed, Point{900, 700}}) {
      easel.draw(8s, size);
      for (const std::string& problem : easel.unreadable()) FAIL_CHECK(name << ", " << size.x << " wide: " << problem);
    }
  }
  easel.open(Easel::load("tour/consensus"), DiagramKind::queue);
  easel.draw(1s);
  CHECK_THAT(easel.said(), ContainsSubstring("No requests"));
}

}  // namespace netsplit::queue_test

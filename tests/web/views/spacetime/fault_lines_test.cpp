#include "web/views/spacetime/fault_lines.h"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "tests/web/views/scene/running_system.h"

namespace netsplit::fault_lines_test {
namespace {

struct Broken {
  RunningSystem system;
  RunIndex index;

  void act(Time at, Command command) {
    system.timeline->seek(at);
    system.timeline->act(std::move(command));
  }
  diagram::timeline::Line line(NodeId node) {
    system.timeline->seek(ms(1000));
    index.clear();
    index.follow(*system.timeline);
    return lines_with_faults(*system.timeline, system.scenario, index.marks()).at(index_of(node)).value();
  }
};

using States = std::vector<std::pair<Time, HostState>>;
using Words = std::vector<std::pair<Time, std::string>>;
using enum HostState;

template <class T>
std::vector<std::pair<Time, T>> changes(const diagram::Track<T>& track) {
  std::vector<std::pair<Time, T>> all;
  for (const auto& [at, value] : track.until(kForever)) all.emplace_back(at, value);
  return all;
}

Words values(const diagram::timeline::Line& line) {
  Words all;
  for (const auto& [at, look] : changes(line.value)) all.emplace_back(at, look.text);
  return all;
}

}  // namespace

TEST_CASE("a crash lasts until the restart, and then no longer") {
  Broken run;
  const NodeId s2 = run.system.node("s2");
  run.act(ms(100), command::Crash{s2});
  run.act(ms(300), command::Restart{s2});
  run.act(ms(700), command::Crash{s2});
  CHECK(changes(run.line(s2).state) == States{{ms(0), up}, {ms(100), down}, {ms(300), up}, {ms(700), down}});
  CHECK(changes(run.line(run.system.node("s1")).state) == States{{ms(0), up}});
}

TEST_CASE("a change of a setting lasts until it is rolled back, and a kill until the restart") {
  Broken run;
  const NodeId s1 = run.system.node("s1");
  run.act(ms(100), command::Set{s1, R"({"heartbeat": "20ms"})"});
  run.act(ms(150), command::Kill{s1});
  run.act(ms(200), command::RollBack{s1});
  run.act(ms(300), command::Restart{s1});
  CHECK(values(run.line(s1)) == Words{{ms(100), "heartbeat: 20ms"}, {ms(200), ""}});
  CHECK(changes(run.line(s1).state) == States{{ms(0), up}, {ms(150), down}, {ms(300), up}});
}

TEST_CASE("a crash ends a pause") {
  Broken run;
  const NodeId s1 = run.system.node("s1");
  run.act(ms(100), command::Pause{s1});
  run.act(ms(200), command::Crash{s1});
  CHECK(changes(run.line(s1).state) == States{{ms(0), up}, {ms(100), paused}, {ms(200), down}});
}

TEST_CASE("a node is slow until it is given its full speed, with the factor in words") {
  Broken run;
  const NodeId s1 = run.system.node("s1");
  run.act(ms(100), command::Slow{s1, Ratio{4 * Ratio::kOne}});
  run.act(ms(200), command::Slow{s1, Ratio::one()});
  CHECK(values(run.line(s1)) == Words{{ms(100), "4 times slower"}, {ms(200), ""}});
}

TEST_CASE("a cut names the other side, and is healed by its name or with all others") {
  Broken run;
  const NodeId s1 = run.system.node("s1");
  const NodeId s2 = run.system.node("s2");
  const NodeId s3 = run.system.node("s3");
  run.act(ms(100), command::Cut{"one", {s1, s2}, {s3}, false});
  run.act(ms(150), command::Cut{"two", {s1}, {s2}, true});
  run.act(ms(200), command::Heal{"one"});
  run.act(ms(300), command::Heal{});
  CHECK(changes(run.line(s1).cut_from) == Words{{ms(100), "s3"}, {ms(150), "s3, s2"}, {ms(200), "s2"}, {ms(300), ""}});
  CHECK(changes(run.line(s2).cut_from) == Words{{ms(100), "s3"}, {ms(200), ""}});
  CHECK(changes(run.line(s3).cut_from) == Words{{ms(100), "s1, s2"}, {ms(200), ""}});
}

TEST_CASE("what the script will do only later is on no line yet") {
  const auto loaded = load_builtin("raft/leader_crash");
  const auto& scenario = std::get<Scenario>(loaded);
  const auto crash = std::find_if(scenario.spec.script.begin(), scenario.spec.script.end(),
                                  [](const auto& c) { return std::holds_alternative<command::Crash>(c.command); });
  REQUIRE(crash != scenario.spec.script.end());
  Timeline timeline(scenario.spec);
  const auto found = [&](Time at) {
    timeline.seek(at);
    RunIndex index;
    index.follow(timeline);
    const auto lines = lines_with_faults(timeline, scenario, index.marks());
    return std::count_if(lines.begin(), lines.end(),
                         [](const auto& line) { return line.value().state.at_or(kForever, up) == down; });
  };
  CHECK(found(crash->at - us(1)) == 0);
  CHECK(found(crash->at + ms(1)) == 1);
}

}  // namespace netsplit::fault_lines_test

#include <catch2/catch_test_macros.hpp>
#include <cstdint>
#include <set>
#include <string>

#include "core/link/link.h"
#include "core/protocols/json_message.h"
#include "core/search/explore/explorer.h"
#include "core/search/shrink/story.h"
#include "core/search/trial.h"
#include "core/timeline/timeline.h"
#include "tests/protocols/own_code/programs.h"

namespace netsplit::own_code::test {
namespace {

constexpr const char* kSendsOnce = R"(const seen = [];
  on("broadcast", (m) => { seen.push(m.body.message); reply(m);
    for (const peer of node.peers) send(peer, { type: "gossip", value: m.body.message }); });
  on("gossip", (m) => seen.push(m.body.value));
  on("read", (m) => reply(m, { messages: seen }));)";

}  // namespace

TEST_CASE_METHOD(CodeAllowed, "a script's run can be rewound and forked, and its messages keep their lines",
                 "[own_code]") {
  const Scenario scenario = small_test("broadcast", kSendsOnce, {}, {{"rate", "300"}});
  Timeline timeline(scenario.spec, {scenario.limits(scenario.until)});
  CHECK_FALSE(timeline.seek(ms(1), 100));  // A slice counts the work of starting a script.
  timeline.seek(ms(1000));
  const std::uint64_t middle = timeline.hash();
  timeline.seek(scenario.until);
  const std::uint64_t end = timeline.hash();
  CHECK(timeline.keyframe_count() > 3);
  timeline.seek(ms(1000));
  CHECK(timeline.hash() == middle);
  timeline.act(command::Crash{node_id(0)});
  timeline.act(command::Restart{node_id(0)});
  timeline.seek(scenario.until);
  CHECK(timeline.world().violations().size() == 1);
  timeline.switch_to(0);
  timeline.seek(scenario.until);
  CHECK(timeline.hash() == end);
  CHECK_FALSE(timeline.recorder().divergence());
  std::set<std::size_t> lines;
  timeline.recorder().for_each(0, kNoRecord, [&](RecordId id, const Record& r) {
    if (r.label->name == "gossip")
      lines.insert(timeline.recorder().message_of(id)->as_named<JsonMessage>()->site.at.line);
    return true;
  });
  CHECK(lines == std::set<std::size_t>{3});
}

TEST_CASE_METHOD(CodeAllowed, "the content of a message is part of a run's hash", "[own_code]") {
  const auto hash = [](const std::string& digit) {
    return search::test_seed(small_test("echo", "on('echo', (m) => reply(m, { echo: m.body.echo, n: " + digit + " }))"),
                             1)
        .records_hash;
  };
  CHECK(hash("1") == hash("1"));
  CHECK(hash("1") != hash("2"));
}

TEST_CASE_METHOD(CodeAllowed, "a lost broadcast shrinks to two nodes and one value, with a cut that heals",
                 "[own_code]") {
  const Scenario scenario = small_test("broadcast", kSendsOnce, {"partition"});
  search::Shrinker shrinker(scenario, {}, scenario.until, "Nothing Lost");
  while (!shrinker.advance(100'000)) {}
  REQUIRE(shrinker.best());
  CHECK(shrinker.best()->size.nodes == 3);
  CHECK(shrinker.best()->size.operations == 3);
  const std::string story = search::to_text(search::tell_story(*shrinker.best()));
  INFO(story);
  CHECK(story.find("(node.js:3), but it is lost") != std::string::npos);
  CHECK(story.find("heals") != std::string::npos);
  const auto opened = std::get<OpenedLink>(decode_link(std::get<std::string>(search::link_to(*shrinker.best()))));
  CHECK(search::test_seed(opened.scenario, opened.scenario.seed).records_hash == opened.link.records_hash);
}

TEST_CASE_METHOD(CodeAllowed, "exploring a script finds a race, ends without one, and is cut short by an endless loop",
                 "[own_code]") {
  using End = search::Explorer::End;
  const auto explore = [](const std::string& steps) {
    const Scenario scenario = small_test(
        "unique-ids", "let n = 0; on('generate', async (m) => {" + steps + "reply(m, { id }); });", {},
        {{"rate", "0"},
         {"requests",
          R"([{"at": "1ms", "to": "n0", "body": "{\"type\":\"generate\"}"}, {"at": "1s", "client": 2, "to": "n0", "body": "{\"type\":\"generate\"}"}])"}});
    World world(scenario.spec);
    world.apply(command::TakeOver{});
    world.run_until({});
    const search::ExploreOptions options;
    search::Explorer explorer(world, options);
    while (explorer.advance(1000, 2)) {}
    return explorer.end();
  };
  CHECK(explore("const id = n; await sleep(1); n++;") == End::broken);
  CHECK(explore("const id = n++; await sleep(1);") == End::whole);
  CHECK(explore("const id = n++; while (id);") == End::out_of_states);
}

}  // namespace netsplit::own_code::test

#include "core/link/link.h"

#include <catch2/catch_test_macros.hpp>

#include "core/base/rng.h"
#include "core/edit/draft.h"
#include "core/link/verification.h"
#include "core/protocols/parts/raft/config.h"
#include "core/text/json_tree.h"
#include "core/text/packing.h"

namespace netsplit::link_test {
namespace {

constexpr std::string_view kText = R"({"version": 1, "nodes": [{"name": "s1..s5", "role": "raft.server"}]})";

Scenario five_servers() { return std::get<Scenario>(load_scenario(kText, "five")); }

Link simple_link() {
  Link link;
  link.scenario_text = kText;
  return link;
}

OpenedLink opened(const std::string& text) {
  auto result = decode_link(text);
  if (const auto* error = std::get_if<InputError>(&result)) FAIL(error->line());
  return std::get<OpenedLink>(std::move(result));
}

std::string refusal(std::string_view text) {
  const auto result = decode_link(text);
  const auto* error = std::get_if<InputError>(&result);
  if (!error) return "accepted";
  CHECK(error->line().find('\n') == std::string::npos);
  CHECK(error->line().size() < 500);
  return error->line();
}
/// A link around this JSON, well packed.
std::string packed(std::string_view json) { return "#v1." + base64url_encode(deflate_text(json)); }
bool contains(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

Command random_command(Rng& rng) {
  const auto node = [&] { return node_id(rng.below(5)); };
  const auto ratio = [&] { return Ratio{rng.below(Ratio::kOne + 1)}; };
  const auto span = [&] { return Duration{static_cast<std::int64_t>(rng.below(3'600'000'000'000))}; };
  switch (rng.below(33)) {
    case 0: return command::Crash{node(), rng.below(2) == 0};
    case 1: return command::Restart{node()};
    case 2: return command::Pause{node()};
    case 3: return command::Resume{node()};
    case 4: return command::Slow{node(), Ratio{rng.below(1000 * Ratio::kOne)}};
    case 5: return command::StepClock{node(), span() - span()};
    case 6: return command::DriftClock{node(), static_cast<std::int64_t>(rng.below(1'000'001)) - 500'000};
    case 7:
      return command::Cut{
          rng.below(2) ? "a b\"\xc3\xbc" : "", {node_id(0), node_id(3)}, {node_id(1)}, rng.below(2) == 0};
    case 8: return command::Heal{rng.below(2) ? "split" : ""};
    case 9: return command::Degrade{node_id(0), node_id(1 + rng.below(4)), rng.below(2) == 0, ratio(), ratio(), span()};
    case 10: return command::DropMessage{static_cast<RecordId>(rng.below(kNoRecord))};
    case 11: return command::DelayMessage{static_cast<RecordId>(rng.below(kNoRecord)), span()};
    case 12: return command::DuplicateMessage{static_cast<RecordId>(rng.below(kNoRecord))};
    case 13: return command::Deliver{static_cast<RecordId>(rng.below(kNoRecord))};
    case 14: return command::Fire{node(), "election", static_cast<std::uint32_t>(rng.below(UINT32_MAX))};
    case 15: return command::FinishWrite{node()};
    case 16: return command::TakeOver{};
    case 17: return command::HandBack{};
    case 18: return command::Create{node()};
    case 19: return command::Remove{node()};
    case 20: return command::Move{node(), "eu", rng.below(2) ? "a" : "", ""};
    case 21: return command::MoveAddress{node(), node(), span()};
    case 22: return command::Tap{node_id(0), node_id(1 + rng.below(4)), rng.below(2) == 0, ratio(), ratio(), span()};
    case 23: return command::Untap{node_id(0), node_id(1 + rng.below(4))};
    case 24: return command::Inject{node_id(0), node_id(1 + rng.below(4))};
    case 25: return command::Renew{node(), span()};
    case 26: return command::Roll{node(), static_cast<std::uint16_t>(2 + rng.below(5)), 2};
    case 27: return command::Set{node(), R"({"heartbeat": "20ms", "max_append": 3})", "tuned", true, span()};
    case 28: return command::RollBack{node(), rng.below(2) ? "tuned" : ""};
    case 29: return command::Kill{node()};
    case 30: return command::Stop{node(), ms(1) + span() / 2};
    case 31: return command::CrashLoop{node(), ms(1) + span(), ms(10) + span(), ms(10) + span()};
    default: return command::Tell{node(), Value::of(raft::ChangeMembers{{node_id(0), node_id(rng.below(4) + 1)}})};
  }
}

}  // namespace

TEST_CASE("base64url and deflate give back what went in") {
  Rng rng{3};
  for (std::size_t length = 0; length < 300; ++length) {
    std::string bytes;
    for (std::size_t i = 0; i < length; ++i) bytes += static_cast<char>(rng.below(256));
    CHECK(base64url_decode(base64url_encode(bytes)) == bytes);
    std::string back;
    CHECK(inflate_text(deflate_text(bytes), 1000, back) == Inflated::whole);
    CHECK(back == bytes);
  }
  CHECK(base64url_encode("\xfb\xff\xfe") == "-__-");
  CHECK_FALSE(base64url_decode("ab+c"));
  CHECK_FALSE(base64url_decode("a"));
  CHECK_FALSE(base64url_decode("ab="));
}

TEST_CASE("a link gives back all that was put into it") {
  Link link = simple_link();
  link.seed = 0xffffffffffff;
  link.mutation = "vote_twice";
  link.at = Duration{1'234'567'891};
  link.left = 3;
  link.reached = ms(5000);
  link.view = "{\"panel\": \"log\"}";
  link.hash = 0x0123456789abcdef;
  link.records_hash = 0x0fedcba987654321;
  const OpenedLink back = opened("https://example.org/netsplit/?embed=1" + encode_link(link, five_servers()));
  CHECK(back.link.scenario_text == link.scenario_text);
  CHECK(back.link.seed == link.seed);
  CHECK(back.link.mutation == link.mutation);
  CHECK(back.link.at == link.at);
  CHECK(back.link.left == 3);
  CHECK(back.link.reached == link.reached);
  CHECK(back.link.view == link.view);
  CHECK(back.link.hash == link.hash);
  CHECK(back.link.records_hash == link.records_hash);
  CHECK(back.link.rules == kRulesVersion);
  CHECK(back.scenario.spec.hosts.size() == 5);
  CHECK(back.scenario.seed == link.seed);
  CHECK(back.scenario.mutation == "vote_twice");
}

TEST_CASE("a new link has only what the released programs accept, and no hash that they would compare") {
  const Scenario scenario = five_servers();
  Link link = simple_link();
  link.hash = 1;
  link.identify(World(scenario.spec));
  std::string text;
  REQUIRE(inflate_text(*base64url_decode(encode_link(link, scenario).substr(4)), 1000, text) == Inflated::whole);
  const auto tree = std::get<JsonTree>(JsonTree::parse(text));
  std::string keys;
  tree.root().for_each([&](Json member) {
    keys += std::string(member.key()) + ' ';
    if (member.key() == "engine") CHECK(member.text().size() <= 40);
  });
  CHECK(keys == "v engine text at reached ");
}

TEST_CASE("the rules and the records hash are read from a link's engine field") {
  const auto with_engine = [](const std::string& engine) {
    return packed(R"({"v": 1, "scenario": "raft/steady_state", "engine": ")" + engine + "\"}");
  };
  CHECK_FALSE(opened(with_engine("1")).link.rules);
  CHECK(opened(packed(R"({"v": 1, "scenario": "raft/steady_state"})")).link.rules == kRulesVersion);
  const Link later = opened(with_engine("1;rules=7;unknown=x;records=00000000000000ff")).link;
  CHECK(later.rules == 7u);
  CHECK(later.records_hash == 255);
  CHECK(contains(refusal(with_engine("1;rules=two")), "version of the rules is not a number"));
  CHECK(contains(refusal(with_engine("1;rules=2;records=xyz")), "not a hexadecimal number"));
}

TEST_CASE("a link to a built-in scenario holds only its name") {
  Link link;
  link.scenario_name = "raft/leader_crash";
  const std::string text = encode_link(link, std::get<Scenario>(load_builtin(link.scenario_name)));
  CHECK(text.size() < 150);
  const OpenedLink back = opened(text);
  CHECK(back.scenario.name == "raft/leader_crash");
  CHECK_FALSE(back.link.seed);
  CHECK_FALSE(back.link.mutation);
}

TEST_CASE("random commands come back from a link as they were") {
  const Scenario scenario = five_servers();
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    Rng rng{seed};
    Link link = simple_link();
    PlacedCommand placed;
    for (std::uint64_t i = rng.below(20); i > 0; --i) {
      placed.at += Duration{static_cast<std::int64_t>(rng.below(1'000'000'000'000))};
      placed.steps += rng.below(100'000);
      placed.command = random_command(rng);
      link.commands.push_back(placed);
    }
    INFO(seed);
    const std::string text = encode_link(link, scenario);
    REQUIRE_FALSE(text.empty());
    const OpenedLink back = opened(text);
    CHECK(back.link.commands == link.commands);
    CHECK(encode_link(back.link, back.scenario) == text);
  }
}

TEST_CASE("a link that was cut off anywhere is refused") {
  Link link = simple_link();
  link.commands.push_back({ms(5), 17, command::Crash{node_id(2), false}});
  const std::string text = encode_link(link, five_servers());
  for (std::size_t length = 0; length < text.size(); ++length) CHECK(refusal(text.substr(0, length)) != "accepted");
  CHECK(refusal(text) == "accepted");
  CHECK(refusal(text + "  \n") == "accepted");
  CHECK(refusal(text + "AAAA") != "accepted");
}

TEST_CASE("a link with one character changed never crashes, and is another link or none") {
  const std::string text = encode_link(simple_link(), five_servers());
  for (std::size_t i = 4; i < text.size(); ++i) {
    std::string changed = text;
    changed[i] = changed[i] == 'A' ? 'B' : 'A';
    const auto result = decode_link(changed);
    if (const auto* back = std::get_if<OpenedLink>(&result)) CHECK_FALSE(back->scenario.spec.hosts.empty());
  }
}

TEST_CASE("a link to an empty stage leads to that stage, for whoever can draw on it") {
  Link link;
  link.scenario_text = empty_draft("Mine");
  link.seed = 7;
  const Scenario stage = std::get<Scenario>(load_stage(link.scenario_text, "mine"));
  const std::string text = encode_link(link, stage);
  const auto result = decode_link(text, LinkTo::run_or_empty_stage);
  const auto* back = std::get_if<OpenedLink>(&result);
  REQUIRE(back);
  CHECK(back->scenario.text == link.scenario_text);
  CHECK(back->scenario.title == "Mine");
  CHECK(back->scenario.spec.seed == 7);
  CHECK(contains(refusal(text), "nothing is drawn yet"));
}

TEST_CASE("what is no link, of another version, or a bomb is told in one line") {
  CHECK(contains(refusal(""), "is not a link"));
  CHECK(contains(refusal("https://example.org/"), "is not a link"));
  CHECK(contains(refusal("#v2.abc"), "its format is v2, and this one reads v1"));
  CHECK(contains(refusal("#v1.a!b"), "not base64url"));
  for (const char* cut : {"#v1.AAAA", "#v1.q1YqU", "#v1.q1YqU7"})
    CHECK(contains(refusal(cut), "this link is cut short"));
  CHECK(contains(refusal(packed(std::string(8 << 20, '\0'))), "more than 262144 bytes"));
  CHECK(contains(refusal(packed("nonsense")), "expected valid JSON"));
  CHECK(contains(refusal(packed(std::string(100'000, '['))), "levels of nesting"));
  CHECK(contains(refusal(packed("{}")), "found no field \"v\""));
  CHECK(contains(refusal(packed(R"({"v": 1})")), "neither"));
  CHECK(contains(refusal(packed(R"({"v": 1, "scenario": "raft/steady_state", "text": "{}"})")), "both or neither"));
  CHECK(contains(refusal(packed(R"({"v": 1, "scenario": "raft/no_such"})")), "expected the name of a scenario"));
  CHECK(contains(refusal(packed(R"({"v": 1, "text": "{\"version\": 1, \"nodes\": 3}"})")),
                 "link: scenario/nodes: found the number 3"));
  CHECK(contains(refusal(packed(R"({"v": 1, "scenario": "raft/steady_state", "hash": "xyz"})")),
                 "not a hexadecimal number"));
}

TEST_CASE("commands in a link are checked like faults in a scenario") {
  const auto with = [](std::string_view command) {
    return refusal(packed(R"({"v": 1, "scenario": "raft/steady_state", "commands": [)" + std::string(command) + "]}"));
  };
  CHECK(with(R"({"at": "1s", "steps": 5, "do": "crash", "node": "s1"})") == "accepted");
  CHECK(contains(with(R"({"at": "1s", "steps": 5, "do": "crash", "node": "s9"})"), "/commands/0/node: found \"s9\""));
  CHECK(contains(with(R"({"at": "1s", "steps": 5, "do": "crash", "node": ["s1", "s2"]})"), "expected one"));
  CHECK(contains(with(R"({"at": "1s", "do": "crash", "node": "s1"})"), "found no field \"steps\""));
  CHECK(contains(with(R"({"at": "1s", "steps": 5, "do": "heal"}, {"at": "1s", "steps": 4, "do": "heal"})"),
                 "expected the order of the run"));
}

TEST_CASE("a link that nobody could open isn't made") {
  Link link = simple_link();
  link.scenario_text = std::string(300'000, ' ');
  CHECK(encode_link(link, five_servers()).empty());
  link = simple_link();
  link.commands.push_back({ms(5), 17, command::Crash{node_id(77), false}});
  CHECK(encode_link(link, five_servers()).empty());
}

TEST_CASE("a link that names a scenario opens the text of its edition") {
  const auto text_for = [](std::string_view engine) {
    return opened(packed(R"({"v": 1, "scenario": "course/saga", "engine": ")" + std::string(engine) + "\"}"))
        .scenario.text;
  };
  const std::string_view first = text_in_edition("course/saga", 1);
  const std::string_view today = text_in_edition("course/saga", kEdition);
  REQUIRE(first != today);
  CHECK(text_for("1") == first);
  CHECK(text_for("1;rules=4") == first);
  CHECK(text_for("1;rules=5") == text_in_edition("course/saga", 2));
  CHECK(text_for("1;rules=6;ed=1") == first);
  CHECK(text_for("") == today);
  const Scenario saga = std::get<Scenario>(load_builtin("course/saga"));
  const OpenedLink renewed = opened(encode_link({.scenario_name = saga.name}, saga));
  CHECK((renewed.link.edition == kEdition && renewed.link.scenario_name == saga.name));
  const OpenedLink newer = opened(encode_link({.scenario_name = saga.name, .edition = kEdition + 1}, saga));
  CHECK(before_replay(newer.link, saga.spec).newer_rules);
}

}  // namespace netsplit::link_test

#include <catch2/catch_test_macros.hpp>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "core/script/machine.h"

namespace netsplit::script::machine_test {
namespace {

struct Started {
  Machine machine;
  EventResult result;
  explicit Started(Program files)
      : machine(std::make_shared<Program>(std::move(files)), 4 << 20), result(machine.handle({})) {}
  explicit Started(std::string source) : Started(Program{{"node.js", std::move(source)}}) {}
};

std::string printed(const EventResult& result) {
  std::string text;
  for (const Output& output : result.outputs) text += output.text.empty() ? "" : output.text + ';';
  return result.failure ? result.failure->what : text;
}

std::string feed(Machine& machine, std::string line) {
  return printed(machine.handle({Input::Kind::line, std::move(line)}));
}

std::string on_line(const std::string& state, const std::string& body) {
  return state + "\nrequire('readline').createInterface().addListener('line', async (line) => {\n" + body + "\n});";
}

}  // namespace

TEST_CASE("a copy of a script is a snapshot, with its closures and suspended functions", "[script]") {
  Machine first = Started(R"((async () => {
    let all = "";
    for await (const line of require("readline").createInterface()) console.log(all += line);
  })())")
                      .machine;
  CHECK(feed(first, "a") == "a;");
  Machine second = first;
  const Machine kept = first;
  CHECK(feed(first, "b") == "ab;");
  CHECK(feed(second, std::string(300'000, 'c')).size() == 300'002);
  CHECK(feed(first, "d") == "abd;");
  second = kept;
  CHECK(feed(second, "e") == "ae;");
}

TEST_CASE("scripts are equal if their heaps are, however they got there", "[script]") {
  for (const char* add : {"s.n += +line", "s.map.set(0, (s.map.get(0) ?? 0) + +line)", "s.big += BigInt(line) << 31n",
                          "s.bytes[0] += +line", "Math.own = (Math.own ?? 0) + +line",
                          "s.text += 'x'.repeat(+line * 400)", "for (let i = 0; i < line; i++) s.steps.next()"}) {
    INFO(add);
    Machine a = Started(on_line("const s = { n: 0, map: new Map(), big: 0n, bytes: new Uint8Array(1), text: '', "
                                "steps: (function* () { yield; yield; yield; yield; yield; })() };",
                                add))
                    .machine;
    Machine b = a;
    CHECK(feed(a, "1").empty());
    feed(b, "2");
    CHECK_FALSE(a == b);
    feed(a, "2");
    feed(b, "1");
    CHECK(a == b);
  }
}

TEST_CASE("a heap that cannot be read is told apart by its inputs", "[script]") {
  Machine a = Started(on_line("const keys = new Set([1, 2, 3]).keys();", "if (line === 'next') keys.next();")).machine;
  Machine b = a;
  feed(a, "next");
  feed(b, "stay");
  CHECK_FALSE(a == b);
}

TEST_CASE("a limit ends a script at its line, cannot be caught, and spares earlier snapshots", "[script]") {
  const std::pair<std::string, std::string> cases[] = {
      {"while (true) {}", "endless loop"},
      {"while (true) await null;", "endless loop"},
      {"/(a+)+$/.test('a'.repeat(60) + 'b');", "endless loop"},
      {"[].indexOf.call({ length: 2 ** 53 - 1 }, 1);", "endless loop"},
      {"const a = Array.from({ length: 9000 }); for (let i = 0; i < 9000; i++) a.indexOf(1);", "endless loop"},
      {"const f = () => f(); f();", "nested"},
      {"JSON.parse('['.repeat(1e5));", "nested"},
      {"eval('!'.repeat(1e5) + 1);", "nested"},
      {"RegExp('(?:'.repeat(1e5));", "nested"},
      {"let p = {}; for (let i = 0; i < 9000; i++) p = new Proxy(p, {}); p.x;", "nested"},
      {"for (const a = []; ; ) a.push({});", "memory"},
      {"for (;;) console.log(1);", "messages"}};
  for (const auto& [code, limit] : cases) {
    INFO(code);
    Machine machine = Started(on_line("", "try { if (line) { " + code + " } } catch {} console.log('done');")).machine;
    Machine before = machine;
    const EventResult result = machine.handle({Input::Kind::line, "go"});
    REQUIRE(result.failure);
    CHECK(result.failure->is_limit);
    CHECK(result.failure->what.find(limit) != std::string::npos);
    CHECK(result.failure->at == FileLocation{"node.js", 3});
    CHECK(feed(before, "") == "done;");
  }
}

TEST_CASE("an uncaught error has its line", "[script]") {
  for (const char* code : {"let x = = 1;", "null.x;", "(async () => { await 0; missing(); })();", "process.exit(1);",
                           "require('net');", "require('fs').readFileSync('a');", "require('child_process');",
                           "fetch('a');", "document.title;", "new WeakRef({});"}) {
    INFO(code);
    const EventResult result = Started(std::string("#!node\n") + code + "\n\n").result;
    REQUIRE(result.failure);
    CHECK(result.failure->is_limit == std::string_view(code).starts_with("require"));
    CHECK(result.failure->at.line == 2);
  }
  CHECK(printed(Started("process.on('unhandledRejection', (e) => console.log(e)); Promise.reject(7); "
                        "Promise.reject(8).catch(() => {});")
                    .result) == "7;");
}

TEST_CASE("files require and import each other", "[script]") {
  const Program files{
      {"main.js",
       "import { two } from './lib/two.js';\nimport { EOL } from 'node:os';\nconsole.log(await two, EOL.length);"},
      {"lib/two.js", "exports.two = require('../one') + 1;"},
      {"one.json", "1"}};
  CHECK(printed(Started(files).result) == "2 1;");
}

TEST_CASE("time, chance and mathematics are the same on every platform", "[script]") {
  CHECK(printed(Started("console.log(new Date().toISOString(), new Date().getHours())").result) ==
        "2025-01-01T00:00:00.000Z 0;");
  CHECK(
      printed(
          Started("let s = 0; for (let i = 1; i < 500; i++) for (const f of 'exp sin cbrt log10 hypot pow'.split(' '))"
                  "s = (s * 31 + new Int32Array(Float64Array.of(Math[f](i * Math.random(), 1.7)).buffer)[0]) | 0; "
                  "console.log(s)")
              .result) == "-2005772635;");
}

TEST_CASE("a script's variables are shown by name, without running its code", "[script]") {
  Machine machine =
      Started(on_line("let term = 0; const seen = new Set(), state = { role: 'a', get bad() { for (;;); } };",
                      "term++; seen.add([line, 1.5]); state.role = line; leaked = null;"))
          .machine;
  const Machine before = machine;
  feed(machine, "é");
  std::string shown;
  for (const Variable& variable : machine.variables()) shown += variable.name + '=' + variable.value + ';';
  CHECK(shown == R"(term=1;seen=Set(1) {["é", 1.5]};state.role="é";leaked=null;)");
  CHECK(before.variables().front().value == "0");
}

TEST_CASE("the members of a variable are read by their path, in any snapshot", "[script]") {
  Machine machine =
      Started(on_line("const all = [{ a: 1, get bad() { for (;;); }, b: [] }, new Map([['k', new Set('xyz')]]),"
                      "Object.assign([], { 7: 1 }), new Proxy({ a: 1 }, {})];",
                      "all[1].get('k').delete(line);"))
          .machine;
  const Machine before = machine;
  feed(machine, "x");
  const auto listed = [](const Machine& of, const std::vector<std::uint32_t>& path, std::uint32_t first = 0,
                         std::uint32_t end = 9) {
    const Members members = of.members(path, first, end);
    std::string text = std::to_string(members.total) + ':';
    for (const Variable& member : members.selected)
      text += member.name + '=' + (member.has_members ? "+" : member.value) + ';';
    return text;
  };
  CHECK(listed(machine, {0}) == "4:0=+;1=+;2=+;3=Object;");
  CHECK(listed(machine, {0, 0}) == "2:a=1;b=[];");
  CHECK(listed(machine, {0, 1}) == R"(1:"k"=+;)");
  CHECK(listed(machine, {0, 1, 0}) == R"(2:0="y";1="z";)");
  CHECK(listed(before, {0, 1, 0}, 1, 2) == R"(3:1="y";)");
  CHECK(listed(machine, {0, 2}) == "1:7=1;");
  CHECK(listed(machine, {0, 3}) == "0:");
  CHECK(listed(machine, {0, 4, 0}) == "0:");
}

}  // namespace netsplit::script::machine_test

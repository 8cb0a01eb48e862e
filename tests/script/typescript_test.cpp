#include <catch2/catch_test_macros.hpp>
#include <memory>
#include <string>
#include <utility>

#include "core/script/machine.h"
#include "core/script/typescript.h"

namespace netsplit::script::typescript_test {
namespace {

EventResult start(Program files) { return Machine(std::make_shared<Program>(std::move(files)), 4 << 20).handle({}); }

std::string printed(Program files) {
  const EventResult result = start(std::move(files));
  return result.failure ? result.failure->what : result.outputs.at(0).text;
}

std::string repeated(const std::string& text, int times) {
  std::string all;
  for (int i = 0; i < times; ++i) all += text;
  return all;
}

}  // namespace

TEST_CASE("TypeScript runs without its types, on the same lines", "[script]") {
  for (const char* code :
       {"const n: number = <number>(7 as unknown)! satisfies number;", "enum E { A = 6, B } const n = E.B;",
        "abstract class A<T> { constructor(readonly v: T) {} abstract f(): void; } const n = new A<number>(7).v;",
        "class A { #v: number = 7; w?: string; get v(): number { return this.#v; } } const n = new A()?.v ?? 0;",
        "function f(a: string): 1; function f(this: void, a?: any, ...b: 1[]) { return a; } const n = f(7);",
        "const f = async <T,>(a: T, { b }: any = {}) => a, g = (a: 7, b: 1): 7 => a; const n = f ? g(7) : (f);",
        "let n!: number; try { throw 7; } catch (e: any) { n = e; }",
        "namespace T { export type A = { class: 1 }; } declare namespace U { const a: 1; } const n: T.A = 7;",
        "import os = require('os'); const n = os.EOL.length + 6;",
        "import type { A } from 'absent'; import { EOL, B } from 'os'; const n: A | B = EOL.length + 6;",
        "export enum E { A = 7 } const n = E.A;", "export abstract class A {} const n = 7;",
        "const n: number = await 7;"}) {
    INFO(code);
    const Program files{{"node.ts", std::string("#!node\ninterface I {\n  a: 'é';\n}\n") + code + "\nconsole.log(n);"}};
    CHECK(printed(files) == "7");
    for (const Output& output : start(files).outputs) CHECK(output.site.at == FileLocation{"node.ts", 6});
  }
}

TEST_CASE("a mistake in TypeScript has its file and line, and counts only if the file is loaded", "[script]") {
  const std::pair<std::string, std::string> cases[] = {
      {"let b: = 1;", "SyntaxError: Unexpected token (column 8)"},
      {"let b = 'open;", "SyntaxError: Unterminated string constant (column 9)"},
      {"f(a, echo: a.b);", R"(SyntaxError: Unexpected ":" after a value (column 10))"},
      {"f((m): void => { let b = = 1; });", "SyntaxError: Unexpected token (column 26)"},
      {"f((m) => { g('open); });", "SyntaxError: Unterminated string constant (column 14)"},
      {"let a: 2;", "SyntaxError: invalid redefinition"},
      {"(null as any).x;", "TypeError"},
      {"namespace N { export const b = 1; }", "Not supported: A namespace"}};
  for (const auto& [code, what] : cases) {
    const SourceFile broken{"lib.ts", "let a: 1;\n" + code + "\nlet c = 'c';\n"};
    const EventResult result = start({{"node.ts", "import './lib';"}, broken});
    INFO(code);
    REQUIRE(result.failure);
    CHECK(result.failure->what.substr(0, what.size()) == what);
    CHECK(result.failure->at == FileLocation{"lib.ts", 2});
    CHECK(result.failure->is_limit == what.starts_with("Not supported"));
    CHECK(printed({{"node.js", "console.log(1)"}, broken, {"other.ts", ""}}) == "1");
  }
}

TEST_CASE("JavaScript is left as it is, and TypeScript is translated once", "[script]") {
  const auto program = [](const char* name) { return std::make_shared<const Program>(Program{{name, "f<a>(b)"}}); };
  const auto plain = program("node.js");
  CHECK(as_javascript(plain) == plain);
  const auto translated = as_javascript(program("node.ts"));
  CHECK(translated->front().text == "f(b)");
  CHECK(as_javascript(program("node.ts")) == translated);
  CHECK(printed({{"node.js", text_with_language({"node.ts", "console.log(1 as number)"})}}) == "1");
}

TEST_CASE("a long file of TypeScript is within the budget, and endless backtracking is not", "[script]") {
  const std::string line = "{ const next: number[] = [1].map((index: number) => index + 1); count += next.length; }\n";
  const int lines = 1'000;
  CHECK(printed({{"node.ts", "let count = 0;" + repeated(line, lines) + "console.log(count);"}}) ==
        std::to_string(lines));
  for (const std::string& text : {repeated("(", 5'000), repeated("(a = ", 24) + "1" + repeated(") => 1", 24)}) {
    const EventResult result = start({{"node.ts", text}});
    REQUIRE(result.failure);
    CHECK(result.failure->is_limit);
    CHECK(result.failure->what.find("too long or too deeply nested") != std::string::npos);
  }
}

}  // namespace netsplit::script::typescript_test

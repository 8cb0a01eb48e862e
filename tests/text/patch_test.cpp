#include "core/text/patch.h"

#include <catch2/catch_test_macros.hpp>

#include "core/text/diff.h"
#include "core/text/document.h"
#include "core/text/line_edit.h"

namespace netsplit::patch_test {
namespace {

std::string edited(std::string_view document, const Patch& patch) {
  const auto text = patched_text(document, patch);
  return std::holds_alternative<std::string>(text) ? std::get<std::string>(text) : "refused";
}

std::string edited(std::string_view document, std::string_view pointer, std::string_view json) {
  return edited(document, {json.empty() ? Edit::remove(std::string(pointer))
                                        : Edit::set(std::string(pointer), constant_datum(json))});
}

}  // namespace

TEST_CASE("a YAML edit changes one field, and keeps comments and layout") {
  const std::string text = "# head\nspec:\n    # why\n    replicas: 1   # for now\n\n    other: 'x'\n";
  CHECK(edited(text, "/spec/replicas", "2") ==
        "# head\nspec:\n    # why\n    replicas: 2   # for now\n\n    other: 'x'\n");
  CHECK(edited(text, "/spec/other", "") == "# head\nspec:\n    # why\n    replicas: 1   # for now\n\n");
  CHECK(edited(text, "/spec/word", "\"yes\"").starts_with("# head\nspec:\n    word: \"yes\"\n    # why\n"));
  CHECK(edited(text, "/spec/a/list", R"([{"k": 1, "m": {"n": "o"}}, "p"])") ==
        text + "    a:\n      list:\n      - k: 1\n        m:\n          \"n\": o\n      - p\n");
  CHECK(yaml_line(text, "/spec/replicas") == 4);
  CHECK(yaml_line(text, "/spec/missing/deeper") == 2);
}

TEST_CASE("a YAML edit works in list entries, flow style, JSON and files with CRLF") {
  CHECK(edited("l:\n- name: a\n  text: |\n    # no comment\n    b\n# tail\nz: 1\n", "/l/0/probe/port", "80") ==
        "l:\n- name: a\n  text: |\n    # no comment\n    b\n  probe:\n    port: 80\n# tail\nz: 1\n");
  CHECK(edited("- kind: X\n  spec:\n    n1: 1\n", "/spec/n1", "2") == "- kind: X\n  spec:\n    n1: 2\n");
  CHECK(edited("spec: {a: 1} # flow\nz: 1\n", "/spec/b", "2") == "spec: {a: 1, b: 2} # flow\nz: 1\n");
  CHECK(edited("{\n  \"a\": 1\n}\n", "/a", "2") == "{\n  \"a\": 2\n}\n");
  CHECK(edited("a:\r\n  b: 1\r\n", "/a/c", "2") == "a:\r\n  c: 2\r\n  b: 1\r\n");
}

TEST_CASE("a YAML edit behind a block scalar keeps its value") {
  CHECK(edited("a: |\n  x", "/b/c", "1") == "a: |-\n  x\nb:\n  c: 1");
  CHECK(edited("a: &n >2+ # note\n  x", "/b/c", "1") == "a: &n >2- # note\n  x\nb:\n  c: 1");
  CHECK(edited("a: |+\n  x\n\n", "/b/c", "1") == "a: |+\n  x\n\nb:\n  c: 1\n");
  CHECK(edited("b: 1\na: |\n  x", "/b", "2") == "b: 2\na: |\n  x");
}

TEST_CASE("a YAML edit is refused where it would lose a comment") {
  CHECK(edited("a:\n  # keep me\n  b: 1\n", "/a", "[1]") == "refused");
  CHECK(edited("a: [", "/a", "1") == "refused");
}

TEST_CASE("entries are inserted, appended and removed among the comments of a YAML list") {
  const std::string text = "l:  # é\n  # first\n  - a  # one\n  # second\n  - {k: ü}\nz: 1\n";
  CHECK(edited(text, {Edit::insert("/l/1", "b")}) ==
        "l:  # é\n  # first\n  - a  # one\n  - b\n  # second\n  - {k: ü}\nz: 1\n");
  CHECK(edited(text, {Edit::append("/l", Datum::map({{"k", "v"}}))}).ends_with("  - {k: ü}\n  - {k: v}\nz: 1\n"));
  CHECK(edited(text, "/l/0", "") == "l:  # é\n  # first\n  # second\n  - {k: ü}\nz: 1\n");
  CHECK(edited(text, "/l", R"(["c", {"k": "ü"}])") ==
        "l:  # é\n  # first\n  - c  # one\n  # second\n  - {k: ü}\nz: 1\n");
  CHECK(edited("l:\n- a\nz: 1\n", "/l/0", "") == "l: []\nz: 1\n");
  CHECK(edited("l:\n- a: 1\n  b: 2\n", "/l/0/a", "") == "l:\n- b: 2\n");
  CHECK(edited("a: 1\nb:\nc: 3", {Edit::set("/x: y", "#", "a"), Edit::set("/b", 2)}) ==
        "a: 1\n\"x: y\": \"#\"\nb: 2\nc: 3");
}

TEST_CASE("a YAML text may end directly behind a dash or a colon") {
  CHECK(edited("l:\n-", "/l/0", "1") == "l:\n- 1");
  CHECK(edited("l:\n  -", "/l/0", "1") == "l:\n  - 1");
  CHECK(edited("a: 1\nl:\n-", "/a", "2") == "a: 2\nl:\n-");
  CHECK(edited("a:", "/a", "1") == "a: 1");
}

TEST_CASE("comments between brackets stay with their entries") {
  const std::string text = "l: [\n  a,  # one\n  b  # two\n]\n";
  CHECK(edited(text, {Edit::append("/l", "c")}) == "l: [\n  a,  # one\n  b,  # two\n  c\n]\n");
  CHECK(edited(text, "/l/1", "") == "l: [\n  a  # one\n]\n");
  CHECK(edited(text, "/l/0", "") == "l: [\n  b  # two\n]\n");
  CHECK(edited("l: [  # none\n  ]\n", {Edit::append("/l", "c")}) == "l: [c  # none\n  ]\n");
  CHECK(edited("l: [  # all\n  a,\n  ]\n", "/l/0", "") == "l: [  # all\n  ]\n");
}

TEST_CASE("an edit through an alias or a merge key changes only that use") {
  CHECK(edited("a: &same {b: 1}\nc: *same\n", "/c/b", "2") == "a: &same {b: 1}\nc:\n  b: 2\n");
  CHECK(edited("a: &same {b: 1}\nc: {<<: *same}\n", "/c/b", "2") == "a: &same {b: 1}\nc: {<<: *same, b: 2}\n");
}

TEST_CASE("a JSON edit follows the layout of its neighbours") {
  const std::string text = "{\n  \"a\": {\"b\": 1.50},\n  \"l\": [\n    {\"s\": [{\"n\": 1}]}\n  ]\n}\n";
  CHECK(edited(text, {Edit::set("/q\"~1", true, "a")})
            .starts_with("{\n  \"a\": {\"b\": 1.50},\n  \"q\\\"/\": true,\n  \"l\""));
  CHECK(edited(text, {Edit::insert("/l/0", 1), Edit::append("/l", 2), Edit::remove("/l/1")})
            .ends_with("[\n    1,\n    2\n  ]\n}\n"));
  CHECK(edited(text, "/f/-", R"({"at": "1s"})").ends_with("  ],\n  \"f\": [\n    {\"at\": \"1s\"}\n  ]\n}\n"));
  CHECK(edited(text, "/a/b", "").starts_with("{\n  \"a\": {},\n"));
  const Datum wide = Datum::map({{"n", std::string(130, 'x')}});
  CHECK(edited(text, {Edit::append("/l/0/s", wide)})
            .ends_with("{\"s\": [\n      {\"n\": 1},\n      " + json_of(wide) + "]}\n  ]\n}\n"));
  CHECK(edited(text, "/l/7", "1") == "refused");
  CHECK(printed(constant_datum(text)) == text);
}

TEST_CASE("the setting of an edit reads back as its value") {
  for (const Datum& value :
       {Datum("5s"), Datum("7"), Datum(7), Datum(""), Datum("a\nb"), Datum::null(), Datum::list({"x"})})
    CHECK(typed_datum(setting_of(Edit::set("/a", value)).value) == value);
  CHECK(setting_of(Edit::set("/a", "5s")).text() == "/a=5s");
  CHECK(setting_of(Edit::remove("/a")).text() == "/a=");
}

TEST_CASE("edits between two texts turn one into the other, and their diff is a unified one") {
  const std::string before = "a\nb\nc\nd\ne\nf\ng\nh\ni\nj\nk";
  const std::string after = "a\nB\nc\nd\ne\nf\ng\nh\ni\nj\nk\nl\n";
  CHECK(with_edits(before, edits_between(before, after)) == after);
  CHECK(edits_between("a\nb\n", "a\nc\n", 10) == std::vector<LineEdit>{{11, 1, {"c"}}});
  CHECK(unified_diff("f", before, after) ==
        "--- a/f\n+++ b/f\n@@ -1,5 +1,5 @@\n a\n-b\n+B\n c\n d\n e\n@@ -8,4 +8,5 @@\n h\n i\n j\n-k\n"
        "\\ No newline at end of file\n+k\n+l\n");
  CHECK(unified_diff("f", "", "x\n", true) == "--- /dev/null\n+++ b/f\n@@ -0,0 +1,1 @@\n+x\n");
  CHECK(unified_diff("f", before, before).empty());
  CHECK(overlap({2, 2, {}}, {3, 0, {"x"}}));
  CHECK_FALSE(overlap({2, 2, {}}, {4, 0, {"x"}}));
}

TEST_CASE("the patch between two documents turns one into the other") {
  Datum document = Document::yaml("a: {b/c: 1, gone: 2}\nlist: [x]").values.at(0);
  const Datum wanted = Document::yaml("a: {b/c: '1'}\nlist: [x, {k: v}]\nmore: {d: true}").values.at(0);
  const Patch patch = patch_between(document, wanted);
  CHECK(patch.size() == 4);
  for (const Edit& change : patch) CHECK(apply_edit(document, change));
  CHECK(json_of(document) == json_of(wanted));
  CHECK_FALSE(apply_edit(document, Edit::set("/list/5", 1)));
  CHECK_FALSE(apply_edit(document, Edit::set("/more/d/below", 1)));
}

}  // namespace netsplit::patch_test

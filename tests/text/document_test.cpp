#include "core/text/document.h"

#include <catch2/catch_test_macros.hpp>

#include "core/text/calendar.h"
#include "core/text/words.h"

namespace netsplit::document_test {
namespace {

constexpr std::string_view kText = R"({"name": "web", "none": null,
"ports": [80,
{"open": true}], "labels": {"app": "a"}})";

template <class Read>
FileError error_of(Read read) try {
  read();
  return FileError("accepted");
} catch (const FileError& error) {
  return error;
}

}  // namespace

TEST_CASE("a cursor reads YAML and JSON alike", "[document]") {
  for (const Document& document : {Document::yaml(kText, {}, "f"), Document::json(kText, {}, "f")}) {
    const Cursor root = document.roots().at(0);
    CHECK(root["name"].string() == "web");
    CHECK_FALSE(root["none"]);
    CHECK_FALSE(root["NAME"]);
    CHECK(root["name"]["deeper"]["still"].list().empty());
    CHECK(root["none"].or_else(root["name"]).is("web"));
    CHECK(root.each("name").size() == 1);
    CHECK(root.each("none").empty());
    CHECK(root["labels"].labels().at("app") == "a");
    const std::vector<Cursor> ports = root["ports"].list();
    CHECK(ports.at(0).integer() == 80);
    CHECK(ports.at(1)["open"].boolean());
    CHECK(ports.at(1)["missing"].location() == FileLocation{"f", 3});
    CHECK(error_of([&] { root["ports"].string(); }).where == FileLocation{"f", 2});
    CHECK(error_of([&] { root["labels"].allow_only({"apps"}); }).reason.ends_with("did you mean \"apps\"?"));
  }
  CHECK(Document::json(kText).roots().at(0).ignoring_case()["Labels"]["APP"].is("a"));
}

TEST_CASE("an error has its line as a value, and the words of its syntax", "[document]") {
  CHECK(error_of([] { Document::json(kText).roots()[0]["ports"].map(); }).message ==
        "line 2, ports: found an array of 2, expected an object");
  CHECK(error_of([] {
          Document::yaml(kText).roots()[0]["ports"].map();
        }).message.starts_with("line 2: ports: found a list"));
  const FileError error = error_of([] { Document::yaml("a: 1\na: 2\n", {}, "f").roots(); });
  CHECK(error.where == FileLocation{"f", 2});
  CHECK(error.reason.starts_with("found the key"));
  CHECK(error.input_error().path == "line 2");
  const RepeatedKey repeated = Document::yaml("a: 1\na: 2\n", {.allows_repeated_keys = true}).repeated_keys.at(0);
  CHECK((repeated.key == "a" && repeated.line == 2 && repeated.at_top));
}

TEST_CASE("a path goes on past what is written", "[document]") {
  const Document document = Document::yaml(kText);
  const PathCursor missing = PathCursor(document.values.at(0))["ports"].items().at(1)["tls"]["mode"];
  CHECK(missing.path() == "ports[1].tls.mode");
  CHECK(missing.written_path() == "ports[1]");
}

TEST_CASE("only a whole word is one of a list", "[document]") {
  for (const char* word : {"http2", "http", "tcp"}) CHECK(is_one_of(word, "http2 http tcp"));
  for (const char* word : {"", " ", "ttp", "tc", "http tcp"}) CHECK_FALSE(is_one_of(word, "http2 http tcp"));
  CHECK(trimmed(" \t").empty());
  CHECK_FALSE(parse_integer("9223372036854775808"));
}

TEST_CASE("days and months past their end carry over", "[document]") {
  CHECK(days_since_1970(1969, 13, 1) == 0);
  CHECK(days_since_1970(2024, 2, 30) == days_since_1970(2024, 3, 1));
}

}  // namespace netsplit::document_test

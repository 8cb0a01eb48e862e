#include "core/formats/jepsen/edn.h"

#include <catch2/catch_test_macros.hpp>
#include <deque>
#include <string>

namespace netsplit::edn_test {
using Kind = Edn::Kind;

namespace {

Edn read(std::string_view text) {
  static std::deque<EdnReader> readers;  // values live no longer
  EdnReader& reader = readers.emplace_back(text);
  auto value = reader.next();
  INFO(text << (reader.error() ? ": " + reader.error()->line() : std::string()));
  REQUIRE(value);
  return *std::move(value);
}

std::string error_in(std::string_view text) {
  EdnReader reader(text);
  while (reader.next()) {}
  return reader.error() ? reader.error()->line() : "";
}

}  // namespace

TEST_CASE("EDN's kinds of values are told apart") {
  CHECK(read("nil").is(Kind::nil));
  CHECK(read("true").is(Kind::boolean));
  CHECK(read("-12.5e3").text == "-12.5e3");
  CHECK(read("+7").is(Kind::number));
  CHECK(read("-").is(Kind::symbol));
  CHECK(read(":type").text == "type");
  CHECK(read("\\(").is(Kind::character));
  CHECK(read("a/b").is(Kind::symbol));
  CHECK(read("\"a \\\"quoted\\\" word\\n\"").text == "a \"quoted\" word\n");
  CHECK(read("[1 [2]]").items[1].items[0].text == "2");
  CHECK(read("(1 2)").is_sequence());
  CHECK(read("#{1 2}").is(Kind::set));
}

TEST_CASE("a map's values are found by keyword, with or without commas") {
  const Edn map = read("{:process 0, :type :invoke :value [1 nil]}");
  REQUIRE(map.find("type"));
  CHECK(map.find("type")->text == "invoke");
  CHECK(map.find("value")->items.size() == 2);
  CHECK_FALSE(map.find("f"));
}

TEST_CASE("comments, tags and values that are to be skipped are read over") {
  CHECK(read("; a remark\n3").text == "3");
  CHECK(read("#jepsen.history.Op{:f :read}").find("f")->text == "read");
  CHECK(read("#inst \"2024-01-01\"").text == "2024-01-01");
  CHECK(read("[1 #_[2 3] 4]").items.size() == 2);
}

TEST_CASE("values come one after another, each with its line") {
  EdnReader reader("1\n2\n\n3");
  CHECK(reader.next()->line == 1);
  CHECK(reader.next()->line == 2);
  CHECK(reader.next()->line == 4);
  CHECK_FALSE(reader.next());
  CHECK_FALSE(reader.error());
}

TEST_CASE("JSON is read as what it means") {
  const Edn map = read(R"({"type":"invoke", "value" : null,"process":0,"a\tb":[true,1.5e3,"\u20ac\ud83d\udd11\/"]})");
  REQUIRE(map.items.size() == 8);
  CHECK(map.find("type")->text == "invoke");
  CHECK(map.find("value")->is(Kind::nil));
  CHECK(map.find("process")->is(Kind::number));
  CHECK(map.find("a\tb")->items[2].text == "\u20ac\U0001f511/");
  CHECK(read("{\"k\" :v}").find("k")->is(Kind::keyword));
  CHECK(error_in(R"("\u20")") == "line 1: found no character behind \\u, expected four hexadecimal digits");
}

TEST_CASE("sequences are opened, if that is asked for, and tags in front of them are read over") {
  EdnReader reader("#jepsen.history.DenseHistory [{:a 1} #_{:b 2} ({:c [3]})]\n#tag {:d 4}");
  std::string keys;
  while (const auto item = reader.next_item()) keys += item->items.at(0).text;
  CHECK(keys == "acd");
  CHECK_FALSE(reader.error());
  EdnReader open("[{:a 1}");
  while (open.next_item()) {}
  CHECK(open.error()->line() == "line 1: found the end of the text, expected ']'");
}

TEST_CASE("broken EDN is answered with the line, what was found and what was expected") {
  CHECK(error_in("{:a 1\n :b}") == "line 2: found a map with a key that has no value, expected pairs");
  CHECK(error_in("[1 2") == "line 1: found the end of the text, expected ']'");
  CHECK(error_in("1\n]") == "line 2: found ']', expected a value");
  CHECK(error_in("\"open") == "line 1: found the end of the text, expected '\"'");
  CHECK(error_in("[1 \\") == "line 1: found the end of the text, expected ']'");
  CHECK(error_in(std::string(100'000, '[')) == "line 1: found values nested deeper than 64, expected fewer");
  CHECK(error_in("{#") == "line 1: found the end of the text, expected a value");
  CHECK(error_in("#(1)") == "line 1: found \"(\", expected a value");
}

}  // namespace netsplit::edn_test

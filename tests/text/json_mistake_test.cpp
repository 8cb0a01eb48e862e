#include "core/text/json_mistake.h"

#include <catch2/catch_test_macros.hpp>
#include <string>

#include "core/text/json_tree.h"

namespace netsplit::json_mistake_test {

std::string refusal(std::string_view text) {
  const auto parsed = JsonTree::parse(text);
  const auto* error = std::get_if<InputError>(&parsed);
  return error ? error->message : "";
}

TEST_CASE("what people most often do to JSON is named") {
  struct Case {
    const char* text;
    const char* cause;
  };
  for (const Case& c : {
           Case{"```json\n{\"a\": 1}\n```\n", "Markdown"},
           Case{"{\"a\": 1}\n```\n", "Markdown"},
           Case{"{\xe2\x80\x9c"
                "a\xe2\x80\x9d: 1}",
                "straight quotation marks"},
           Case{"{\"a\": \xe2\x80\x9c"
                "b\xe2\x80\x9d}",
                "straight quotation marks"},
           Case{"{'a': 1}", "double quotation marks"},
           Case{"{\"a\": 1, // one\n \"b\": 2}", "no comments"},
           Case{"/* one */ {\"a\": 1}", "no comments"},
           Case{"# one\n{\"a\": 1}", "no comments"},
           Case{"{\"a\": 1,}", "a comma too many"},
           Case{"{\"a\": [1, 2,\n]}", "a comma too many"},
           Case{"{\"a\": 1\n \"b\": 2}", "a comma missing"},
           Case{"[{\"a\": 1} {\"a\": 2}]", "a comma missing"},
           Case{"{\"a\": true\n \"b\": 2}", "a comma missing"},
           Case{"{\"a\": [1, 2", "ends too early"},
           Case{"{\"a\" 1}", "a colon missing"},
           Case{"{\"a\" \"b\"}", "a colon missing"},
           Case{"{\"a\" = 1}", "a colon (:)"},
           Case{"{a: 1}", "the field's name in quotation marks"},
           Case{"{\"a\": 60s}", "a value with a unit"},
           Case{"{\"a\": api}", "words in quotation marks"},
           Case{"{\"a\": True}", "in small letters"},
           Case{"{\"a\": \"b,\n \"c\": 1}", "a quotation mark missing"},
           Case{"{\"a\": [1]]}", "a bracket of another kind"},
           Case{"{\"a\": 1}}", "a closing bracket too many"},
           Case{"<!doctype html>", "a web page"},
           Case{"  \n", "nothing in it"},
       }) {
    INFO(c.text);
    INFO(refusal(c.text));
    CHECK(refusal(c.text).find(c.cause) != std::string::npos);
  }
  CHECK(refusal("{\"a\": nul}").find(';') == refusal("{\"a\": nul}").rfind(';'));
  CHECK(refusal("{\"a\": 1}").empty());
}

}  // namespace netsplit::json_mistake_test

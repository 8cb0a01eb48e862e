#include "core/text/text_encoding.h"

#include <catch2/catch_test_macros.hpp>

namespace netsplit::text_encoding_test {

using namespace std::string_literals;

std::string decoded(std::string bytes) {
  auto text = decode_text(std::move(bytes));
  const auto* error = std::get_if<InputError>(&text);
  return error ? "refused: " + error->message : std::get<std::string>(text);
}

TEST_CASE("a byte-order mark is no part of the text") {
  CHECK(decoded("\xef\xbb\xbf{}") == "{}");
  CHECK(decoded("\xef\xbb\xbf").empty());
  CHECK(decoded("").empty());
  CHECK(decoded("{") == "{");
}

TEST_CASE("UTF-16 is read in both byte orders, with a mark and without") {
  CHECK(decoded("\xff\xfe{\0}\0"s) == "{}");
  CHECK(decoded("\xfe\xff\0{\0}"s) == "{}");
  CHECK(decoded("{\0}\0"s) == "{}");
  CHECK(decoded("\0{\0}"s) == "{}");
  CHECK(decoded("\0asm"s) == "\0asm"s);  // a program
  // One character of each length: U+0061, U+00E9, U+20AC, U+1F511.
  CHECK(decoded("\xff\xfe\x61\0\xe9\0\xac\x20\x3d\xd8\x11\xdd"s) == "a\u00e9\u20ac\U0001f511");
}

TEST_CASE("UTF-16 that is damaged is named, with the place") {
  for (const std::string& bytes :
       {"\xff\xfe{\0}"s, "\xff\xfe{\0\x3d\xd8"s, "\xff\xfe{\0\x11\xdd"s, "\xff\xfe{\0\x3d\xd8}\0"s})
    CHECK(decoded(bytes).starts_with("refused: found text in UTF-16 that is damaged at byte 4"));
}

TEST_CASE("lines end in line feeds, whatever system wrote them") {
  CHECK(decoded("a\r\nb\r\n") == "a\nb\n");
  CHECK(decoded("a\rb\r") == "a\nb\n");
  CHECK(decoded("a\r\n\r\nb\n\rc") == "a\n\nb\n\nc");
  CHECK(decoded("\xff\xfe\x61\0\r\0\n\0"s) == "a\n");
}

}  // namespace netsplit::text_encoding_test

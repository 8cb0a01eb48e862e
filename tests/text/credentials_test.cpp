#include "core/text/credentials.h"

#include <catch2/catch_test_macros.hpp>

#include <utility>

namespace netsplit::text_credentials_test {

TEST_CASE("Credentials leave a text, and a second call changes nothing", "[text]") {
  const std::pair<const char*, const char*> cases[] = {
      {"app:p@ss@tcp(db:3306)/", "app:redacted@tcp(db:3306)/"},
      {"see postgres://app:walnut@db/shop", "see postgres://app:redacted@db/shop"},
      {"https://walnut@example.org", "https://redacted@example.org"},
      {"found \"amqp://app:wal...\"", "found \"amqp://app:redacted...\""},
      {"scott/tiger@db", "scott/redacted@db"},
      {"host=db Password=walnut;port=1", "host=db Password=redacted;port=1"},
      {R"(API_KEY =~ "wal\"nut", job="a")", R"(API_KEY =~ "redacted", job="a")"},
      {"token='walnut", "token='redacted"}};
  for (const auto& [text, kept] : cases) {
    CHECK(without_credentials(text) == kept);
    CHECK(without_credentials(kept) == kept);
  }
}

TEST_CASE("What only resembles a credential stays in a text", "[text]") {
  for (const char* text : {"=", "@", "token=", "token==1", "token=$TOKEN", "ops@example.org", "crash pod/web@5s",
                           "app:1@sha256:ab", "https://example.org/@ann", "arn:aws:iam::1:user/ann@example.org",
                           "(?i:ann@example.org)", "bypass=true author=ann key=a"})
    CHECK(without_credentials(text) == text);
}

}  // namespace netsplit::text_credentials_test

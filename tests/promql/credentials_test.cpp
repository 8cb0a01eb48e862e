#include "core/promql/credentials.h"

#include <catch2/catch_test_macros.hpp>

namespace netsplit::promql::credentials_test {

TEST_CASE("Credentials leave a query", "[promql]") {
  CHECK(without_credentials("up{dsn='app:p@ss@tcp(db:3306)/'} == 0") == "up{dsn='app:redacted@tcp(db:3306)/'} == 0");
  CHECK(without_credentials("up{dsn='host=db Password=walnut;port=1'}") ==
        "up{dsn='host=db Password=redacted;port=1'}");
  CHECK(without_credentials(R"(up{API_KEY =~ "wal\"nut", job="a"})") == R"(up{API_KEY =~ "redacted", job="a"})");
  CHECK(without_credentials("scott/tiger@db") == "scott/redacted@db");
}

TEST_CASE("What only resembles a credential stays in a query", "[promql]") {
  for (const char* query :
       {R"(up{token="", job="a"})", R"(up{secret=~".+", job="a"})", R"(up{secret="$name"})", "token==1",
        "sum(job:up:sum@100)", "job:up[5m:1m]@end()", R"(kube_node_spec_taint{key="node.kubernetes.io/unreachable"})",
        R"(up{owner="ops@example.org"})", R"(up{bypass="true", author="ann", result="pass"})"})
    CHECK(without_credentials(query) == query);
}

TEST_CASE("A label is secret by its name or by a generated value", "[promql]") {
  CHECK(is_secret_label("Auth", "x"));
  CHECK(is_secret_label("pagerduty", "e93facc04764012d7bfb002500d5d1a6"));
  CHECK_FALSE(is_secret_label("alertname", "Http5xxErrorRateIsMuchTooHigh"));
  CHECK_FALSE(is_secret_label("service", "paymentgatewayv2"));
}

}  // namespace netsplit::promql::credentials_test

#include "core/promql/credentials.h"

#include <catch2/catch_test_macros.hpp>

namespace netsplit::promql::credentials_test {

TEST_CASE("Credentials leave a query", "[promql]") {
  CHECK(query_without_secrets("up{dsn='app:p@ss@tcp(db:3306)/'} == 0") == "up{dsn='app:redacted@tcp(db:3306)/'} == 0");
  CHECK(query_without_secrets("up{dsn='host=db Password=walnut;port=1'}") ==
        "up{dsn='host=db Password=redacted;port=1'}");
  CHECK(query_without_secrets(R"(up{API_KEY =~ "wal\"nut", job="a"})") == R"(up{API_KEY =~ "redacted", job="a"})");
  CHECK(query_without_secrets("up{a='#'} # walnut\n> 0") == "up{a='#'} \n> 0");
  CHECK(query_without_secrets("up{a='https://b.org/v1/health/Walnut?sig=walnut'}") ==
        "up{a='https://b.org/v1/health/redacted?sig=redacted'}");
}

TEST_CASE("Each string of a query is treated like a matcher's value", "[promql]") {
  CHECK(query_without_secrets("label_replace(up{a='b', c='d'}, 'dsn', 'app:walnut@db', '', '')") ==
        "label_replace(up{a='b', c='d'}, 'dsn', 'app:redacted@db', '', '')");
  CHECK(query_without_secrets("label_replace(max by (a, b) (up), 'token', 'walnut', 'api_key', 'walnut')") ==
        "label_replace(max by (a, b) (up), 'token', 'redacted', 'api_key', 'redacted')");
}

TEST_CASE("A query without its secrets is valid, and tells the same strings apart", "[promql]") {
  CHECK(query_without_secrets("up{a=~'(b|token=walnut)'}") == "up{a=~'redacted'}");
  const std::string kept = query_without_secrets("a{token='x'} unless b{token='y'} or c{token='x'}");
  CHECK(kept == "a{token='redacted'} unless b{token='redacted2'} or c{token='redacted'}");
  CHECK(query_without_secrets(kept) == kept);
}

TEST_CASE("What only resembles a credential stays in a query", "[promql]") {
  for (const char* query :
       {R"(up{token="", job="a"})", R"(up{secret=~".+", job="a"})", R"(up{secret="$name"})", "token==1",
        "sum(job:up:sum@100)", "job:up[5m:1m]@end()", R"(kube_node_spec_taint{key="node.kubernetes.io/unreachable"})",
        R"(up{owner="ops@example.org"})", "up{a=~'https?://(.*)/health'}", "label_join(up, 'a', ',', 'token', 'job')",
        R"(up{bypass="true", author="ann", result="pass"})"})
    CHECK(query_without_secrets(query) == query);
}

TEST_CASE("A label is secret by its name or by a generated value", "[promql]") {
  CHECK(is_secret_label("Auth", "x"));
  CHECK(is_secret_label("pagerduty", "e93facc04764012d7bfb002500d5d1a6"));
  CHECK_FALSE(is_secret_label("alertname", "Http5xxErrorRateIsMuchTooHigh"));
  CHECK_FALSE(is_secret_label("service", "paymentgatewayv2"));
}

TEST_CASE("An address without a scheme loses its parameters' values and its keys", "[promql]") {
  CHECK(query_without_secrets("up{a='api.example.org/v1/status?key=walnut&sig=a1'}") ==
        "up{a='api.example.org/v1/status?key=redacted&sig=redacted'}");
  CHECK(query_without_secrets("up{a=~'.*example.org/services/T0/Xk3j4h5g6f7d8s9a0Qwertyu'}") ==
        "up{a=~'.*example.org/services/T0/redacted'}");
  for (const char* query : {"up{image='ghcr.io/organisation/ingress-controller'}",
                            "up{mountpoint=~'/var/lib/(docker|kubelet)/?.*'}", "up{path='/api/v1/namespaces/:name'}"})
    CHECK(query_without_secrets(query) == query);
}

TEST_CASE("A value that a flag, a key or a header calls a secret leaves a query", "[promql]") {
  CHECK(query_without_secrets("up{a='run --password wal:nut --port 1'}") == "up{a='run --password redacted --port 1'}");
  CHECK(query_without_secrets(R"(up{a='{"password":"wal nut","b":"c"}'})") ==
        R"(up{a='{"password":"redacted","b":"c"}'})");
  CHECK(query_without_secrets("up{a='Authorization: Bearer walnut'}") == "up{a='Authorization: Bearer redacted'}");
  CHECK(query_without_secrets("up{a='Authorization: Basic walnut'}") == "up{a='Authorization: Basic redacted'}");
  for (const char* query :
       {"up{instance='vault-secret:8200'}", "up{a='token expired'}", "up{a=~'--password .*'}", "up{a='basic plan'}"})
    CHECK(query_without_secrets(query) == query);
}

}  // namespace netsplit::promql::credentials_test

#include "core/mesh/reading/documents.h"

#include "core/mesh/objects.h"
#include "core/mesh/test_traffic.h"
#include "tests/mesh/samples.h"

namespace netsplit::mesh::documents_test {
using namespace samples;
namespace {

std::string refusal(const std::string& text) {
  const auto result = Mesh::read({&text, 1});
  return std::holds_alternative<ReadError>(result) ? std::get<ReadError>(result).error.line() : "accepted";
}

std::string kept(const std::string& text) {
  const auto documents = documents_to_keep({&text, 1});
  std::string json;
  for (const Datum& document : std::get<std::vector<Datum>>(documents)) json += json_of(document) + "\n---\n";
  return json;
}

}  // namespace

TEST_CASE("What a cluster would refuse is refused with its place and a fix", "[mesh]") {
  CHECK(
      refusal(rule_for("cart", "timout: 1s")) ==
      R"(line 4: VirtualService default/cart, spec.http[0]: found the unknown field "timout"; did you mean "timeout"?)");
  const std::pair<std::string, std::string_view> cases[] = {
      {rule_for("cart", "timeout: 5"), "expected a duration"},
      {rule_for("cart", "retries: {attempts: '3'}"), "without quotes"},
      {rule_for("cart", "retries: {attempts: 1, retryOn: 5XX}"), "5xx"},
      {rule_for("cart", "retries: {perTryTimeout: 1s}"), "no attempts"},
      {rule_for("cart", "match: [{headers: {a: {exact: 1}}}]"), "put it in quotes"},
      {rule_for("cart", "match: {uri: {prefix: /}}"), "expected a list"},
      {rule_for("cart", "match: [{uri: {regex: '(?!a)'}}]"), "RE2"},
      {rule_for("cart", "redirect: {uri: /}"), "only one"},
      {istio("VirtualServce", "a", ""), "did you mean \"VirtualService\""},
      {object("networking.istio.io/v1", "PeerAuthentication", "a", ""), "security.istio.io/v1"},
      {object("networking.istio.io/v2", "Sidecar", "a", ""), "version"},
      {istio("PeerAuthentication", "a", "mtls: {mode: strict}"), "STRICT"},
      {istio("PeerAuthentication", "a", "portLevelMtls: {80: {}}"), "selector"},
      {istio("DestinationRule", "a", "host: a, trafficPolicy: {outlierDetection: {maxEjectionPercent: 101}}"),
       "0 to 100"},
      {gateway_api("HTTPRoute", "a", "rules: [{backendRefs: [{name: a}]}]"), "no port"},
      {gateway_api("HTTPRoute", "a", "rules: [{timeouts: {request: 1.5s}}]"), "1500ms"},
      {gateway_api("HTTPRoute", "a", "", ", annotations: {retry.linkerd.io/http: 6xx}"), "gateway-error"},
      {"kind: [", "line"},
  };
  for (const auto& [text, part] : cases) {
    INFO(refusal(text));
    CHECK(has(refusal(text), part));
  }
  CHECK(refusal(object("serving.example/v1", "Gateway", "a", "anything: 1")) == "accepted");
}

TEST_CASE("A later object replaces an earlier one", "[mesh]") {
  const Mesh mesh = read(rule_for("cart", "timeout: 1s") + rule_for("cart", "timeout: 2s"));
  CHECK(mesh.route({}, {"default", "cart"}, 0, {}).route->timeout == 2s);
  CHECK(mesh.caveats().empty());
}

TEST_CASE("Keys in paths and UUIDs are not kept", "[mesh]") {
  for (const char* key : {"hunter2hunter2hunter2", "0badc0de-1111-2222-3333-444455556666"}) {
    const auto with = [&](std::string text) { return text.replace(text.find('@'), 1, key); };
    const std::string compared[] = {
        rule_for("cart", with("match: [{uri: {prefix: /a/@}}]")),
        rule_for("cart", with("match: [{headers: {x-client: {exact: @}}}]")),
        rule_for("cart", with("rewrite: {uriRegexRewrite: {match: /@, rewrite: /a}}")),
        gateway_api("HTTPRoute", "a", with("rules: [{matches: [{path: {value: /a/@}}]}]")),
        istio("AuthorizationPolicy", "a", with("rules: [{to: [{operation: {notPaths: [/@]}}]}]")),
        linkerd("ServiceProfile", "a.b.svc.cluster.local",
                with(with("routes: [{name: GET /@, condition: {pathRegex: /@}}]")))};
    for (const std::string& text : compared) {
      INFO(text);
      CHECK_FALSE(has(kept(text), key));
      CHECK(read(text).caveats().size() == 1);
      CHECK(read(kept(text)).caveats() == read(text).caveats());
      CHECK(read(text, {.keeps_secrets = true}).caveats().empty());
    }
    CHECK_FALSE(has(kept(rule_for("cart", with("rewrite: {uri: /a/@/b}")) +
                         rule_for("web", with("rewrite: {uriRegexRewrite: {match: /a, rewrite: /@}}")) +
                         istio("VirtualService", "a", with("hosts: [a], http: [{redirect: {uri: /@}}]")) +
                         gateway_api("HTTPRoute", "a",
                                     with("rules: [{filters: [{type: URLRewrite, urlRewrite: {path: {type: "
                                          "ReplaceFullPath, replaceFullPath: /@}}}]}]"))),
                    key));
    CHECK(without_keys(with("/a/@/b?c")) == "/a/(not kept)/b?c");
  }
}

TEST_CASE("A scenario does not keep the targets of redirects", "[mesh]") {
  const std::string json = kept(istio("VirtualService", "a",
                                      "hosts: [a], http: [{redirect: {authority: hunter2, uri: /hunter2}}, {redirect: "
                                      "{prefixRewrite: /hunter2}}]") +
                                gateway_api("HTTPRoute", "a",
                                            "rules: [{filters: [{type: RequestRedirect, requestRedirect: {hostname: "
                                            "hunter2, path: {type: ReplaceFullPath, replaceFullPath: /hunter2}}}]}]"));
  CHECK_FALSE(has(json, "hunter2"));
  CHECK(read(json).objects().route_sets.size() == 2);
}

TEST_CASE("What is kept has no secrets, and has the same caveats", "[mesh]") {
  const std::string text =
      app("cart", 1, "hunter2") + service("web", ", annotations: {note: hunter2}, labels: {team: hunter2}") +
      rule_for("cart",
               "match: [{headers: {cookie: {regex: hunter2}, x-tier: {exact: gold}}, queryParams: {api_key: {exact: "
               "hunter2}}}], "
               "headers: {request: {set: {Authorization: hunter2, x-note: hunter2, x-tier: silver}}, response: {add: "
               "{a: hunter2}}}") +
      istio("AuthorizationPolicy", "a",
            "rules: [{when: [{key: 'request.headers[X-Api-Key]', values: [hunter2]}, "
            "{key: 'request.auth.claims[sub]', values: [hunter2]}]}]") +
      gateway_api(
          "HTTPRoute", "a",
          "rules: [{matches: [{headers: [{name: Authorization, value: hunter2}]}], "
          "filters: [{type: RequestHeaderModifier, requestHeaderModifier: {add: [{name: a, value: hunter2}]}}]}]") +
      istio("EnvoyFilter", "a", "configPatches: hunter2") +
      istio("DestinationRule", "a", "host: a, trafficPolicy: {loadBalancer: {warmup: {duration: 1s}}}") +
      object("gateway.example/v1", "RateLimit", "a", "targetRef: {group: gateway.networking.k8s.io}, key: hunter2") +
      "{apiVersion: v1, kind: ConfigMap, metadata: {name: istio}, data: {mesh: 'trustDomain: hunter2'}}";
  const std::string json = kept(text);
  CHECK_FALSE(has(json, "hunter2"));
  CHECK((has(json, "stand-in-1") && has(json, "stand-in-2") && !has(json, "gold") && !has(json, "silver") &&
         !has(json, "Deployment")));
  const Mesh mesh = read(text);
  CHECK(mesh.caveats().size() == 9);
  CHECK(read(json).caveats() == mesh.caveats());
  const HttpRequest request{.path = "/?api_key=hunter2", .headers = {{"cookie", "hunter2"}, {"x-tier", "gold"}}};
  CHECK(mesh.route({}, {"default", "cart"}, 0, request).undecided);
  CHECK(read(text, {.keeps_secrets = true}).route({}, {"default", "cart"}, 0, request).route);
}

TEST_CASE("Files are recognised by their mesh objects and marks", "[mesh]") {
  CHECK(marks_in(app("cart")) == Marks::none);
  CHECK(marks_in(service("cart", ", annotations: {sidecar.istio.io/inject: 'false'}")) == Marks::none);
  CHECK(marks_in(service("cart", ", annotations: {linkerd.io/inject: enabled}")) == Marks::some);
  CHECK(marks_in(app("cart") + rule_for("cart", "")) == Marks::some);
  CHECK(marks_in(rule_for("cart", "")) == Marks::only);
  CHECK(marks_in(rule_for("cart", "]")) == Marks::some);
}

TEST_CASE("Tables that grow past their limit are refused", "[mesh]") {
  std::string condition = "{method: GET}";
  for (int i = 0; i < 24; ++i) condition += ", {any: [{method: A}, {method: B}]}";
  CHECK(has(refusal(linkerd("ServiceProfile", "a", "routes: [{name: a, condition: {all: [" + condition + "]}}]")),
            "more than 200000"));
}

TEST_CASE("Test traffic reaches each rule with a caller that is allowed", "[mesh]") {
  const Mesh mesh =
      read(app("cart") + app("stock") + app("vault") + istio("VirtualService", "cart", R"(hosts: [cart], http: [
  {match: [{uri: {regex: '^/items/\d{3}(/.*)?$'}, headers: {x-user: {prefix: j}}}], route: [{destination: {host: cart}}]},
  {match: [{sourceLabels: {app: web}}], route: [{destination: {host: cart}}]},
  {route: [{destination: {host: cart}}]}, {route: [{destination: {host: cart}}]}])") +
           istio("AuthorizationPolicy", "stock",
                 "selector: {matchLabels: {app: stock}}, rules: [{to: [{operation: {methods: [PUT]}}], "
                 "from: [{source: {principals: [cluster.local/ns/jobs/sa/nightly]}}]}]") +
           istio("AuthorizationPolicy", "vault", "selector: {matchLabels: {app: vault}}"));
  const TestTraffic traffic = test_traffic(mesh);
  REQUIRE(traffic.requests.size() == 4);
  CHECK(traffic.requests[0].request.path == "/items/111");
  CHECK(traffic.requests[1].caller.labels == Labels{{"app", "web"}});
  CHECK((traffic.requests[3].caller.service_account == "nightly" && traffic.requests[3].request.method == "PUT"));
  REQUIRE(traffic.untested.size() == 2);
  CHECK((has(traffic.untested[0], "vault") && has(traffic.untested[1], "spec.http[3]")));
}

}  // namespace netsplit::mesh::documents_test

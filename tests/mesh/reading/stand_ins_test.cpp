#include "core/mesh/reading/stand_ins.h"

#include "core/mesh/reading/documents.h"
#include "tests/mesh/samples.h"

namespace netsplit::mesh::stand_ins_test {
using namespace samples;
namespace {

std::string kept(const std::string& text) {
  const auto documents = documents_to_keep({&text, 1});
  std::string json;
  for (const Datum& document : std::get<std::vector<Datum>>(documents)) json += json_of(document) + "\n---\n";
  return json;
}

bool has_route(const std::string& text, const HttpRequest& request) {
  return read(text).route({}, {"default", "cart"}, 0, request).route != nullptr;
}

}  // namespace

TEST_CASE("Exact values of headers, cookies and queries have stand-ins", "[mesh]") {
  const std::string texts[] = {
      rule_for("cart", "match: [{headers: {x-plan: {exact: quince}}}]"),
      rule_for("cart", "match: [{withoutHeaders: {x-plan: {exact: quince}}}]"),
      rule_for("cart", "match: [{headers: {Cookie: {exact: quince}}}]"),
      rule_for("cart", "match: [{queryParams: {plan: {exact: quince}}}]"),
      rule_for("cart", "match: [{headers: {x-plan: {exact: 'no'}}}], headers: {request: {set: {x-plan: quince}}}"),
      gateway_api("HTTPRoute", "a", "rules: [{matches: [{headers: [{name: X-Plan, value: quince}]}]}]"),
      gateway_api("HTTPRoute", "a", "rules: [{matches: [{queryParams: [{name: p, type: Exact, value: quince}]}]}]"),
      istio("AuthorizationPolicy", "a", "rules: [{when: [{key: 'request.headers[X-Plan]', notValues: [quince]}]}]")};
  for (const std::string& text : texts) {
    INFO(text);
    CHECK_FALSE(has(kept(text), "quince"));
    CHECK(has(kept(text), "stand-in-1"));
    CHECK(kept(kept(text)) == kept(text));
  }
}

TEST_CASE("A rule with a stand-in matches the same requests", "[mesh]") {
  const std::string text =
      app("cart") + rule_for("cart", "match: [{headers: {x-plan: {exact: quince}}, queryParams: {q: {exact: sloe}}}]");
  StandIns stand_ins;
  documents_to_keep({&text, 1}, stand_ins);
  const auto with_stand_ins = [&](HttpRequest request) {
    put_stand_ins(request, stand_ins);
    return request;
  };
  const HttpRequest request = with_stand_ins({.path = "/?a=sloe&b&q=sloe", .headers = {{"x-plan", "quince"}}});
  CHECK(request == HttpRequest{.path = "/?a=sloe&b&q=stand-in-1", .headers = {{"x-plan", "stand-in-1"}}});
  CHECK(has_route(kept(text), request));
  CHECK_FALSE(has_route(kept(text), with_stand_ins({.path = "/?q=sloe", .headers = {{"x-plan", "quincf"}}})));
  CHECK_FALSE(has_route(kept(text), with_stand_ins({.path = "/?q=sloe", .headers = {{"x-plan", "sloe"}}})));
}

TEST_CASE("A value stays if a pattern would tell it from its stand-in, and a credential leaves no trace", "[mesh]") {
  const std::string json =
      kept(rule_for("cart",
                    "match: [{headers: {x-plan: {exact: beta-1}}}, {headers: {x-plan: {exact: quince}}}, "
                    "{headers: {x-token: {exact: sloe}}}]") +
           istio("AuthorizationPolicy", "a", "rules: [{when: [{key: 'request.headers[x-plan]', values: ['beta*']}]}]"));
  CHECK(has(json, "beta-1"));
  CHECK_FALSE(has(json, "quince"));
  CHECK_FALSE((has(json, "sloe") || has(json, "stand-in-1")));
}

TEST_CASE("A stand-in does not depend on its value", "[mesh]") {
  const auto with_pin = [](const std::string& pin) {
    return kept(rule_for("cart", "match: [{headers: {x-pin: {exact: '" + pin + "'}}}]"));
  };
  CHECK(with_pin("4711") == with_pin("0815"));
}

}  // namespace netsplit::mesh::stand_ins_test

#include <catch2/catch_test_macros.hpp>

#include "core/traces/operation_names.h"
#include "tests/corpora.h"
#include "tests/traces/made_traces.h"
#include "tests/traces/sample_files.h"

namespace netsplit::traces::reader_test {
namespace {

using test::analysed;
using test::sample_traces;

std::string counts_of(const Analysis& a) {
  const SpanCounts& c = a.tree.counts;
  return fmt::format("{} {} {} {} {} {} {}", a.set.trace_ids.size(), a.set.spans.size(), c.services, c.missing_parents,
                     c.repeated_ids, c.start_before_parent, c.end_after_parent);
}

std::string refusal_of(std::string_view text) {
  SpanSet set;
  const auto error = read_spans(text, "file", set);
  return error ? error->line() : "accepted";
}

}  // namespace

TEST_CASE("Rows of Jaeger's Cassandra table are read with their references and tags", "[traces]") {
  const Analysis a = analysed(R"([
    {"trace_id": "0x000000000000000000000000000000ab", "span_id": -86, "parent_id": 0, "operation_name": "b",
     "start_time": 1700000000000100, "duration": 50, "process": {"service_name": "b"},
     "refs": [{"ref_type": "follows-from", "trace_id": "0x000000000000000000000000000000ab", "span_id": 8431262504304003481}],
     "tags": [{"key": "error", "value_type": "bool", "value_string": null, "value_bool": true, "value_long": 0}]},
    {"trace_id": "0x000000000000000000000000000000ab", "span_id": 8431262504304003481, "parent_id": 0, "operation_name": "a",
     "start_time": 1700000000000000, "duration": 90, "process": {"service_name": "a"}, "refs": null,
     "tags": [{"key": "error", "value_type": "bool", "value_string": null, "value_bool": false, "value_long": 0},
              {"key": "span.kind", "value_type": "string", "value_string": "server", "value_bool": false, "value_long": 0}]}])");
  CHECK(trace_id_text(a.set, 0) == "00000000000000ab");
  CHECK(a.dependencies.size() == 1);
  CHECK((a.set.spans[0].follows && a.set.spans[0].failed));
  CHECK((a.set.spans[1].kind == SpanKind::server && !a.set.spans[1].failed));
}

TEST_CASE("A class keeps its name, even if its package looks like an id", "[traces]") {
  CHECK(operation_name("SELECT com.shop24.domain.Order", false) == "SELECT Order");
  CHECK(operation_name("mail ann.lee84@mail.example.Org", false) == "mail :id");
  CHECK(operation_name("GET /ann84.lee.png", false) == "GET /:id");
}

TEST_CASE("Jaeger's JSON is read with or without its wrapper", "[traces]") {
  const std::string text = sample_traces("jaeger.json");
  const std::size_t trace = text.find("{\"traceID\"");
  for (const std::string& form : {text, text.substr(trace, text.rfind("]}") - trace), "\xef\xbb\xbf" + text}) {
    const Analysis a = analysed(form);
    CHECK(counts_of(a) == "1 5 2 0 0 1 0");
    CHECK(a.set.formats == SpanSet::jaeger);
    CHECK(a.set.damaged == 0);
    CHECK(a.set.names[a.set.spans[3].service] == "stock");
    CHECK(a.set.spans[1].failed);
    CHECK(a.set.spans[4].kind == SpanKind::client);
  }
}

TEST_CASE("The dialects of OTLP make one trace, and lines of logs are counted", "[traces]") {
  const std::string text = sample_traces("otlp.jsonl");
  const Analysis a = analysed(text);
  CHECK(counts_of(a) == "1 3 2 0 0 0 1");
  CHECK(a.set.other_documents == 1);
  const Span& consumer = a.set.spans[2];
  CHECK(a.set.names[consumer.service] == "mailer");
  CHECK(consumer.kind == SpanKind::consumer);
  CHECK(consumer.duration == 40ms);
  CHECK(consumer.failed);
  CHECK(a.tree.parent[2] == 1);
  const std::string first = text.substr(0, text.find('\n'));
  for (const char* wrapper : {"trace", "result"})
    CHECK(analysed(fmt::format(R"({{"{}": {}}})", wrapper, first)).set.spans.size() == 2);
}

TEST_CASE("Zipkin's shared ids and parts become one tree", "[traces]") {
  const Analysis a = analysed(sample_traces("zipkin.json"));
  CHECK(counts_of(a) == "2 6 2 1 1 0 0");
  CHECK(a.tree.merged == 1);
  CHECK(a.tree.untimed == 1);
  CHECK(a.tree.parent == std::vector<std::uint32_t>{kNone, 0, 1, kNone, 2, kNone});
  CHECK(a.set.names[a.set.spans[2].name] == "get /items");
  CHECK(a.set.spans[2].failed);
}

TEST_CASE("Traces give the same spans in pieces of any size, and when they are joined", "[traces]") {
  const std::string text =
      sample_traces("jaeger.json") + "\r\n" + sample_traces("otlp.jsonl") + sample_traces("zipkin.json");
  for (const std::size_t size : {1u, 2u, 3u, 64u}) {
    std::string_view rest = text;
    std::string piece;
    SpanSet set;
    const TextSource source = [&] {
      piece = rest.substr(0, size);
      rest.remove_prefix(piece.size());
      return std::string_view(piece);
    };
    REQUIRE_FALSE(read_spans(source, "file", set));
    CHECK(set.damaged == 0);
    const Analysis analysis = analyse(std::move(set));
    CHECK(counts_of(analysis) == "4 14 5 1 1 1 1");
  }
}

TEST_CASE("A line that is cut off anywhere costs no more than that line and the next, and is reported", "[traces]") {
  const std::string text = sample_traces("otlp.jsonl");
  const std::string line = text.substr(0, text.find('\n') + 1);
  for (std::size_t cut = 1; cut + 1 < line.size(); ++cut) {
    INFO(cut);
    SpanSet set;
    read_spans(line + line.substr(0, cut) + '\n' + line + line + line, "file", set);
    CHECK(set.spans.size() >= 6);
    CHECK(set.damaged >= 1);
    CHECK(set.first_damage.starts_with("file, line "));
  }
}

TEST_CASE("A file without spans is refused in one line that says why", "[traces]") {
  CHECK(refusal_of(" \n").starts_with("/: found no text, expected traces"));
  CHECK(refusal_of(R"({"data": []})").starts_with("/: found JSON without spans"));
  CHECK(refusal_of("\x1f\x8b\x08").ends_with("unpack it with gunzip"));
  CHECK(refusal_of("<html>").starts_with("/: found no JSON"));
  CHECK(refusal_of("{\"data\": [\n{\"spans\": [{\"spanID\"").starts_with("line 2: found JSON that is damaged"));
  CHECK(refusal_of(R"([{"traceId": "1", "id": ""}])").starts_with("/: found only spans that lack"));
  CHECK(refusal_of(std::string(1'000'000, '[')).starts_with("line 1: "));
  CHECK_FALSE(looks_like_traces(R"({"version": 1, "nodes": [{"name": "a", "id": 1}]})"));
  CHECK_FALSE(looks_like_traces(R"({"id": 7, "panels": [{"id": 1, "traceId": "a"}]})"));
  CHECK(looks_like_traces(sample_traces("zipkin.json")));
}

TEST_CASE("Names of operations lose ids, literals and queries", "[traces]") {
  for (const auto& [name, safe] :
       {std::pair("GET /users/42/orders?key=x", "GET /users/:id/orders"),
        std::pair("GET /v1/users/{id}", "GET /v1/users/:id"),
        std::pair("DELETE /carts/f47ac10b-58cc-4372-a567-0e02b2c3d479", "DELETE /carts/:id"),
        std::pair("mail to ann@example.org", "mail to :id"), std::pair("https://ann:secret@db/x", "https://:id/x"),
        std::pair("SELECT a FROM users WHERE name = 'ann'", "SELECT users"),
        std::pair("insert into \"orders\"(a) values ('x')", "insert orders"), std::pair("SELECT 'a from b'", "SELECT"),
        std::pair("Driver::findNearest", "Driver::findNearest"), std::pair("", "unnamed")})
    CHECK(operation_name(name, false) == safe);
  CHECK(operation_name("SET session ann", true) == "SET");

  test::MadeTraces made;
  for (char user = 'a'; user <= 'z'; ++user) made.add({0, "api", fmt::format("GET /users/{}", user), "SERVER", 0, 10});
  made.add({0, "api", "GET /teams/red", "SERVER", 0, 10, R"("http.route": "/teams/:name")"});
  const Analysis a = analysed(made.text);
  CHECK(a.operations[0] == "GET /users/:id");
  CHECK(a.operations[26] == "GET");
}

TEST_CASE("Public traces give their counts", "[traces]") {
  const std::string folder = corpus_folder("traces");
  for (const auto& [file, counts] :
       {std::pair("jaeger/authenticate_error.json", "1 3 2 0 0 0 0"), std::pair("jaeger/hotrod.json", "1 51 6 0 0 0 0"),
        std::pair("jaeger/otlp2jaeger-out.json", "1 2 1 2 1 0 0"),
        std::pair("otlp/authenticate_error.json", "1 3 2 0 0 0 0"),
        std::pair("otlp/bookinfo_tempo.json", "1 8 5 0 0 0 0"), std::pair("otlp/no_root_span.json", "1 2 1 1 0 0 0"),
        std::pair("otlp/otel_demo.jsonl", "141 547 8 1 0 30 26"),
        std::pair("otlp/otlp2jaeger-in.json", "1 2 1 2 1 0 0"),
        std::pair("otlp/specification_example.json", "1 1 1 1 0 0 0"), std::pair("zipkin/ascend.json", "1 8 3 0 2 0 0"),
        std::pair("zipkin/messaging-kafka.json", "1 28 2 0 0 3 23"), std::pair("zipkin/skew.json", "1 4 2 0 1 1 0"),
        std::pair("zipkin/smartthings-oauth-authorization.json", "1 175 8 0 41 0 24"),
        std::pair("zipkin/yelp.json", "1 16 6 0 3 0 0")}) {
    INFO(file);
    CHECK(counts_of(analysed(test::text_of_trace_file(folder + '/' + file))) == counts);
  }
}

}  // namespace netsplit::traces::reader_test

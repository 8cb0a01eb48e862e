#include "core/scenario/document/document.h"

#include <catch2/catch_test_macros.hpp>

#include "core/scenario/document/revision.h"
#include "core/scenario/settings.h"

namespace netsplit::document_test {
namespace {

constexpr std::string_view kYaml = R"(# A cluster.
version: 2
defaults:
  cpu: {cores: 4}  # large machines
groups:
  east: [s1, s2]
nodes:
  - name: s1..s3
    role: raft.server
    config:
      heartbeat: 20ms  # eager
  - {name: c1, role: kv.client, cpu: {cores: 1}}
faults:
  - {at: 1s, do: crash, node: east, for: 2s}
)";

constexpr std::string_view kComparison =
    R"({"version": 2, "compare": {"protocols": [{"role": "raft.server"}, {"role": "raft.server", "name": "other"}], "servers": 3}})";

ScenarioDocument document_of(std::string_view text) {
  ScenarioDocument document{std::string(text)};
  INFO(document.error().value_or(InputError{}).line());
  REQUIRE_FALSE(document.error());
  return document;
}

ScenarioDocument changed(const ScenarioDocument& document, const Patch& patch) {
  return document_of(std::get<ScenarioDocument>(document.with(patch)).text());
}

}  // namespace

TEST_CASE("a value under defaults is an entry's effective one, and has its place there") {
  const ScenarioDocument document = document_of(kYaml);
  CHECK(document.entries()[0].host().cores == 4);
  CHECK(document.entries()[0].source_of("/cpu/cores").place == "/defaults/cpu/cores");
  CHECK(document.entries()[1].host().cores == 1);
  CHECK(document.entries()[1].source_of("/cpu/cores").place == "/nodes/1/cpu/cores");
}

TEST_CASE("options that are left out have their effective values, and groups are resolved") {
  const ScenarioDocument document = document_of(kYaml);
  const ReadField& server = document.entries()[0].config();
  CHECK(server["heartbeat"].duration() == ms(20));
  CHECK(server["heartbeat"].is_written());
  CHECK(server["election_timeout_max"].duration() > ms(20));
  CHECK_FALSE(server["election_timeout_max"].is_written());
  CHECK(server["election_timeout_max"].place == "/nodes/0/config/election_timeout_max");
  CHECK(server["members"].nodes().size() == 3);
  CHECK(document.entries()[1].config()["servers"].nodes().size() == 3);
  CHECK(document.faults()[0]["node"].nodes().size() == 2);
  CHECK(document.faults()[0].lasts == 2s);
  CHECK(document.entries_called("east") == std::vector<std::size_t>{0});
}

TEST_CASE("a product that an entry is like gives it effective values", "[full]") {
  const ScenarioDocument document =
      document_of(R"({"version": 1, "nodes": [{"name": "db", "role": "postgres.server", "like": "postgresql"}]})");
  const ReadField& connections = document.entries()[0].config()["max_connections"];
  CHECK(connections.integer() == 100);
  CHECK_FALSE(connections.is_written());
}

TEST_CASE("an option that is set replaces its other spelling", "[full]") {
  const ScenarioDocument document(R"({"nodes": [{"name": "p", "role": "kafka.producer", "config": {"retries": 1}}]})");
  const Edit edit = Edit::set("/nodes/0/config/attempts", 3);
  const Datum wanted = Datum::map({{"attempts", 3}});
  CHECK(std::get<ScenarioDocument>(document.with({edit})).written("/nodes/0/config") == wanted);
  CHECK(Revision(document).apply(edit).written("/nodes/0/config") == wanted);
}

TEST_CASE("an edit of a YAML scenario keeps its comments, and a loaded scenario keeps its YAML") {
  const Scenario scenario = std::get<Scenario>(load_scenario(kYaml, "mine"));
  const Scenario patched = std::get<Scenario>(load_patched(scenario, {Edit::set("/nodes/0/config/heartbeat", ms(30))}));
  CHECK(patched.document().text() == std::string(kYaml).replace(kYaml.find("20ms"), 4, "30ms"));
  CHECK(patched.document().entries()[0].config()["heartbeat"].duration() == ms(30));
  CHECK(std::get<InputError>(load_scenario("version: 1\nnodes:\n\t- name: s1\n", "mine")).path == "line 3");
}

TEST_CASE("an edit of an anchored entry changes only that entry") {
  const ScenarioDocument document =
      document_of("version: 2\nnodes:\n- &first {name: s1, role: raft.server}\n- {<<: *first, name: s2}\n");
  CHECK(std::get<ScenarioDocument>(document.with({Edit::set("/nodes/0/cpu/cores", 7)}))
            .text()
            .ends_with("- &first {name: s1, role: raft.server, cpu: {cores: 7}}\n- {role: raft.server, name: s2}\n"));
}

TEST_CASE("an edit that a comment keeps out of the YAML can still be tried") {
  const ScenarioDocument document = document_of(
      "version: 2\nnodes:\n- &first {name: s1, role: raft.server}\n- name: s2\n  <<:\n  # why\n  - *first\n");
  const Patch patch{Edit::set("/nodes/0/cpu/cores", 7)};
  CHECK(std::holds_alternative<InputError>(document.with(patch)));
  const Scenario tried = std::get<Scenario>(load_patched(std::get<Scenario>(load_scenario(document, "mine")), patch));
  CHECK(tried.spec.hosts[0].cores == 7);
  CHECK(tried.spec.hosts[1].cores != 7);
}

TEST_CASE("a comparison is written out only by an edit of what it makes") {
  const ScenarioDocument document = document_of(kComparison);
  CHECK(document.entries()[0].from_comparison);
  CHECK(document.entries()[0].hosts.size() == 3);
  CHECK(changed(document, {Edit::set("/until", "9s")}).compares());
  const ScenarioDocument edited = changed(document, {Edit::set("/nodes/0/cpu/cores", 2)});
  CHECK_FALSE(edited.compares());
  CHECK(edited.entries().size() == document.entries().size());
  CHECK(edited.entries()[0].host().cores == 2);
  CHECK(document.written_out().written() == document.written());
  const Setting setting{"/nodes/0/cpu/cores", "2"};
  CHECK(std::get<ScenarioDocument>(with_settings(document, {&setting, 1})).text() == edited.text());
}

TEST_CASE("a comparison that is written out loses the sliders into it, and still loads", "[full]") {
  const Scenario scenario = std::get<Scenario>(load_builtin("databases/choose_for_a_shop"));
  CHECK(std::holds_alternative<Scenario>(
      load_patched(scenario, {Edit::set(scenario.document().entries().back().place + "/cpu/cores", 2)})));
}

TEST_CASE("a revision sees its own edits, and leaves out those that change nothing") {
  Revision revision(document_of(kYaml));
  revision.set("/version", 2).remove("/title").set("/nodes/9/name", "x");
  CHECK(revision.patch().empty());
  revision.insert("/nodes/0", Datum::map({{"name", "c0"}, {"role", "kv.client"}}));
  CHECK(revision.written("/nodes/1/name").text == "s1..s3");
  CHECK(revision.document().entries()[0].host().cores == 4);
  revision.set("/defaults/cpu/cores", 8);
  CHECK(revision.document().entries()[0].host().cores == 8);
  CHECK(changed(document_of(kYaml), revision.patch()).written() == revision.written());
}

TEST_CASE("a document that cannot be read says why, and can still be repaired") {
  const ScenarioDocument document(R"({"version": 2, "nodes": [{"name": "s1", "role": "raft.sever"}]})");
  REQUIRE(document.error());
  CHECK(document.error()->path == "/nodes/0/role");
  CHECK(changed(document, {Edit::set("/nodes/0/role", "raft.server")}).entries().size() == 1);
}

}  // namespace netsplit::document_test

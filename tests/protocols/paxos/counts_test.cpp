// The states of our models beside those of the published ones. tests/README.md and the family's README have the tables.
#include <fmt/format.h>

#include "tests/kept_table.h"
#include "tests/protocols/published_counts.h"
#include "tests/search/explore/systems.h"
#include "tests/thorough.h"

namespace netsplit::paxos::counts_test {
namespace {

std::string counted(const std::string& nodes, std::string_view mutation = "",
                    const search::ExploreOptions& options = {.semantics = search::Semantics::set}) {
  return published::explored(
      fmt::format(R"({{"version": 1, "until": "1s", "nodes": [{}]{}}})", nodes, search::with_mutation(mutation)),
      options);
}

struct Model {
  std::string_view name;
  std::string_view expected;  ///< what the synod's count begins with
  bool published = false;
  int acceptors = 3;
  int values = 2;
  int phase1 = 0;
  int phase2 = 0;
  std::string_view mutation = {};
};

std::string as_synod(const Model& m) {
  return counted(fmt::format(R"({{"name": "synod", "role": "paxos.synod",
                   "config": {{"acceptors": {}, "values": {}, "phase1_quorum": {}, "phase2_quorum": {}}}}})",
                             m.acceptors, m.values, m.phase1, m.phase2),
                 m.mutation);
}

std::string as_nodes(const Model& m) {
  const std::string names = m.acceptors == 1 ? "a1" : fmt::format("a1..a{}", m.acceptors);
  return counted(
      fmt::format(
          R"({{"name": "p1", "role": "paxos.proposer", "config": {{"acceptors": "{0}", "value": "v1", "retry": "0s"}}}},
          {{"name": "p2", "role": "paxos.proposer", "config": {{"acceptors": "{0}", "value": "v{1}", "retry": "0s"}}}},
          {{"name": "{0}", "role": "paxos.acceptor", "config": {{"tells": false, "phase1_quorum": {2}, "phase2_quorum": {3}}}}})",
          names, m.values, m.phase1, m.phase2),
      m.mutation);
}

void check_in_readme(const std::string& row) {
  static const std::string readme = kept_table(NETSPLIT_SOURCE_DIR "/core/protocols/paxos/README.md");
  INFO(row);
  CHECK(readme.find(row) != std::string::npos);
}

/// `row`: how it begins in the table of all published models.
void check_model(const std::string& row, const Model& m) {
  const std::string synod = as_synod(m);
  CHECK(synod.starts_with(m.expected));
  published::check_row(row, synod);
  check_in_readme(fmt::format("| {} | {} | {} | {} |", m.name, m.published ? m.expected : "none", synod, as_nodes(m)));
}

TEST_CASE("Paxos with one acceptor has the 25 states of its specification, as a synod and as nodes", "[paxos]") {
  const Model smallest{"1 acceptor, 1 value", "25 / 82 / 9", true, 1, 1};
  check_model("`Paxos/MCPaxos`", smallest);
  CHECK(as_nodes(smallest).starts_with("25 / "));
}

TEST_CASE("Paxos with three acceptors has the states and the counterexamples of its specification", "[paxos]") {
  long_pass_only("the counts are the same from every build");
  constexpr std::string_view kIn10 = "One Value Chosen broken in 10 choices";
  constexpr std::string_view kIn12 = "One Value Chosen broken in 12 choices";
  check_model("`MCPaxosTiny`", {"3 acceptors, 2 values", "3,921 / 23,563 / 17", true});
  check_model("Flexible Paxos, quorums 3 and 1",
              {.name = "the same, quorums 3 and 1", .expected = "513 / ", .phase1 = 3, .phase2 = 1});
  check_model("Flexible Paxos, quorums 1 and 3",
              {.name = "quorums 1 and 3", .expected = "12,513 / ", .phase1 = 1, .phase2 = 3});
  check_model("Flexible Paxos, quorums 2 and 1",
              {.name = "quorums 2 and 1", .expected = kIn10, .phase1 = 2, .phase2 = 1});
  check_model("Paxos whose proposer",
              {.name = "majorities, `ignore_votes`", .expected = kIn12, .mutation = "ignore_votes"});
  check_model("Paxos whose acceptor",
              {.name = "majorities, `ignore_promise`", .expected = kIn12, .mutation = "ignore_promise"});
}

TEST_CASE("Paxos keeps its claims with as many acceptors and values as the model of Fast Paxos has", "[paxos]") {
  long_pass_only("the counts are the same from every build");
  published::check_row("`FastPaxos`", as_synod({.name = "", .expected = "", .acceptors = 4, .values = 3}));
}

TEST_CASE("Multi-Paxos keeps its claims in every order of a small run", "[paxos]") {
  long_pass_only("the counts are the same from every build");
  const std::string ours = counted(R"({"name": "s1..s3", "role": "paxos.server", "config": {"lease": "0s"}},
    {"name": "c", "role": "kv.client", "config": {"servers": "s1", "max_operations": 1, "reads": 0, "think_time": "0s"}})",
                                   "", {.faults = {.timeout = 2}});
  published::check_row("`MultiPaxos_MC_small`", ours);
}

}  // namespace
}  // namespace netsplit::paxos::counts_test

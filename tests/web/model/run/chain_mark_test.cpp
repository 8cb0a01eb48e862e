#include "web/model/run/chain_mark.h"

#include <catch2/catch_test_macros.hpp>

#include "core/search/why/why.h"
#include "tests/web/troubles.h"
#include "web/model/why/chain_marks.h"

namespace netsplit::chain_mark_test {
namespace {

using namespace std::chrono_literals;
using Tag = ChainMark::Tag;
using Calls = std::vector<std::pair<NodeId, NodeId>>;

struct Explained {
  explicit Explained(const char* text)
      : scenario(std::get<Scenario>(load_scenario(text, "trouble"))), inquiry(scenario, {}, scenario.until) {
    while (!inquiry.advance(100'000)) {}
    marks = chain_marks(inquiry.explanations());
  }
  const World& world() const { return inquiry.evidence().world(); }
  NodeId node(std::string_view name) const { return world().find(name); }
  Scenario scenario;
  search::Inquiry inquiry;
  std::vector<ChainMark> marks;
};

constexpr NodeId kUsers = node_id(0);
constexpr NodeId kApi = node_id(1);
constexpr NodeId kDb = node_id(2);

resource::Use use_at(NodeId node, resource::Kind kind) {
  resource::Use use;
  use.id = {node, kind};
  return use;
}

search::Hop call_hop(NodeId from, NodeId to) {
  resource::CallUse call;
  call.node = from;
  return {.call = call, .callee = to};
}

/// The pool of api is full behind the CPU of db. No replay has proved that.
search::EpisodeFindings busy_database() {
  search::EpisodeFindings found;
  found.chain.hops = {call_hop(kUsers, kApi), {.use = use_at(kApi, resource::Kind::pool)}, call_hop(kApi, kDb)};
  found.chain.end = {.is = search::Cause::Is::resource, .node = kDb, .use = use_at(kDb, resource::Kind::cpu)};
  found.cause = found.chain.end;
  return found;
}

std::vector<ChainMark> marks_of(const search::EpisodeFindings& found) {
  const search::Episode episode;
  search::Explanation x;
  x.episode = &episode;
  x.findings = &found;
  return chain_marks({&x, 1});
}

}  // namespace

TEST_CASE("the mark of an overloaded service ends at its CPU, and leaves out the calls that only suffer", "[why]") {
  const Explained run(troubles::kBusyApi);
  REQUIRE(run.marks.size() == 1);
  const ChainMark& mark = run.marks.front();
  CHECK(mark.tags.front() == Tag{Tag::Is::cause, run.node("api"), kNobody, "Cause: out of CPU"});
  CHECK(mark.calls == Calls{{run.node("users"), run.node("api")}});
  CHECK(mark.in_words(run.world()).find("Calls: users to api. Cause: out of CPU (api).") != std::string::npos);
}

TEST_CASE("of several periods, the one at the moment shown is marked, or else the nearest", "[why]") {
  const Explained run(troubles::kTwoOutages);
  REQUIRE(run.marks.size() == 2);
  for (const Time at : {0s, 8s, 14s})
    CHECK(mark_near(run.marks, at)->tags.front() == Tag{Tag::Is::cause, run.node("stock"), kNobody, "Cause: down"});
  for (const Time at : {22s, 30s, 60s})
    CHECK(mark_near(run.marks, at)->tags.front() ==
          Tag{Tag::Is::cause, run.node("api"), run.node("pay"), "Cause: link cut"});
  CHECK(mark_near({}, 8s) == nullptr);
  CHECK(run.marks.front().tags_at(8s).front().text == "Cause: down");
  CHECK(run.marks.front().tags_at(14s).front().text.starts_with("Cause: down, at 5"));
  CHECK(run.marks.back().tags_at(60s).front().text == "Cause: link cut");
}

TEST_CASE("a full resource on the way is tagged as a link, and a cause without proof as a suspect", "[why]") {
  const ChainMark mark = marks_of(busy_database()).at(0);
  CHECK(mark.calls == Calls{{kUsers, kApi}, {kApi, kDb}});
  CHECK(mark.tags == std::vector<Tag>{{Tag::Is::suspect, kDb, kNobody, "Suspect: out of CPU"},
                                      {Tag::Is::then, kApi, kNobody, "Then: pool full"}});
}

TEST_CASE("retries are marked at the caller, and what they overload follows from them", "[why]") {
  search::EpisodeFindings found = busy_database();
  found.cause.is = search::Cause::Is::retries;
  found.cause.node = kApi;
  found.fix.emplace();
  const ChainMark mark = marks_of(found).at(0);
  CHECK(mark.tags.at(0) == Tag{Tag::Is::cause, kApi, kNobody, "Cause: too many retries"});
  CHECK(mark.tags.at(1) == Tag{Tag::Is::then, kDb, kNobody, "Then: out of CPU"});
}

TEST_CASE("a chain that only says where to look names no cause, and one without an end has no mark", "[why]") {
  search::EpisodeFindings found = busy_database();
  found.fix.emplace();
  found.cause = found.chain.end = {.is = search::Cause::Is::other, .node = kDb};
  CHECK(marks_of(found).at(0).tags.front() == Tag{Tag::Is::suspect, kDb, kNobody, "The trail ends here"});
  CHECK(marks_of({}).empty());
}

}  // namespace netsplit::chain_mark_test

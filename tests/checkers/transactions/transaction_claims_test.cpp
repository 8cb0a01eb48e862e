#include "core/checkers/transactions/transaction_claims.h"

#include <catch2/catch_test_macros.hpp>
#include <map>
#include <string>
#include <vector>

namespace netsplit::transaction_claims_test {
namespace {

using checkers::Answer;
using checkers::IsolationVerdict;
using database::Content;
using database::Promise;
using database::Verb;
using Step = database::Trace::Step;

Step read(const std::string& key, Content content = {}, std::int64_t initial = 0) {
  return {{Verb::read, key, {}, 0, initial}, {{key, std::move(content)}}, true};
}
Step write(const std::string& key, std::int64_t number) { return {{Verb::write, key, {}, number}, {}, true}; }
Step append(const std::string& key, std::int64_t number) { return {{Verb::append, key, {}, number}, {}, true}; }
Step add(const std::string& key, std::int64_t number, Content before) {
  return {{Verb::add, key, {}, number, 100}, {{key, std::move(before)}}, true};
}
Step scan(const std::string& from, const std::string& end, std::vector<database::Row> rows = {}) {
  return {{Verb::scan, from, end}, std::move(rows), true};
}

/// Each transaction has a connection of its own. Operations are numbered from 0.
struct Clients {
  checkers::TransactionWatch watch;
  std::vector<HostSpec> hosts{2};
  OpId ops = 0;
  RecordId now = 0;
  Promise promise = Promise::read_uncommitted;

  explicit Clients(int begun = 0) {
    hosts[0].name = "ann";
    hosts[1].name = "bob";
    while (begun-- > 0) begin();
  }
  OpId begin(std::size_t client = 0) {
    watch.invoked(ops, ++now, node_id(client), Value::of(database::Transaction{"job " + std::to_string(ops), ops}));
    return ops++;
  }
  RecordId end(OpId op, std::vector<Step> steps, Outcome outcome = Outcome::ok) {
    watch.completed(op, ++now, outcome, Value::of(database::Trace{std::move(steps), true, promise}));
    return now;
  }
  RecordId run(std::vector<Step> steps) { return end(begin(), std::move(steps)); }

  IsolationVerdict of(const Label& claim) const {
    return judge_transactions(watch, *checkers::isolation_claimed(claim.name), hosts);
  }
  IsolationVerdict strict() const { return of(checkers::kStrictSerializability); }
  /// A letter for each level, from the weakest on: holds, broken, unknown.
  std::string levels() const {
    std::string letters;
    for (const checkers::IsolationClaim& claim : checkers::kIsolationClaims) {
      const Answer answer = of(*claim.label).answer;
      letters += answer == Answer::holds ? 'h' : answer == Answer::broken ? 'b' : 'u';
    }
    return letters;
  }
};

}  // namespace

TEST_CASE("a lost update of equal numbers is seen, and told in plain numbers", "[isolation]") {
  Clients c(2);
  c.end(0, {read("x", {}, 100), write("x", 100)});
  const RecordId last = c.end(1, {read("x", {}, 100), write("x", 100)});
  c.run({read("x", {{100, 1, 2}})});
  CHECK(c.levels() == "hhbbbb");
  const IsolationVerdict verdict = c.strict();
  CHECK(verdict.why ==
        "lost update: T1 and T2 both read 100 of x and both wrote what follows it. T1 is from ann (job 0), T2 is from "
        "ann/2 (job 1)");
  CHECK(verdict.seen == last);
  CHECK(verdict.witness == std::vector<OpId>{0, 1});
}

TEST_CASE("an add reads and writes", "[isolation]") {
  Clients c(3);
  c.end(0, {add("x", 5, {})});
  c.end(1, {add("x", 5, {{105, 0, 1}}), read("x", {{110, 1, 1}})});
  CHECK(c.levels() == "hhhhhh");
  c.end(2, {add("x", 5, {{105, 0, 1}})});
  CHECK(c.levels() == "hhbbbb");
}

TEST_CASE("a number that its writer did not write breaks every level", "[isolation]") {
  Clients c;
  c.run({write("x", 1)});
  c.run({read("x", {{2, 0, 1}})});
  CHECK(c.levels() == "bbbbbb");
}

TEST_CASE("what is read of a transaction without an answer counts as written, until it turns out otherwise",
          "[isolation]") {
  Clients c(1);
  c.run({read("x", {{7, 0, 1}}), read("list", {{1, 0, 2}, {2, 0, 3}})});
  CHECK(c.levels() == "hhhhhh");
  const std::vector<Step> steps{write("x", 7), append("list", 1), append("list", 2)};
  SECTION("its client crashes") {
    c.watch.completed(0, ++c.now, Outcome::unknown, {});
    CHECK(c.levels() == "hhhhhh");
    c.run({read("x")});
    CHECK(c.levels() == "hhhhhb");
    CHECK(c.strict().anomalies == std::vector{checkers::kStaleRead});
  }
  SECTION("it commits") {
    c.end(0, steps);
    CHECK(c.levels() == "hhhhhh");
  }
  SECTION("it is rolled back") {
    const RecordId told = c.end(0, steps, Outcome::fail);
    CHECK(c.levels() == "hbbbbb");
    CHECK(c.strict().seen == told);
  }
}

TEST_CASE("a dirty read of an add that was never answered is no garbage", "[isolation]") {
  Clients c(2);
  c.end(1, {read("x", {{105, 0, 1}})});
  c.end(0, {{{Verb::add, "x", {}, 5, 100}}}, Outcome::fail);
  CHECK(c.levels() == "hbbbbb");
}

TEST_CASE("a dirty write shows when the lists are read", "[isolation]") {
  Clients c(2);
  c.end(0, {append("x", 1), append("y", 1)});
  c.end(1, {append("x", 1), append("y", 1)});
  const RecordId shown = c.run({read("x", {{1, 0, 1}, {1, 1, 1}}), read("y", {{1, 1, 2}, {1, 0, 2}})});
  CHECK(c.levels() == "bbbbbb");
  CHECK(c.strict().seen == shown);
}

TEST_CASE("rows that a scan did not find make phantoms, which Repeatable Read allows", "[isolation]") {
  Clients c(2);
  c.end(0, {scan("a/", "a0"), write("a/1", 1)});
  SECTION("both insert into the range") {
    c.end(1, {scan("a/", "a0"), write("a/2", 1)});
    CHECK(c.levels() == "hhhhbb");
    CHECK(c.strict().anomalies == std::vector{checkers::kPhantom});
  }
  SECTION("the end is not in the range") {
    c.end(1, {scan("a/", "a0"), write("a0", 1)});
    CHECK(c.levels() == "hhhhhh");
  }
  SECTION("a second scan finds more") {
    c.end(1, {scan("a/", "a0"), scan("a/", "a0", {{"a/1", {{1, 0, 2}}}})});
    CHECK(c.levels() == "hhhbbb");
    CHECK(c.strict().anomalies == std::vector{checkers::kPhantom});
  }
  SECTION("a skew of rows is no phantom") {
    c.end(1, {scan("a/", "a0", {{"a/1", {{1, 0, 2}}}})});
    const OpId first = c.begin(), second = c.begin();
    c.end(first, {read("x"), write("y", 1)});
    c.end(second, {read("y"), write("x", 1)});
    CHECK(c.levels() == "hhbhbb");
    CHECK(c.strict().anomalies == std::vector{name_of(checkers::Anomaly::write_skew)});
  }
}

TEST_CASE("a reader that began before the write that it missed was over makes a causal reverse", "[isolation]") {
  for (const bool early : {true, false}) {
    Clients c(early ? 2 : 1);
    c.end(0, {write("post", 1)});
    if (!early) c.begin();
    c.run({write("comment", 1)});
    c.end(1, {read("post"), read("comment", {{1, 2, 1}})});
    CHECK(c.levels() == "hhhhhb");
    CHECK(c.strict().anomalies == std::vector{early ? checkers::kCausalReverse : checkers::kStaleRead});
  }
}

TEST_CASE("a read of a value that had been overwritten is stale", "[isolation]") {
  Clients c;
  c.run({write("x", 1)});
  c.run({write("x", 1)});
  c.run({read("x", {{1, 0, 1}})});
  CHECK(c.levels() == "hhhhhb");
  CHECK(c.strict().anomalies == std::vector{checkers::kStaleRead});
}

TEST_CASE("a key that is both a list and a number is not judged, but the others are", "[isolation]") {
  Clients c;
  c.run({append("x", 1)});
  const OpId writer = c.begin();
  c.run({read("x", {{2, writer, 1}})});
  CHECK(c.levels() == "hhhhhu");
  c.end(writer, {write("x", 2)});
  CHECK(c.levels() == "uuuuuu");
  CHECK(c.strict().why == "x is used both as a list and as a single number");
  c.run({write("y", 1)});
  c.run({read("y")});
  CHECK(c.levels() == "uuuuub");
}

TEST_CASE("an append to a full list is not missed", "[isolation]") {
  Clients c;
  Content list;
  for (std::size_t before = 0; before == list.size(); ++before) {
    const Step step = append("x", 1);
    list = database::written({.txn = c.ops, .step = 1, .statement = step.statement}, list);
    c.run({step});
  }
  c.run({read("x", list)});
  CHECK(c.levels() == "hhhhhh");
}

TEST_CASE("a run is held to the weakest promise, and to what is named", "[isolation]") {
  Clients c;
  const auto claims = [&](const std::vector<std::string>& named) {
    std::vector<std::string_view> names;
    for (const IsolationVerdict& v : judge_transactions(c.watch, named, c.hosts)) names.push_back(v.claim);
    return names;
  };
  using Names = std::vector<std::string_view>;
  CHECK(claims({"Serializability"}).empty());
  for (const auto& [promise, name] :
       std::map<Promise, const char*, std::greater<>>{{Promise::strict_serializable, "Strict Serializability"},
                                                      {Promise::serializable, "Serializability"},
                                                      {Promise::snapshot_isolation, "Snapshot Isolation"},
                                                      {Promise::read_committed, "Read Committed"},
                                                      {Promise::read_uncommitted, "Read Uncommitted"}}) {
    c.promise = promise;
    c.run({});
    c.promise = Promise::strict_serializable;
    c.run({});
    CHECK(claims({}) == Names{name});
  }
  CHECK(claims({"Repeatable Read", "Election Safety", "Read Uncommitted"}) ==
        Names{"Read Uncommitted", "Repeatable Read"});
}

TEST_CASE("nobody is blamed for a transaction that may have been promised less", "[isolation]") {
  Clients c(2);
  c.promise = Promise::serializable;
  const OpId silent = c.begin(1);
  c.end(0, {read("x", {{1, silent, 1}}), read("y")});
  c.end(1, {read("x"), write("y", 1)});
  CHECK(c.of(checkers::kSerializability).answer == Answer::broken);
  CHECK(judge_transactions(c.watch, std::vector<std::string>{}, c.hosts).at(0).answer == Answer::unknown);
}

}  // namespace netsplit::transaction_claims_test

// Snapshots of money that moves: with markers they find all of it, whatever happens when; by clocks they don't, nor with markers
// that are overtaken.
#include "core/protocols/catalog.h"
#include "core/protocols/snapshot/claims.h"
#include "core/search/explore/explorer.h"
#include "tests/checkers/audits/ledger.h"
#include "tests/protocols/clocks/lab.h"
#include "tests/protocols/snapshot/random_runs.h"
#include "tests/search/explore/systems.h"
#include "tests/thorough.h"

namespace netsplit::snapshot::snapshot_test {
namespace {

using clocks::breaks;
using clocks::lab;
using clocks::role;

bool breaks_one(const World& world, std::string_view claim) {
  const auto& all = world.violations();
  return std::any_of(all.begin(), all.end(), [&](const Violation& v) { return v.claim->name == claim; });
}

/// Every finished snapshot of these accounts, as an auditor would write it down: one balance of each account, and one of each that
/// counts what is on its way to it.
std::vector<checkers::Snapshot> audited(const std::string& text, std::initializer_list<const char*> auditors) {
  const auto loaded = load_scenario(text, "test");
  if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(error->line());
  World world(std::get<Scenario>(loaded).spec);
  std::vector<checkers::Snapshot> all;
  std::map<std::string, std::uint32_t> seen;
  while (world.now() < std::get<Scenario>(loaded).until) {
    world.run_until(world.now() + ms(5));
    for (const char* name : auditors) {
      const auto& account = role<Account>(world, name);
      if (std::exchange(seen[name], account.finished) == account.finished || account.result.empty()) continue;
      checkers::Snapshot& snapshot = all.emplace_back(checkers::Snapshot{world.now(), name, {}});
      for (const Piece& piece : account.result) {
        snapshot.balances.push_back({std::to_string(index_of(piece.account)), piece.money});
        snapshot.balances.push_back({"on its way to " + std::to_string(index_of(piece.account)), piece.on_its_way()});
      }
    }
  }
  const bool found_broken = checkers::check_conservation(all, 400).answer() == checkers::Answer::broken;
  CHECK(found_broken == breaks(world, kAllMoneyFound));
  return all;
}

TEST_CASE("snapshots with markers find all money in random runs, and no account is overdrawn", "[property]") {
  std::size_t snapshots = 0;
  std::size_t with_money_between = 0;
  for (std::uint64_t seed = 1; seed <= thorough(60u, 10u); ++seed) {
    INFO("seed " << seed);
    Rng rng = Rng::stream(seed, "snapshots");
    const auto all = audited(random_run(rng, ""), {"a1", "a3"});
    CHECK(checkers::check_conservation(all, 400).answer() != checkers::Answer::broken);
    CHECK(checkers::check_no_overdraft(all).answer() != checkers::Answer::broken);
    snapshots += all.size();
    for (const checkers::Snapshot& s : all)
      for (std::size_t i = 1; i < s.balances.size(); i += 2) with_money_between += s.balances[i].amount > 0 ? 1 : 0;
  }
  CHECK(snapshots > thorough(300u, 50u));
  CHECK(with_money_between > snapshots / 2);
}

TEST_CASE("markers that are overtaken lose money and invent some", "[property]") {
  std::size_t less = 0;
  std::size_t more = 0;
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    Rng rng = Rng::stream(seed, "snapshots");
    std::string text = random_run(rng, "");
    text.replace(text.find(R"("fifo": true)"), 12, R"("fifo": false)");
    for (const checkers::Snapshot& s : audited(text, {"a1", "a3"})) {
      std::int64_t sum = 0;
      for (const checkers::Balance& b : s.balances) sum += b.amount;
      less += sum < 400 ? 1 : 0;
      more += sum > 400 ? 1 : 0;
    }
  }
  CHECK(less > 0);
  CHECK(more > 0);
}

TEST_CASE("each mistake of an account is caught in one of a few random runs", "[property]") {
  for (const MutationEntry& mutation : find_role("snapshot.account")->mutations) {
    INFO(mutation.name);
    bool caught = false;
    for (std::uint64_t seed = 1; seed <= 20 && !caught; ++seed) {
      Rng rng = Rng::stream(seed, "snapshot mistakes");
      caught = breaks_one(clocks::played(load_scenario(random_run(rng, mutation.name), "random")), mutation.caught_by);
    }
    CHECK(caught);
  }
}

/// ben pays carl so long after anna has begun a snapshot by clocks, of which carl's is so far behind.
std::int64_t found_by_clocks(const char* paid_at, const char* behind) {
  const std::string nodes = fmt::format(
      R"({{"name": "anna", "role": "snapshot.account", "config": {{"method": "clocks", "notice": "200ms"}}}},
         {{"name": "ben", "role": "snapshot.account"}},
         {{"name": "carl", "role": "snapshot.account", "clock": {{"offset": "{}"}}}})",
      behind);
  const World world =
      lab(nodes, R"("default": {"latency": "100ms"})", 4s,
          fmt::format(R"({{"at": "1s", "do": "tell", "node": "anna", "request": {{"take_snapshot": {{}}}}}},
       {{"at": "{}", "do": "tell", "node": "ben", "request": {{"pay": {{"to": "carl", "amount": 30}}}}}})",
                      paid_at));
  const std::int64_t found = money_in(role<Account>(world, "anna").result);
  CHECK(breaks(world, kAllMoneyFound) == (found != 300));
  CHECK(breaks(world, kConsistentCut) == (found > 300));
  return found;
}

TEST_CASE("by clocks that are right money on its way is lost, and by wrong ones it is there twice") {
  CHECK(found_by_clocks("1010ms", "0s") == 300);  // it has arrived by then
  CHECK(found_by_clocks("1150ms", "0s") == 270);
  CHECK(found_by_clocks("1250ms", "0s") == 300);  // not sent yet
  CHECK(found_by_clocks("1250ms", "-300ms") == 330);
  CHECK(found_by_clocks("1010ms", "300ms") == 270);
}

/// Three accounts of which one has begun a snapshot, and each may pay somebody at any moment.
search::Explorer::End searched(search::Semantics semantics, std::string_view mutation = "") {
  World world = search::taken_over(fmt::format(
      R"({{"version": 1, "until": "10s", "nodes": [{{"name": "a1..a3", "role": "snapshot.account", "config": {{"pace": "1s"}}}}]{}}})",
      search::with_mutation(mutation)));
  world.apply(command::Tell{node_id(0), Value::of(TakeSnapshot{})});
  world.run_until(world.now());
  search::ExploreOptions options;
  options.semantics = semantics;
  options.faults.timeout = 2;
  search::Explorer explorer(world, options);
  while (explorer.advance(10'000)) {}
  return explorer.end();
}

TEST_CASE("in whatever order things happen a snapshot finds all money, if no message overtakes another") {
  long_pass_only("a search of many states");
  CHECK(searched(search::Semantics::ordered) == search::Explorer::End::whole);
  CHECK(searched(search::Semantics::unordered) == search::Explorer::End::broken);
  CHECK(searched(search::Semantics::ordered, "forget_channels") == search::Explorer::End::broken);
}

TEST_CASE("an account that has crashed stays closed, and no snapshot is finished without it") {
  const World world = lab(R"({"name": "a1..a3", "role": "snapshot.account", "config": {"pace": "20ms"}})",
                          R"("default": {"latency": "10ms", "fifo": true})", 3s,
                          R"({"at": "500ms", "do": "tell", "node": "a1", "request": {"take_snapshot": {}}},
       {"at": "1s", "do": "crash", "node": "a2", "for": "200ms"},
       {"at": "1500ms", "do": "tell", "node": "a1", "request": {"take_snapshot": {}}})");
  const auto& auditor = role<Account>(world, "a1");
  CHECK(auditor.begun == 2);
  CHECK(auditor.finished == 1);
  CHECK(role<Account>(world, "a2").closed);
  CHECK(world.violations().empty());
}

}  // namespace
}  // namespace netsplit::snapshot::snapshot_test

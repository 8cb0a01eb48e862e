#include <catch2/catch_test_macros.hpp>
#include <cstdlib>

#include "core/checkers/linearizability/store_watch.h"
#include "core/protocols/aurora/control.h"
#include "core/protocols/aurora/instance.h"
#include "core/protocols/aurora/storage.h"
#include "core/protocols/database/client.h"
#include "core/protocols/dns/dns.h"
#include "core/scenario/run.h"
#include "tests/protocols/aurora/random_runs.h"
#include "tests/protocols/judged.h"
#include "tests/thorough.h"

namespace netsplit::aurora_test {
namespace {

using namespace aurora;
using Stage = Instance::Stage;

/// Whatever is played has to keep every claim, and the level that was promised.
struct Played {
  World world;
  template <class R>
  const R& at(std::size_t node) const {
    return *world.role(node_id(node)).as<R>();
  }
  const database::Client& app() const { return at<database::Client>(0); }
  const Instance& db(std::size_t n) const { return at<Instance>(n); }
  const Storage& s(std::size_t n) const { return at<Storage>(3 + n); }
  const Control& control() const { return at<Control>(13); }
};

Played played(const std::string& text) {
  const auto loaded = load_scenario(text, "aurora");
  if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(error->line());
  const auto& scenario = std::get<Scenario>(loaded);
  checkers::StoreWatch store;
  ScenarioRun run(scenario, {}, scenario.until, &store);
  while (!run.advance(1'000'000)) {}
  while (store.advance(1'000'000, true)) {}
  for (const Violation& violation : run.world().violations()) FAIL_CHECK(violation.why);
  const auto levels = judge_levels(scenario, store, run.world());
  if (run.operations(Outcome::ok) > 0) CHECK(!levels.empty());
  for (const LevelVerdict& level : levels) {
    INFO(level.claim);
    CHECK(level.answer == checkers::Answer::holds);
  }
  return {run.world()};
}

/// The zones are s1 and s2, s3 and s4, s5 and s6.
struct Cluster {
  std::string until = "3s";
  std::string faults = {};
  std::string app = R"("servers": "db1..db3", "workload": "lists", "reads": 0, "think_time": "100ms")";
  std::string instance = R"("storage": "s1..s6")";
  std::string spares = R"("spares": "s7..s9", )";
  std::string third = {};

  std::string text() const {
    return fmt::format(
        R"({{"version": 1, "until": "{0}", "network": {{"default": {{"latency": "500us"}}}},
          "defaults": {{"disk": {{"sync": "1ms"}}}}, "faults": [{1}], "nodes": [
          {{"name": "app", "role": "database.client", "config": {{"timeout": "300ms", {2}}}}},
          {{"name": "db1..db2", "role": "aurora.instance", "config": {{{3}}}}},
          {{"name": "db3", "role": "aurora.instance", "config": {{{5}{3}}}}},
          {{"name": "s1..s9", "role": "aurora.storage"}},
          {{"name": "control", "role": "aurora.control", "config": {{{4}"instances": "db1..db3", "names": "names"}}}},
          {{"name": "names", "role": "dns.server", "config": {{"ttl": "5s"}}}}]}})",
        until, faults, app, instance, spares, third);
  }
  Played play(std::string end) const {
    Cluster shorter = *this;
    shorter.until = std::move(end);
    return played(shorter.text());
  }
  std::string refusal() const {
    const auto loaded = load_scenario(text(), "aurora");
    const auto* error = std::get_if<InputError>(&loaded);
    return error ? error->line() : "";
  }
};

std::string lose(int first, int last) {
  if (last < first) return R"({"at": "1s", "do": "heal"})";
  if (last == first) return fmt::format(R"({{"at": "1s", "do": "crash", "node": "s{}"}})", first);
  return fmt::format(R"({{"at": "1s", "do": "crash", "node": "s{}..s{}"}})", first, last);
}
const std::string kRestartWriter = R"(, {"at": "2s", "do": "crash", "node": "db1", "for": "10ms"})";
bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

Records numbered(Lsn first, Lsn last) {
  Records records;
  for (Lsn lsn = first; lsn <= last; ++lsn) records.push_back({lsn, lsn - 1, lsn >= 900 && lsn % 100 == 0});
  return records;
}

}  // namespace

TEST_CASE("Aurora: complete to 1007 with CPLs at 900, 1000 and 1100, the VDL is 1000 (C8)", "[aurora]") {
  Chain chain;
  Early early;
  chain.take(numbered(1009, 1100), early);
  chain.take(numbered(1, 1007), early);
  CHECK(chain.end() == 1007);
  Shared<Volume> first;
  first.write().epoch = 1;
  const std::vector<Extent> quorum{{first, 950, 900}, {first, chain.end(), chain.last_cpl(chain.end())}, {first, 0, 0}};
  const Recovered found = recover(quorum);
  CHECK(found.vcl == 1007);
  CHECK(found.vdl == 1000);

  Shared<Volume> second;
  second.write() = {.epoch = 2, .truncated = found.truncated};
  CHECK(second->base() == 1000 + kAllocationLimit);
  CHECK(!second->admits(*first));
  // A segment that the recovery did not hear of has the whole mini-transaction. It stays annulled.
  chain.take(numbered(1008, 1008), early);
  CHECK(chain.end() == 1100);
  const Recovered again = recover(std::vector<Extent>{{first, 1100, 1100}, {second, 1000, 1000}});
  CHECK(again.vdl == 1000);
  CHECK(again.truncated == std::vector<Truncation>{{1000, 1000 + 2 * kAllocationLimit}});
  chain.annul(*second);
  CHECK(chain.end() == 1000);
}

TEST_CASE("Aurora: writes outlast the loss of 2 copies, reads and repair that of 3 (C7)", "[aurora]") {
  for (int k = 0; k <= 6; ++k) {
    INFO(k << " of 6 are lost");
    const Cluster cluster{.faults = lose(1, k)};
    const Lsn before = cluster.play("1100ms").db(1).writing.vdl;
    CHECK(before > 0);
    CHECK((cluster.play("2s").db(1).writing.vdl > before) == (k <= 2));

    const Cluster restarted{.faults = lose(1, k) + kRestartWriter};
    CHECK(restarted.play("3s").db(1).stage == (k <= 2 ? Stage::writer : k == 3 ? Stage::truncating : Stage::fencing));
    const Played later = restarted.play("18s");
    CHECK(later.control().repairs == static_cast<std::uint64_t>(k <= 3 ? k : 0));
    CHECK((later.db(1).stage == Stage::writer) == (k <= 3));
    if (k <= 3) CHECK(later.db(1).writing.recovered >= before);
  }
}

TEST_CASE("Aurora: after a zone and one more disk it reads, and writes again when that is repaired (C7)", "[aurora]") {
  const Cluster cluster{.faults = lose(1, 3)};
  const Played stalled = cluster.play("15s");
  CHECK(stalled.db(1).writing.vdl == cluster.play("1100ms").db(1).writing.vdl);
  const Played repaired = cluster.play("17s");
  CHECK(repaired.app().committed > stalled.app().committed);
  CHECK(repaired.db(1).writing.volume->epoch == 1);

  const Cluster reading{.faults = lose(1, 3) + R"(, {"at": "2s", "do": "crash", "node": "db2", "for": "10ms"})",
                        .app = R"("servers": "db2", "workload": "lists", "reads": 1, "start": "3s")"};
  CHECK(reading.play("3200ms").app().committed > 0);
}

TEST_CASE("Aurora: with 2 of 3 copies, a zone and one more disk leave no quorum (C7)", "[aurora]") {
  Cluster cluster{.faults = lose(1, 2) + kRestartWriter, .instance = R"("storage": ["s1", "s3", "s5"])"};
  CHECK(cluster.play("3s").db(1).stage == Stage::writer);
  cluster.faults = lose(1, 3) + kRestartWriter;
  const Played lost = cluster.play("20s");
  CHECK(lost.db(1).stage == Stage::fencing);
  CHECK(lost.control().repairs == 0);
}

TEST_CASE("Aurora: a lost segment is repaired in 10 s while the writer goes on", "[aurora]") {
  for (const bool wiped : {false, true}) {
    const Cluster cluster{.faults =
                              wiped ? R"({"at": "1s", "do": "crash", "node": "s1", "wipe_disk": true, "for": "4400ms"})"
                                    : lose(1, 1)};
    const std::size_t onto = wiped ? 1 : 7;
    CHECK(cluster.play("15s").s(onto).disk.chain.end() == 0);
    const Played done = cluster.play("17s");
    CHECK(done.s(onto).disk.chain.end() == done.s(2).disk.chain.end());
    CHECK(done.db(1).membership.copies.front().node == node_id(3 + onto));
    CHECK(done.db(1).membership.earlier.empty());
    CHECK(done.db(1).writing.volume->epoch == 1);
    CHECK(done.app().unknown == 0);
  }
}

TEST_CASE("Aurora: a replaced segment that is back in time counts again, under a new epoch", "[aurora]") {
  const std::string back = R"(, {"at": "7s", "do": "restart", "node": "s3"})";
  const std::string restart_control = R"(, {"at": "6500ms", "do": "crash", "node": "control", "for": "10ms"})";
  for (const std::string& more : {std::string(), kRestartWriter, restart_control}) {
    INFO(more);
    const Cluster cluster{.faults = lose(1, 3) + more + back};
    const Played stalled = cluster.play("6900ms");
    CHECK(stalled.db(1).membership.epoch == 1);
    CHECK(stalled.s(9).copying_for == 1);
    const Played run = cluster.play("8500ms");
    CHECK(run.app().committed > stalled.app().committed);
    CHECK(run.db(1).membership.epoch == 2);
    CHECK(run.db(1).membership.copies[2] == Copy{node_id(6)});
    CHECK(run.db(1).membership.earlier.empty());
    CHECK(run.s(7).copying_for == 1);
    CHECK(run.s(9).copying_for == 0);
    CHECK(run.s(9).disk.dismissed);
  }
}

TEST_CASE("Aurora: a replacement is undone only for the old disk, and only until the new one is filled", "[aurora]") {
  const auto away = [](std::string_view how) {
    return Cluster{.faults = fmt::format(R"({{"at": "1s", "do": "crash", "node": "s1", {}}})", how)};
  };
  // It has missed commits under a membership that has settled, and a recovery.
  Cluster in_time = away(R"("for": "8s")");
  in_time.faults += R"(, {"at": "7s", "do": "crash", "node": "db1", "for": "10ms"})";
  const Played run = in_time.play("11s");
  CHECK(run.control().undone == 1);
  CHECK(run.s(1).disk.chain.end() > kAllocationLimit);
  CHECK(run.s(1).disk.chain.end() == run.s(2).disk.chain.end());
  for (const std::string_view how : {R"("for": "8s", "wipe_disk": true)", R"("for": "15500ms")"}) {
    const Played kept = away(how).play("18s");
    CHECK(kept.control().undone == 0);
    CHECK(kept.db(1).membership.copies.front().node == node_id(10));
  }
}

TEST_CASE("Aurora: a segment that was away catches up by gossip, from records or from pages", "[aurora]") {
  for (const int away : {100, 1500}) {
    const Played run =
        Cluster{.faults = fmt::format(R"({{"at": "100ms", "do": "crash", "node": "s1", "for": "{}ms"}})", away),
                .app = R"("servers": "db1", "workload": "steps", "keys": 500, "stop": "1500ms", "clients": 1,
                          "think_time": "0s", "steps": [{"do": "add", "number": 1, "spread": 20}])"}
            .play("2500ms");
    // After the long absence its peers no longer have the records, so few of them come by gossip.
    CHECK((away == 100 ? run.s(1).filled > 0 : run.s(1).filled < run.db(1).writing.vdl / 10));
    CHECK(run.s(1).disk.coalesced == run.db(1).writing.vdl);
    CHECK(run.s(1).disk.pages == run.s(2).disk.pages);
    CHECK(run.s(2).disk.chain.floor > 0);
  }
}

TEST_CASE("Aurora: the lowest tier is promoted, the paused writer is shut out, and the endpoints move", "[aurora]") {
  // The old writer never hears from the control plane again, and its own client finds it at once.
  const Cluster cluster{.faults = R"({"at": "1s", "do": "pause", "node": "db1", "for": "5s"},
                                     {"at": "1s", "do": "cut", "name": "c", "from": "db1", "to": "control"})",
                        .app = R"("resolver": "names", "name": "cluster", "workload": "lists", "reads": 0,
                                  "think_time": "50ms", "start": "500ms")",
                        .third = R"("promotion_tier": 0, )"};
  const Played run = cluster.play("8s");
  CHECK(run.db(3).stage == Stage::writer);
  CHECK(run.db(3).writing.volume->epoch == 2);
  CHECK(run.db(3).traffic.commits > 0);
  CHECK(run.s(1).refused > 0);
  for (const std::size_t n : {1u, 2u}) {
    CHECK(run.db(n).stage == Stage::replica);
    CHECK(run.db(n).following.epoch == 2);
  }
  CHECK(run.at<dns::Server>(14).disk.records ==
        std::vector<dns::Record>{{"cluster", {node_id(3)}}, {"cluster-ro", {node_id(2)}}});
  // Until the time to live is over, the client asks the old writer.
  const Played early = cluster.play("5400ms");
  CHECK(early.db(3).stage == Stage::writer);
  CHECK(early.db(3).traffic.commits == 0);
}

TEST_CASE("Aurora: a failover on request goes to its target", "[aurora]") {
  const Played run =
      Cluster{.faults = R"({"at": "1s", "do": "tell", "node": "control", "request": {"failover": {"target": "db3"}}})"}
          .play("1500ms");
  CHECK(run.db(3).stage == Stage::writer);
  CHECK(run.db(1).stage == Stage::replica);
}

TEST_CASE("Aurora: a replica lags by less than 20 ms, and tells when it is cut off", "[aurora]") {
  const Played run =
      Cluster{.faults = R"({"at": "1s", "do": "cut", "name": "c", "from": "db1", "to": "db3"})"}.play("3s");
  CHECK(run.db(2).following.lag >= ms(10));
  CHECK(run.db(2).following.lag < ms(20));
  CHECK(run.db(3).following.lag > ms(1800));
  CHECK(run.db(3).following.chain.floor < run.db(2).following.chain.floor);
}

TEST_CASE("Aurora: without a write quorum the writer allocates LSNs only up to the limit", "[aurora]") {
  const Played run = Cluster{.faults = lose(1, 3),
                             .app = R"("servers": "db1", "workload": "steps", "keys": 100000, "rate": 50,
                                       "steps": [{"do": "write", "number": 1}])",
                             .instance = R"("storage": "s1..s6", "lsn_allocation_limit": 5)"}
                         .play("2s");
  CHECK(run.db(1).writing.tail.end() == run.db(1).writing.vdl + 5);
  CHECK(run.db(1).writing.throttled.size() > 20);
}

TEST_CASE("Aurora: under load a commit costs less than one I/O, and about eight on a mirrored disk (C9)", "[aurora]") {
  const Traffic traffic = Cluster{.app = R"("servers": "db1", "workload": "steps", "keys": 1000000, "rate": 12000,
      "start": "20ms", "steps": [{"do": "write", "pick": 1}, {"do": "write", "pick": 2}, {"do": "write", "pick": 3},
      {"do": "write", "pick": 4}])"}
                              .play("70ms")
                              .db(1)
                              .traffic;
  CHECK(traffic.commits > 300);
  CHECK(traffic.ios < traffic.commits);
  CHECK(traffic.mirrored_ios > 7 * traffic.commits);
  CHECK(traffic.mirrored_ios < 9 * traffic.commits);
}

TEST_CASE("Aurora: the mirrored disk is charged two logs for a boxcar, and two pages for a row in each second",
          "[aurora]") {
  Records boxcar;
  for (const char* key : {"a", "b", "b"}) {
    Redo record;
    record.row.write().key = key;
    boxcar.push_back(record);
  }
  Traffic traffic;
  traffic.count(boxcar, 6, Time{});
  CHECK(traffic.ios == 6);
  CHECK(traffic.mirrored_ios == 2 + 2 * 2);
  CHECK(traffic.mirrored_bytes == 2 * (traffic.bytes / 6 + 2 * std::uint64_t{16'384}));
  traffic.count(boxcar, 6, Time{} + ms(999));
  CHECK(traffic.mirrored_ios == 6 + 2);
  traffic.count(boxcar, 6, Time{} + 1s);
  CHECK(traffic.mirrored_ios == 8 + 6);
}

TEST_CASE("Aurora refuses quorums that don't overlap, and a sixteenth replica", "[aurora]") {
  const auto with = [](const std::string& more) {
    return Cluster{.instance = R"("storage": "s1..s6", )" + more}.refusal();
  };
  CHECK(has(with(R"("write_quorum": 3)"), "any two write quorums must overlap"));
  CHECK(has(with(R"("write_quorum": 7)"), "expected 4 to 6"));
  CHECK(has(with(R"("read_quorum": 2)"), "a read quorum must overlap every write quorum"));
  CHECK(with(R"("write_quorum": 5, "read_quorum": 2)").empty());
  CHECK(has(with(R"("members": "db1..db2")"), "without db3"));
  CHECK(has(Cluster{.instance = R"("storage": "db1")"}.refusal(), "expected an aurora.storage"));
  CHECK(has(Cluster{.spares = R"("spares": "s6", )"}.refusal(), "a storage node that is free"));
  CHECK(has(Cluster{.third = R"("engine": "aurora-postgresql", )"}.refusal(), "one for the whole cluster"));
  for (const int instances : {16, 17}) {
    const auto loaded =
        load_scenario(fmt::format(R"({{"version": 1, "nodes": [{{"name": "s1..s6", "role": "aurora.storage"}},
      {{"name": "db1..db{}", "role": "aurora.instance", "config": {{"storage": "s1..s6"}}}}]}})",
                                  instances),
                      "aurora");
    const auto* error = std::get_if<InputError>(&loaded);
    CHECK((error && has(error->line(), "at most 15")) == (instances == 17));
  }
}

TEST_CASE("Aurora refuses tiers, engines, levels and endpoints that it doesn't have", "[aurora]") {
  const auto instance = [](const std::string& more) { return Cluster{.third = more + ", "}.refusal(); };
  CHECK(instance(R"("promotion_tier": 15)").empty());
  CHECK(has(instance(R"("promotion_tier": 16)"),
            "promotion_tier: found the number 16, expected a whole number from 0 to 15"));
  CHECK(has(instance(R"("engine": "aurora-oracle")"), "expected one of aurora-postgresql, aurora-mysql"));
  CHECK(has(instance(R"("isolation": "snapshot")"), "read_committed, repeatable_read, serializable"));
  CHECK(has(instance(R"("lsn_allocation_limit": 10000001)"), "from 1 to 10000000"));
  CHECK(has(Cluster{.spares = R"("reader_endpoint": "cluster", )"}.refusal(), "the name of the cluster endpoint"));
}

TEST_CASE("Aurora: a replica of MySQL ignores serializable, and one of PostgreSQL keeps snapshot isolation",
          "[aurora]") {
  const auto promised = [](std::string_view engine, std::string_view level, std::string_view readers) {
    const Cluster cluster{
        .until = "500ms",
        .app = fmt::format(R"("servers": "db1", "readers": "{}", "isolation": "{}", "workload": "lists", "reads": 0.5,
                              "start": "300ms", "think_time": "10ms")",
                           readers, level),
        .instance = fmt::format(R"("storage": "s1..s6", "engine": "aurora-{}")", engine)};
    const LevelVerdict verdict = judged(cluster.text()).levels.at(0);
    CHECK(verdict.answer == checkers::Answer::holds);
    return verdict.claim;
  };
  CHECK(promised("mysql", "serializable", "db1") == "Serializability");
  CHECK(promised("mysql", "serializable", "db2") == "Read Committed");
  CHECK(promised("postgresql", "repeatable_read", "db2") == "Snapshot Isolation");
}

TEST_CASE("Aurora keeps its claims and its level under any faults, and serves again afterwards", "[aurora][property]") {
  const char* more = std::getenv("NETSPLIT_SEEDS");
  for (std::uint64_t seed = 1; seed <= (more ? std::strtoull(more, nullptr, 10) : thorough(40, 3)); ++seed) {
    Rng rng = Rng::stream(seed, "aurora");
    INFO(seed);
    const Played run = played(random_run(rng, ""));
    CHECK(run.app().committed == 2);
    int replicas = 0;
    for (std::size_t n = 1; n <= 3; ++n) replicas += run.db(n).stage == Stage::replica;
    CHECK(replicas == 2);
  }
}

}  // namespace netsplit::aurora_test

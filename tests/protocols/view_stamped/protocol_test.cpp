// The paper's cases, one by one: normal operation, view changes, recovery, state transfer and checkpoints.
#include <map>

#include "tests/protocols/transcript.h"
#include "tests/protocols/view_stamped/group.h"
#include "tests/search/explore/systems.h"
#include "tests/thorough.h"

namespace netsplit::view_stamped::protocol_test {
namespace {

/// Messages and notes by their names, and disk writes.
struct Tally final : RecordSink {
  std::map<std::string_view, std::uint64_t> of;
  std::uint64_t syncs = 0;
  Tally(const Group& group, Time until) {
    World world(std::get<Scenario>(load_scenario(group.text(until), "test")).spec);
    world.record_to(this);
    world.run_until(until);
  }
  void record(RecordId, const Record& r) override {
    if (r.kind == RecordKind::sent || r.kind == RecordKind::note) ++of[r.label->name];
    if (r.kind == RecordKind::synced) ++syncs;
  }
  void invoked(OpId, RecordId, NodeId, Time, const Value&) override {}
  void completed(OpId, RecordId, Time, Outcome, const Value&) override {}
};

TEST_CASE("an operation takes 2(n - 1) messages among replicas, four delays and no disk", "[view_stamped]") {
  for (const int n : {2, 3, 4, 5, 7, 9}) {
    INFO(n << " replicas");
    const Group group{.replicas = n, .client = R"("servers": "s1", "max_operations": 20, "think_time": "1ms")"};
    Tally tally(group, 425ms);
    CHECK(tally.of == std::map<std::string_view, std::uint64_t>{{kv::Request::kName, 20},
                                                                {Prepare::kName, 20 * (n - 1)},
                                                                {PrepareOk::kName, 20 * (n - 1)},
                                                                {kv::Reply::kName, 20}});
    CHECK(tally.syncs == 0);
    CHECK(client(group.at(425ms)).latency_last == 20ms);
  }
  CHECK(client(Group{.replicas = 1}.at(1s)).latency_last == 10ms);
}

TEST_CASE("with its defaults nothing is sent twice and no view changes, at latencies up to 50 ms", "[view_stamped]") {
  for (const char* latency : {R"("1ms")", R"("50ms")", R"({"uniform": ["1ms", "50ms"]})"}) {
    INFO(latency);
    Group group{.replicas = 5, .client = R"("clients": 10, "max_operations": 200)", .latency = latency};
    Tally tally(group, 6s);
    CHECK(tally.of[Prepare::kName] == 4 * 200);
    CHECK(tally.of[PrepareOk::kName] == 4 * 200);
    CHECK(tally.of[GetState::kName] + tally.of[StartViewChange::kName] == 0);
    group.faults = R"({"at": "100ms", "do": "crash", "node": "the leader", "for": "1s"})";
    const World world = group.at(8s);
    CHECK(client(world).ok == 200);
    CHECK(replica(world, "s1").view == 1);
    CHECK(server(world, "s1").store == server(world, "s2").store);
  }
}

TEST_CASE("a view whose primary is down as well is passed over", "[view_stamped]") {
  const World world = Group{.replicas = 5, .faults = R"({"at": "1s", "do": "crash", "node": "s1..s2"})"}.at(4s);
  CHECK(replica(world, "s3").is_primary());
  CHECK(replica(world, "s3").view == 2);
  CHECK(replica(world, "s3").commit > replica(world, "s1").commit + 10);
  CHECK(world.violations().empty());
}

TEST_CASE("a replica that is cut off asks for one view change, and no more", "[view_stamped]") {
  const Group group{.faults = R"({"at": "1s", "do": "cut", "from": "s3", "for": "3s"})"};
  CHECK(replica(group.at(3900ms), "s3").view == 1);
  CHECK(replica(group.at(3900ms), "s1").view == 0);
  CHECK(replica(group.at(5s), "s2").is_primary());
}

TEST_CASE("half of a group of even size commits nothing", "[view_stamped]") {
  const World world =
      Group{.replicas = 4, .faults = R"({"at": "0s", "do": "cut", "from": "s1..s2", "to": "s3..s4"})"}.at(3s);
  CHECK(client(world).ok == 0);
}

TEST_CASE("a request that is asked again after a view change is executed once", "[view_stamped]") {
  const Group group{.client = one_write_at(100ms),
                    .faults = R"({"at": "112ms", "do": "crash", "node": "s1", "for": "300ms"})"};
  const World before = group.at(500ms);
  CHECK(replica(before, "s2").commit == 1);
  CHECK(client(before).ok == 0);
  const World after = group.at(2s);
  CHECK(client(after).ok == 1);
  CHECK(replica(after, "s2").op() == 1);
}

TEST_CASE("the last Prepare is sent again when no backup has answered it", "[view_stamped]") {
  const World world = Group{.client = one_write_at(100ms),
                            .faults = R"({"at": "101ms", "do": "cut", "from": "s1", "to": "s2..s3", "for": "20ms"})"}
                          .at(1s);
  CHECK(client(world).latency_last == 170ms);
}

TEST_CASE("recovery needs f + 1 answers, and the primary's among them", "[view_stamped]") {
  const auto status_without = [](const char* unheard) {
    const std::string faults = fmt::format(R"({{"at": "1s", "do": "crash", "node": "s5", "for": "10ms"}},
        {{"at": "1s", "do": "cut", "from": "s5", "to": "{}"}})",
                                           unheard);
    return replica(Group{.replicas = 5, .faults = faults}.at(2s), "s5").status;
  };
  CHECK(status_without("s4") == Status::normal);
  CHECK(status_without("s3..s4") == Status::recovering);
  CHECK(status_without("s1") == Status::recovering);
}

TEST_CASE("a primary that restarts at once recovers only into the next view", "[view_stamped]") {
  const Group group{.faults = R"({"at": "1s", "do": "crash", "node": "s1", "for": "1ms"})"};
  CHECK(replica(group.at(1200ms), "s1").status == Status::recovering);
  const World later = group.at(1500ms);
  CHECK(replica(later, "s1").status == Status::normal);
  CHECK(replica(later, "s1").view == 1);
}

TEST_CASE("only the replicas that a run begins with take the group for new", "[view_stamped]") {
  for (const char* fault : {R"("do": "crash")", R"("do": "crash", "wipe_disk": true)", R"("do": "remove")"}) {
    INFO(fault);
    const World world =
        Group{.faults = fmt::format(R"({{"at": "1s", {}, "node": "s1..s3", "for": "1ms"}})", fault)}.at(3s);
    for (const char* name : {"s1", "s2", "s3"}) CHECK(replica(world, name).status == Status::recovering);
  }
}

TEST_CASE("with more than f replicas recovering, the group stops for good", "[view_stamped]") {
  const Group group{.faults = R"({"at": "1s", "do": "crash", "node": "s2..s3", "for": "1ms"})"};
  CHECK(client(group.at(5s)).ok == client(group.at(1100ms)).ok);
}

TEST_CASE("a group of four comes back from two lost memories, unless one was the primary's", "[view_stamped]") {
  const auto status_after = [](const char* crashed) {
    const std::string faults = fmt::format(R"({{"at": "1s", "do": "crash", "node": {}, "for": "1ms"}})", crashed);
    return replica(Group{.replicas = 4, .faults = faults}.at(3s), "s4").status;
  };
  CHECK(status_after(R"(["s3", "s4"])") == Status::normal);
  CHECK(status_after(R"(["s1", "s4"])") == Status::recovering);
}

TEST_CASE("the log of a primary without a quorum stops growing", "[view_stamped]") {
  long_pass_only("it takes 100,000 requests");
  const World world =
      Group{.client = R"("servers": "s1", "loop": "open", "rate": 60000, "timeout": "20ms", "retries": 0)",
            .faults = R"({"at": "0s", "do": "crash", "node": "s2..s3"})"}
          .at(2s);
  CHECK(replica(world, "s1").op() == 100'000);
}

TEST_CASE("a backup that is behind gets operations, or a checkpoint if the log is too short", "[view_stamped]") {
  for (const int every : {5, 1000}) {
    INFO("a checkpoint every " << every);
    const Group group{.config = fmt::format(R"("checkpoint_every": {})", every),
                      .client = R"("clients": 5, "stop": "2s")",
                      .faults = R"({"at": "1s", "do": "cut", "from": "s3", "for": "150ms"})"};
    Tally tally(group, 3s);
    CHECK(tally.of[NewState::kName] == 1);
    CHECK(tally.of[kLoadedCheckpoint.name] == (every == 5 ? 1 : 0));
    const World world = group.at(3s);
    CHECK(replica(world, "s3").view == 0);
    CHECK(server(world, "s3").store == server(world, "s1").store);
    for (const char* name : {"s1", "s3"}) CHECK(std::cmp_less(replica(world, name).log.entries.size(), 3 * every));
  }
}

TEST_CASE("a new primary that is far behind starts its view from a checkpoint", "[view_stamped]") {
  const World world = Group{.config = R"("checkpoint_every": 5)",
                            .client = R"("stop": "3s")",
                            .faults = R"({"at": "100ms", "do": "cut", "from": "s2", "for": "1s"},
                                         {"at": "1100ms", "do": "crash", "node": "s1", "for": "1s"})"}
                          .at(4s);
  CHECK(replica(world, "s2").is_primary());
  CHECK(world.violations().empty());
  for (const char* name : {"s1", "s3"}) CHECK(server(world, name).store == server(world, "s2").store);
}

TEST_CASE("within 100,000 states, an adversary finds the early vote, and nothing without it", "[view_stamped]") {
  long_pass_only("it takes many states");
  const auto breaks_a_claim = [](const char* mutation) {
    const Group group{.client = one_write_at(0ms) + R"(, "retries": 0)", .mutation = mutation};
    search::ExploreOptions options;
    options.states = 100'000;
    options.faults.crash = 1;
    options.faults.timeout = 2;
    search::Explorer explorer(search::taken_over(group.text(10s)), options);
    while (explorer.advance(10'000)) {}
    return static_cast<bool>(explorer.broken());
  };
  CHECK_FALSE(breaks_a_claim(""));
  CHECK(breaks_a_claim("vote_before_recovery"));
}

TEST_CASE("replicas that are set up wrongly are told so", "[view_stamped]") {
  const auto refused = [](const char* first, const char* second) {
    const auto loaded = load_scenario(fmt::format(R"({{"version": 1, "nodes": [
        {{"name": "a", "role": "view_stamped.server", "config": {{{}}}}}, {{"name": "b", "role": "view_stamped.server", "config": {{{}}}}},
        {{"name": "c", "role": "kv.client"}}]}})",
                                                  first, second),
                                      "test");
    const auto* error = std::get_if<InputError>(&loaded);
    return error ? error->line() : std::string();
  };
  CHECK(refused("", "").empty());
  CHECK(refused(R"("members": ["a", "c"])", "").starts_with("/nodes/0/config/members: found c, expected servers"));
  CHECK(refused(R"("members": "b")", "").starts_with("/nodes/0/config/members: found a list that doesn't name a"));
  CHECK(refused(R"("members": ["b", "a"])", "").starts_with("/nodes/0/config/members: found another list at b"));
  CHECK(refused("", R"("max_sessions": 5)").starts_with("/nodes/0/config/max_sessions: found another number at b"));
  const auto outsider = load_scenario(Group{.replicas = 4, .config = R"("members": "s1..s3")"}.text(1s), "test");
  REQUIRE(std::holds_alternative<InputError>(outsider));
  CHECK(
      std::get<InputError>(outsider).line().starts_with("/nodes/0/config/members: found a list that doesn't name s4"));
  CHECK(refused("", R"("view_timeout": "50ms")").starts_with("/nodes/1/config/view_timeout: found a time no longer"));
}

TEST_CASE("the kept transcripts of Viewstamped Replication are what it does", "[view_stamped]") {
  check_transcript(NETSPLIT_SOURCE_DIR "/tests/protocols/view_stamped/normal_operation.txt",
                   Group{.client = R"("servers": "s1", "reads": 0, "max_operations": 2)"}.text(110ms));
  check_transcript(NETSPLIT_SOURCE_DIR "/tests/protocols/view_stamped/view_change_and_recovery.txt",
                   Group{.client = one_write_at(10ms) + R"(, "timeout": "320ms")",
                         .faults = R"({"at": "22ms", "do": "crash", "node": "s1", "for": "280ms"})"}
                       .text(355ms));
}

}  // namespace
}  // namespace netsplit::view_stamped::protocol_test

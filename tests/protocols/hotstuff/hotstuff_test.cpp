// HotStuff in runs that are made for one point each: what a decision and a change of leader cost, and what each lie comes to.
#include <map>

#include "core/protocols/hotstuff/claims.h"
#include "core/protocols/hotstuff/server.h"
#include "core/protocols/kv/kv_client.h"
#include "core/protocols/parts/advice/family_tables.h"
#include "core/protocols/parts/advice/suspect.h"
#include "core/protocols/parts/library.h"
#include "tests/protocols/clocks/lab.h"
#include "tests/protocols/transcript.h"

namespace netsplit::hotstuff::hotstuff_test {
namespace {

struct Setup {
  std::size_t servers = 4;
  std::string config = {};
  std::string first = {};  ///< more of the config of s1
  std::string client = R"("servers": "lib", "max_operations": 1)";
  std::string faults = {};
  std::string latency = R"("10ms")";
  std::string until = "10s";
  std::string rest = {};
};

/// The client `c` writes, and has its library `lib` at hand.
std::string text_of(const Setup& s) {
  return fmt::format(
      R"({{"version": 1, "until": "{0}", "defaults": {{"disk": {{"sync": "1ms"}}}}, "nodes": [
        {{"name": "s1", "role": "hotstuff.server", "config": {{{2}{3}{4}}}}},
        {{"name": "s2..s{1}", "role": "hotstuff.server", "config": {{{2}}}}},
        {{"name": "lib", "role": "hotstuff.library", "config": {{"replicas": "s1..s{1}"{9}}}}},
        {{"name": "c", "role": "kv.client", "config": {{"reads": 0, "keys": 2, "timeout": "2s", {5}}}}}],
        "network": {{"default": {{"latency": {6}}}, "links": [{{"from": "c", "to": "lib", "latency": "0ms"}}]}},
        "faults": [{7}]{8}}})",
      s.until, s.servers, s.config, s.config.empty() || s.first.empty() ? "" : ", ", s.first, s.client, s.latency,
      s.faults, s.rest, s.config.find("tolerates") == std::string::npos ? "" : R"(, "tolerates": 1)");
}

struct Played final : RecordSink {
  std::optional<World> world;
  std::map<std::string_view, std::size_t> counts;  ///< of messages and notes, by their names
  std::size_t syncs = 0;

  explicit Played(const Setup& setup) {
    const auto loaded = load_scenario(text_of(setup), "test");
    if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(error->line());
    world.emplace(std::get<Scenario>(loaded).spec);
    world->record_to(this);
    world->run_until(std::get<Scenario>(loaded).until);
  }
  void record(RecordId, const Record& r) override {
    if (r.kind == RecordKind::sent || r.kind == RecordKind::note) ++counts[r.label->name];
    syncs += r.kind == RecordKind::synced;
  }
  void invoked(OpId, RecordId, NodeId, Time, const Value&) override {}
  void completed(OpId, RecordId, Time, Outcome, const Value&) override {}

  std::size_t among_servers() const {
    std::size_t sum = 0;
    for (const auto& [name, count] : counts) sum += name.starts_with("hotstuff.") ? count : 0;
    return sum;
  }
  const Server& server(const char* name) const { return clocks::role<Server>(*world, name); }
  const kv::Client& client() const { return clocks::role<kv::Client>(*world, "c"); }
  bool holds() const { return world->violations().empty(); }
  bool is_quiet() const { return world->next_event() == kForever; }
  /// Nobody has anything left to do but the leader, who keeps asking those that are gone.
  bool only_reminds() const {
    std::size_t timers = 0;
    for (std::size_t i = 0; i < world->nodes(); ++i)
      for (const auto& armed : world->timers(node_id(i))) timers += armed.timer.is(parts::kReminderTimer) ? 1u : 2u;
    return timers == 1;
  }
};

std::string problem_with(const Setup& setup) {
  const auto loaded = load_scenario(text_of(setup), "test");
  const auto* error = std::get_if<InputError>(&loaded);
  return error ? error->line() : "";
}

constexpr const char* kCrash = R"({"at": "1ms", "do": "crash", "node": "s1"})";
constexpr const char* kTwenty = R"("servers": "lib", "max_operations": 20)";

TEST_CASE("a lone HotStuff decision takes four rounds of 2(n - 1) messages, and then nothing happens", "[hotstuff]") {
  for (const std::size_t n : {4u, 7u, 10u}) {
    Played run({.servers = n});
    CHECK(run.counts["hotstuff.proposal"] == 4 * (n - 1));
    CHECK(run.counts["hotstuff.vote"] == 4 * (n - 1));
    CHECK(run.among_servers() == 8 * (n - 1));
    CHECK(run.syncs == 4 * n);
    CHECK(run.client().latency_last == 9 * 10ms + 3 * 1ms);  // Seven delays among servers, two for the library.
    CHECK(Played({.servers = n, .client = R"("servers": "s2", "max_operations": 1)"}).among_servers() ==
          8 * (n - 1) + 1);
    CHECK(run.is_quiet());
  }
}

TEST_CASE("in a full pipeline each HotStuff decision takes one round", "[hotstuff]") {
  for (const std::size_t n : {4u, 7u, 10u}) {
    const Played run({.servers = n,
                      .config = R"("batch": 1, "views_per_turn": 7)",
                      .client = R"("servers": "lib", "clients": 8, "max_operations": 50)"});
    CHECK(run.client().ok == 50);
    CHECK(run.among_servers() == (50 + 3) * 2 * (n - 1));  // The leader has changed seven times, for nothing.
  }
}

TEST_CASE("a dead HotStuff leader is replaced with one message from each other server", "[hotstuff]") {
  for (const std::size_t n : {4u, 7u, 10u}) {
    Played run({.servers = n, .faults = kCrash});
    CHECK(run.counts["hotstuff.new_view"] == n - 2);
    CHECK(run.counts["hotstuff.fetch"] == 9);  // To s1: after 300 ms, 600 ms more, and then every 1.2 s.
    CHECK(run.among_servers() == (n - 2) + 4 * (n - 1) + 4 * (n - 2) + 9);
    CHECK(run.client().latency_last == 93ms + 300ms + 10ms);
    CHECK(run.only_reminds());
  }
}

TEST_CASE("a request that one HotStuff server has alone replaces a dead leader, still in linear messages",
          "[hotstuff]") {
  for (const std::size_t n : {4u, 7u, 10u}) {
    Played run({.servers = n, .client = R"("servers": "s3", "max_operations": 1)", .faults = kCrash});
    CHECK(run.client().ok == 1);
    CHECK(run.client().retried == 0);
    CHECK(run.among_servers() - run.counts["hotstuff.fetch"] <= 12 * n);
    CHECK(run.only_reminds());
  }
}

TEST_CASE("HotStuff passes over f dead leaders in a row", "[hotstuff]") {
  Played run({.servers = 10, .faults = R"({"at": "1ms", "do": "crash", "node": "s1..s3"})"});
  CHECK(run.client().latency_last == 93ms + 3 * 300ms + 10ms);
  CHECK(run.counts["hotstuff.new_view"] == 7 + 7 + 6);
}

TEST_CASE("with a new leader in each view, one dead server among four prevents every commit", "[hotstuff]") {
  const std::string fourth = R"({"at": "1ms", "do": "crash", "node": "s4"})";
  CHECK(Played({.config = R"("views_per_turn": 1)"}).client().ok == 1);
  const Played stuck({.config = R"("views_per_turn": 1)", .faults = fourth});
  CHECK(stuck.server("s1").core.view() > 10);
  CHECK(stuck.server("s1").core.disk.tree.executed.height == 0);
  CHECK(Played({.config = R"("views_per_turn": 2)", .client = kTwenty, .faults = fourth, .until = "60s"}).client().ok ==
        20);
}

TEST_CASE("HotStuff's defaults replace no leader at latencies from 1 to 50 ms", "[hotstuff]") {
  for (const char* latency : {R"("1ms")", R"("50ms")", R"({"uniform": ["1ms", "50ms"]})"})
    for (const char* asked : {"lib", "s1..s5"}) {
      Played run({.servers = 5,
                  .client = fmt::format(R"("servers": "{}", "clients": 3, "max_operations": 200)", asked),
                  .latency = latency,
                  .until = "60s"});
      INFO(latency << asked);
      CHECK(run.client().ok == 200);
      CHECK(run.counts["hotstuff.new_view"] == 0);
      CHECK(run.is_quiet());
    }
}

TEST_CASE("HotStuff's timeouts grow until they fit a slow network", "[hotstuff]") {
  CHECK(Played({.config = R"("view_timeout": "1ms")", .client = kTwenty, .until = "60s"}).client().ok == 20);
}

TEST_CASE("whatever lie the HotStuff leader tells, the others agree and clients are served", "[hotstuff]") {
  for (const char* lie : {R"("lie": "equivocate")", R"("lie": "equivocate", "lie_to": "s3..s4")",
                          R"("lie": "stay_silent")", R"("lie": "stay_silent", "lie_to": "s4")",
                          R"("lie": "stay_silent", "lie_to": "s3..s4")", R"("lie": "repeat_old_messages")"}) {
    INFO(lie);
    const Played run({.first = lie, .client = kTwenty});
    CHECK(run.holds());
    CHECK(run.client().ok == 20);
    for (const char* name : {"s3", "s4"}) CHECK(run.server(name).store.map == run.server("s2").store.map);
    const bool withholds = run.server("s1").liar.now.lie == parts::Lie::stay_silent;
    CHECK((run.is_quiet() || (withholds && run.only_reminds())));
  }
}

TEST_CASE("a HotStuff leader that leaves a command out can do so until its turn ends", "[hotstuff]") {
  Played run({.config = R"("views_per_turn": 20)", .first = R"("lie": "equivocate", "lie_to": "s3..s4")"});
  CHECK(run.counts["hotstuff.new_view"] == 0);
  // Nineteen empty views. Then s2, which was told the other story, waits for the last block and fetches it.
  CHECK(run.client().latency_last == 93ms + 19 * 21ms + 75ms + 20ms);
}

TEST_CASE("the lock stops a HotStuff leader that tries to undo a commit, and it takes the third round", "[hotstuff]") {
  const auto played = [](int depth, std::string_view mutation) {
    return Setup{
        .first = fmt::format(R"("lie_depth": {})", depth),
        .client = R"("servers": "lib", "clients": 4, "max_operations": 20)",
        .faults = R"({"at": "150ms", "do": "tell", "node": "s1", "request": {"equivocate": {"to": "s3..s4"}}})",
        .rest = mutation.empty() ? "" : fmt::format(R"(, "mutation": "{}")", mutation)};
  };
  for (const int depth : {1, 2, 3, 4}) {
    Played run(played(depth, ""));
    CHECK(run.holds());
    CHECK(run.client().ok == 20);
    CHECK((run.counts[kKeptLock.name] > 0) == (depth > 2));
  }
  CHECK(clocks::breaks(*Played(played(3, "ignore_lock")).world, kOneCommittedBranch));
  CHECK(clocks::breaks(*Played(played(2, "commit_on_two_chain")).world, kOneCommittedBranch));
}

TEST_CASE("one liar splits three HotStuff servers", "[hotstuff]") {
  const Played run(
      {.servers = 3, .config = R"("tolerates": 1, "allow_too_few": true)", .first = R"("lie": "equivocate")"});
  CHECK(clocks::breaks(*run.world, kOneCommittedBranch));
}

TEST_CASE("a HotStuff server that is far behind takes a checkpoint, but not the liar's", "[hotstuff]") {
  Played run({.config = R"("checkpoint_every": 5, "views_per_turn": 1000)",
              .client = R"("servers": "lib", "max_operations": 40)",
              .faults = R"({"at": "200ms", "do": "crash", "node": "s4", "for": "2s"},
                           {"at": "2s", "do": "tell", "node": "s1", "request": {"equivocate": {"to": "s4"}}},
                           {"at": "3s", "do": "tell", "node": "s1", "request": {"be_honest": {}}})"});
  CHECK(run.counts[kJumpedToCheckpoint.name] >= 1);
  CHECK(run.server("s4").store == run.server("s2").store);
  CHECK(run.holds());
  for (const char* name : {"s1", "s2", "s3", "s4"}) {
    CHECK(run.server(name).core.disk.tree.committed.size() < 10);
    CHECK(run.server(name).core.disk.tree.open.size() == 3);
    CHECK(run.server(name).core.pending.items.empty());
  }
}

TEST_CASE("HotStuff loses nothing when all servers crash at once, or one loses its disk", "[hotstuff]") {
  for (const char* fault : {R"("node": "s1..s4")", R"("node": "s2", "wipe_disk": true)"}) {
    const Played run({.config = R"("checkpoint_every": 7)",
                      .client = kTwenty,
                      .faults = fmt::format(R"({{"at": "1s", "do": "crash", {}, "for": "100ms"}})", fault)});
    CHECK(run.holds());
    CHECK(run.client().ok == 20);
    CHECK(run.server("s2").store == run.server("s3").store);
    CHECK(run.server("s2").core.disk.tree.executed.commands == 20);
  }
}

TEST_CASE("a HotStuff server that restarts in a quiet cluster catches up", "[hotstuff]") {
  const Played run({.client = kTwenty, .faults = R"({"at": "300ms", "do": "crash", "node": "s4", "for": "5s"})"});
  CHECK(run.server("s4").core.disk.tree.executed.commands == 20);
  CHECK(run.is_quiet());
}

TEST_CASE("a HotStuff server that has missed every decision catches up without a further request", "[hotstuff]") {
  const std::string cut = R"({"at": "1ms", "do": "cut", "from": "s4", "for": "60s"})";
  const std::string wiped = R"({"at": "5s", "do": "crash", "node": "s4", "wipe_disk": true, "for": "1s"})";
  const std::string then_cut = R"(, {"at": "5s", "do": "cut", "from": "s4", "for": "56s"})";
  for (const std::string& faults : {cut, wiped, wiped + then_cut})
    for (const char* config : {"", R"("checkpoint_every": 3)"}) {
      INFO(faults << config);
      const Played run({.config = config, .client = kTwenty, .faults = faults, .until = "65s"});
      CHECK(run.server("s4").core.disk.tree.executed.commands == 20);
      CHECK(run.server("s4").store == run.server("s2").store);
      CHECK(run.holds());
      CHECK(run.is_quiet());
    }
}

TEST_CASE("HotStuff servers that have executed equally many commands in different orders are not in step",
          "[hotstuff]") {
  const Played run(
      {.servers = 3,
       .config = R"("tolerates": 1, "allow_too_few": true)",
       .client = R"("servers": "lib", "clients": 3, "max_operations": 3, "think_time": "10ms")",
       .faults = R"({"at": "25ms", "do": "tell", "node": "s1", "request": {"equivocate": {}}})",
       .rest = R"(, "expect": {"eventually": [{"claim": "Same Commands Executed", "from": "5s", "by": "6s"}]})"});
  for (const char* name : {"s2", "s3"}) CHECK(run.server(name).core.disk.tree.executed.commands == 3);
  CHECK(clocks::breaks(*run.world, kSameCommandsExecuted));
}

TEST_CASE("requests of sessions that have ended don't go round among impatient HotStuff servers", "[hotstuff]") {
  for (const char* asked : {"lib", "s1..s4"}) {
    const Played run({.config = R"("max_sessions": 2, "view_timeout": "5ms", "views_per_turn": 2, "batch": 1)",
                      .client = fmt::format(R"("servers": "{}", "clients": 6, "max_operations": 60)", asked),
                      .until = "60s"});
    CHECK(run.client().unknown > 0);
    CHECK(run.client().ok + run.client().unknown == 60);
    CHECK(run.is_quiet());
    for (const char* name : {"s1", "s2", "s3", "s4"}) CHECK(run.server(name).waiting.empty());
  }
}

TEST_CASE("HotStuff servers that have long been quiet have executed the same, unless one has missed it", "[hotstuff]") {
  const std::string aim =
      R"(, "expect": {"eventually": [{"claim": "Same Commands Executed", "from": "5s", "by": "6s"}]})";
  CHECK(Played({.rest = aim}).holds());
  CHECK(clocks::breaks(*Played({.faults = kCrash, .rest = aim}).world, kSameCommandsExecuted));
}

TEST_CASE("a HotStuff certificate needs a quorum of different members that have signed the same", "[hotstuff]") {
  const Played run({});
  const Core& core = run.server("s1").core;
  const QuorumCertificate& qc = core.disk.known.high_qc;
  const auto is_valid = [&](const QuorumCertificate& c) { return c.is_valid(core.sorted_members, 3); };
  const auto with_last = [&](const Signed<Vote>& vote) {
    QuorumCertificate other = qc;
    other.signatures.write().back() = vote;
    return other;
  };
  CHECK(is_valid(qc));
  CHECK_FALSE(qc.is_valid(core.sorted_members, 4));
  CHECK_FALSE(qc.is_valid(std::span(core.sorted_members).subspan(1), 3));
  CHECK_FALSE(is_valid({{qc.of.view, qc.of.block + 1}, qc.signatures}));
  CHECK_FALSE(is_valid(with_last(qc.signatures->front())));
  CHECK_FALSE(is_valid(with_last(core.disk.commit_qc.signatures->back())));
  CHECK_FALSE(is_valid(with_last({})));
}

TEST_CASE("settings that HotStuff can't run with are refused with the reason", "[hotstuff]") {
  const auto says = [](const Setup& setup, std::string_view words) {
    INFO(problem_with(setup));
    CHECK(problem_with(setup).find(words) != std::string::npos);
  };
  says({.servers = 3, .config = R"("tolerates": 1)"}, "expected at least 4 servers");
  says({.first = R"("views_per_turn": 5)"}, "views_per_turn: found another value than s2 has");
  says({.config = R"("members": "s2..s4")"}, "found a list without s1");
  says({.config = R"("members": "s1..s3")"}, "found a list without s4");
  says({.config = R"("members": ["s1", "c"])"}, "found c, expected servers of the role hotstuff.server");
}

TEST_CASE("liars are named when HotStuff is set up for fewer, or when clients have no library", "[hotstuff]") {
  const auto first_suspect = [](const std::string& text) {
    const auto suspects = advice::suspects_in(std::get<Scenario>(load_scenario(text, "test")).spec, rule_table());
    return suspects.empty() ? std::string() : suspects.front().what.text();
  };
  Setup two{.servers = 7,
            .first = R"("lie": "equivocate")",
            .faults = R"({"at": "0s", "do": "tell", "node": "s2", "request": {"equivocate": {}}})"};
  CHECK(first_suspect(text_of(two)).empty());
  two.config = R"("tolerates": 1)";
  CHECK(first_suspect(text_of(two)) == "#0 was one of 2 liars, and the servers were set to tolerate 1");
  CHECK(first_suspect(
            R"({"version": 1, "nodes": [{"name": "s1", "role": "hotstuff.server", "config": {"lie": "equivocate"}},
    {"name": "s2..s4", "role": "hotstuff.server"}]})")
            .find("without a library") != std::string::npos);
}

TEST_CASE("HotStuff's transcripts are the kept ones", "[hotstuff]") {
  check_transcript(NETSPLIT_SOURCE_DIR "/tests/protocols/hotstuff/one_decision.txt", text_of({}));
  check_transcript(NETSPLIT_SOURCE_DIR "/tests/protocols/hotstuff/view_change.txt", text_of({.faults = kCrash}));
  check_transcript(NETSPLIT_SOURCE_DIR "/tests/protocols/hotstuff/two_stories.txt",
                   text_of({.first = R"("lie": "equivocate")"}));
}

TEST_CASE("in the lesson on a lying leader, two stories cost no time and silence costs 310 ms", "[hotstuff]") {
  const auto latency_at = [](Time at) {
    return clocks::role<kv::Client>(clocks::played(load_builtin("agreement/lying_leader"), at), "anna").latency_last;
  };
  CHECK(latency_at(1s) == 93ms);
  CHECK(latency_at(1800ms) == 93ms);
  CHECK(latency_at(2800ms) == 403ms);
}

}  // namespace
}  // namespace netsplit::hotstuff::hotstuff_test

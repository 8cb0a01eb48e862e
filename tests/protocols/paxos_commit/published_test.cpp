// Our protocols of commit beside the models in tlaplus/Examples. Our counts in tests/README.md and in the family's README.md are held here.
#include <algorithm>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <map>
#include <set>
#include <unordered_set>

#include "core/protocols/paxos_commit/model.h"
#include "tests/kept_table.h"
#include "tests/protocols/published_counts.h"
#include "tests/protocols/transaction/systems.h"
#include "tests/search/explore/systems.h"
#include "tests/thorough.h"

namespace netsplit::paxos_commit::published_test {
namespace {

using published::check_row;
using published::explored;
using published::grouped;
using search::Expander;
using search::LetterId;
using search::LocalId;
using State = std::vector<std::uint32_t>;

constexpr const char* kFamilyPage = NETSPLIT_SOURCE_DIR "/core/protocols/paxos_commit/README.md";

std::string file(const std::string& name) {
  return kept_table((NETSPLIT_SOURCE_DIR "/tests/protocols/paxos_commit/" + name).c_str());
}

search::ExploreOptions as_a_set(std::uint32_t crashes = 0, std::uint32_t timeouts = search::FaultBudget::kUnlimited) {
  search::ExploreOptions options;
  options.semantics = search::Semantics::set;
  options.states = 2'000'000;
  options.faults.crash = crashes;
  options.faults.timeout = timeouts;
  return options;
}

/// In how many ways the participants can stand.
std::size_t standings_in(const std::string& text) {
  const World world = search::taken_over(text);
  const search::ExploreOptions options = as_a_set();
  search::StateSpace space(world, false);
  Expander expander(space, options);
  std::set<std::uint64_t> seen;
  std::set<std::string> standings;
  for (std::vector<State> waiting{expander.first()}; !waiting.empty();) {
    const State state = std::move(waiting.back());
    waiting.pop_back();
    std::string letters;
    for (std::size_t i = 0; i < world.nodes(); ++i)
      letters += transaction::letter_of(expander.local(state[i]).node->role);
    standings.insert(letters);
    for (const search::Successor& s : expander.expand(state))
      if (seen.insert(s.fingerprint).second) expander.write(state, s, waiting.emplace_back());
  }
  return standings.size();
}

/// The specification's leader has no memory: it looks at all messages ever sent, and acts on a majority of them in one step. This
/// searches our roles in that way. The leader, which is the first node, gets just the messages that make it send something, all at
/// once, and states are told apart by the other nodes and the messages.
class QuorumsAtOnce {
 public:
  explicit QuorumsAtOnce(const std::string& text)
      : world_(search::taken_over(text)), space_(world_, false), expander_(space_, options_) {}

  /// "states / - / depth"
  std::string count() {
    next_.push_back(expander_.first());
    seen_.insert(key_of(next_.front()));
    int depth = 0;
    for (; !next_.empty(); ++depth)
      for (const State& state : std::exchange(next_, {})) expand(state);
    return fmt::format("{} / - / {}", grouped(seen_.size()), depth);
  }

 private:
  static constexpr NodeId kLeader = node_id(0);

  std::uint64_t key_of(const State& state) {
    std::uint64_t sum = 0;
    for (std::size_t i = 1; i < world_.nodes(); ++i) sum += expander_.local(state[i]).hash.own;
    for (const LetterId id : expander_.letters_of(state)) sum += expander_.letter(id).hash.own;
    return sum;
  }

  void expand(const State& state) {
    const std::uint64_t key = key_of(state);
    std::uint64_t idle = 0;
    for (const search::Successor& s : expander_.expand_changes(state, idle)) {
      if (s.breaks_a_claim) FAIL(s.observation->finding->why);
      if (s.choice.kind != search::Choice::Kind::deliver || s.choice.node != kLeader) add(state, key, s);
    }
    // Each action of the leader reads messages of one phase only.
    for (const Label* phase : {&value_type<Phase1b>().label, &value_type<Phase2b>().label}) {
      scratch_.assign(1, state[0]);
      for (const LetterId id : expander_.letters_of(state))
        if (&expander_.letter(id).message.label() == phase) scratch_.push_back(id);
      const auto [known, is_new] = actions_.try_emplace(scratch_);
      if (is_new) known->second = actions_of(state[0], std::span(scratch_).subspan(1));
      for (const search::Transition* t : known->second) add(state, key, {.choice = {.node = kLeader}, .transition = t});
    }
  }

  void add(const State& state, std::uint64_t key, const search::Successor& s) {
    const auto letters = expander_.letters_of(state);
    if (s.choice.node != kLeader) key += s.transition->change.own;
    for (const LetterId id : s.transition->sent)
      if (!std::binary_search(letters.begin(), letters.end(), id)) key += expander_.letter(id).hash.own;
    if (seen_.insert(key).second) expander_.write(state, s, next_.emplace_back());
  }

  /// Breadth-first, so that the leader hears no more than it needs for each thing that it can say.
  std::vector<const search::Transition*> actions_of(LocalId leader, std::span<const LetterId> mail) {
    std::vector<const search::Transition*> actions;
    std::vector<LocalId> reached{leader};
    for (std::size_t i = 0; i < reached.size(); ++i)
      for (const LetterId id : mail) {
        const search::Transition& t = expander_.transition(reached[i], {search::LocalEvent::Kind::deliver, id});
        const auto says_the_same = [&](const search::Transition* other) { return other->sent == t.sent; };
        if (t.sent.empty() && std::find(reached.begin(), reached.end(), t.next) == reached.end())
          reached.push_back(t.next);
        if (!t.sent.empty() && std::none_of(actions.begin(), actions.end(), says_the_same)) actions.push_back(&t);
      }
    return actions;
  }

  World world_;
  search::ExploreOptions options_ = as_a_set();
  search::StateSpace space_;
  Expander expander_;
  std::unordered_set<std::uint64_t> seen_;
  std::vector<State> next_;
  State scratch_;
  std::map<State, std::vector<const search::Transition*>> actions_;  ///< by the leader's state and its mail
};

/// A kept system with less of something: `all` becomes `fewer`.
std::string smaller(const std::string& name, const std::string& all, const std::string& fewer) {
  std::string text = file(name);
  for (auto at = text.find(all); at != std::string::npos; at = text.find(all, at)) text.replace(at, all.size(), fewer);
  return text;
}

/// "states / - / depth", as QuorumsAtOnce has it.
std::string without_generated(const std::string& counts) {
  return counts.substr(0, counts.find(' ')) + " / - /" + counts.substr(counts.rfind(' '));
}

constexpr const char* kThreePhase = R"({"version": 1, "until": "1s", "nodes": [
    {"name": "tm", "role": "three_phase.coordinator", "config": {"participants": "r1..r2"}},
    {"name": "r1..r2", "role": "three_phase.participant", "config": {"coordinator": "tm", "on_request": false}}]})";

TEST_CASE("the participants reach exactly the states of the specification TCommit", "[paxos_commit]") {
  const std::size_t standings = standings_in(search::two_phase(3));
  check_row("`TCommit`, 3 RMs", fmt::format("{} / - / -", standings));
  CHECK(standings_in(R"({"version": 1, "until": "1s", "nodes": [
      {"name": "a", "role": "paxos_commit.coordinator",
       "config": {"participants": "r1..r3", "on_request": false, "last_ballot": 1, "resend": "0s"}},
      {"name": "r1..r3", "role": "paxos_commit.participant",
       "config": {"acceptors": "a", "on_request": false, "refuse": "1s", "resend": "0s"}}]})") == standings);
}

TEST_CASE("the counts of two-phase and three-phase commit are those of the table", "[paxos_commit]") {
  long_pass_only("the counts are the same from every build");
  check_row("`TwoPhase`, 3 RMs", explored(search::two_phase(3), as_a_set()));
  check_row("two-phase commit, 3 participants", explored(search::two_phase(3), as_a_set(1)), kFamilyPage);
  check_row("three-phase commit, 2 participants", explored(kThreePhase, as_a_set(1, 3)), kFamilyPage);
  check_row("three-phase commit with false suspicions", explored(kThreePhase, as_a_set()), kFamilyPage);
}

TEST_CASE("Paxos Commit keeps its claims in all orders of events, with its leader on an acceptor", "[paxos_commit]") {
  long_pass_only("it has many states");
  check_row("Paxos Commit, leader on an acceptor", explored(file("on_an_acceptor.json"), as_a_set()), kFamilyPage);
}

TEST_CASE("two leaders keep the claims of Paxos Commit in all orders of events", "[paxos_commit]") {
  long_pass_only("it has many states");
  const std::string text = R"({"version": 1, "until": "1s", "nodes": [
      {"name": "a1..a3", "role": "paxos_commit.coordinator",
       "config": {"participants": "r", "leaders": "a1..a2", "on_request": false, "last_ballot": 2, "resend": "0s"}},
      {"name": "r", "role": "paxos_commit.participant",
       "config": {"acceptors": "a1..a3", "leaders": "a1..a2", "on_request": false, "refuse": "1s", "resend": "0s"}}]})";
  CHECK_THAT(explored(text, as_a_set()), !Catch::Matchers::ContainsSubstring("broken"));
}

// These two counts are not published. They come from a plain search of the specification's rules, without our roles.
TEST_CASE("with fewer nodes, the roles and the model reach exactly the states of the specification", "[paxos_commit]") {
  const auto roles = [](const char* all, const char* fewer) {
    return QuorumsAtOnce(smaller("leader_apart.json", all, fewer)).count();
  };
  const auto model = [](const char* all, const char* fewer) {
    return without_generated(explored(smaller("specification.json", all, fewer), as_a_set()));
  };
  CHECK(roles("r1..r2", "r1") == "1,461 / - / 15");
  CHECK(model("r1..r2", "r1") == "1,461 / - / 15");
  CHECK(roles("a1..a3", "a1..a2") == "10,821 / - / 22");
  CHECK(model(R"("acceptors": 3)", R"("acceptors": 2)") == "10,821 / - / 22");
}

TEST_CASE("the model of Paxos Commit has exactly the published states", "[paxos_commit]") {
  long_pass_only("it has many states");
  check_row("`PaxosCommit`, 2 RMs, 3 acceptors, ballots 0 and 1", explored(file("specification.json"), as_a_set()));
}

TEST_CASE("the model keeps its claims when a node crashes, and ends in a run with a clock", "[paxos_commit]") {
  const std::string text = smaller("specification.json", R"("acceptors": 3)", R"("acceptors": 1)");
  CHECK_THAT(explored(text, as_a_set(1)), !Catch::Matchers::ContainsSubstring("broken"));
  for (int seed = 1; seed <= 30; ++seed) {
    World world = transaction::world_of(
        smaller("specification.json", R"("version": 1)", fmt::format(R"("seed": {}, "version":1)", seed)));
    world.run_until(5s);
    CHECK(transaction::broken_in(world) == "");
    CHECK(world.next_event() == kForever);
    for (std::size_t i = 0; i < world.nodes(); ++i) CHECK(decided(world.role(node_id(i)).as<Model>()->standing));
  }
  CHECK_THAT(transaction::refusal_of(R"({"name": "r1..r3", "role": "paxos_commit.model"})"),
             Catch::Matchers::ContainsSubstring("expected one or two"));
}

}  // namespace
}  // namespace netsplit::paxos_commit::published_test

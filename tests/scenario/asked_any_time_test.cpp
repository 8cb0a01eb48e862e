// A gallery asks a system how it is before its first event, an inspector asks a node that has crashed, an export a run that is over.
// golden_test.cpp asks at the end of every scenario.
#include <algorithm>

#include "core/protocols/catalog.h"
#include "core/scenario/scenario.h"
#include "tests/runnable.h"
#include "tests/scenario/ask_everything.h"

namespace netsplit::asked_any_time_test {
namespace {

/// Takes the nth of all words that a role's settings offer to choose from, and leaves the other settings as they are.
class Chooser final : public Options {
 public:
  explicit Chooser(std::size_t word) : word_(word) {}
  std::size_t words = 0;  ///< that were offered

  void choice(std::string_view, int& value, std::span<const std::string_view> of, std::string_view) override {
    if (word_ >= words && word_ - words < of.size()) value = static_cast<int>(word_ - words);
    words += of.size();
  }
  void duration(std::string_view, Duration&, Duration, Duration, std::string_view) override {}
  void integer(std::string_view, std::int64_t&, std::int64_t, std::int64_t, std::string_view) override {}
  void ratio(std::string_view, Ratio&, std::string_view) override {}
  void flag(std::string_view, bool&, std::string_view) override {}
  void text(std::string_view, std::string&, std::size_t, std::string_view) override {}
  void distribution(std::string_view, Distribution&, std::string_view) override {}
  void node(std::string_view, NodeId&, std::string_view) override {}
  void nodes(std::string_view, std::vector<NodeId>&, std::string_view) override {}
  void items(std::string_view, std::size_t, const std::function<void(Options&)>&, std::string_view) override {}

 private:
  std::size_t word_;
};

World alone(const Role& role) {
  WorldSpec spec;
  spec.hosts.emplace_back().name = "n";
  spec.roles.push_back(role);
  return World(std::move(spec));
}

/// The same command for every node.
template <class C>
void tell_all(World& world) {
  for (std::size_t i = 0; i < world.nodes(); ++i) {
    C command;
    command.node = node_id(i);
    world.apply(command);
  }
}

/// How all are once this has happened to each of them; and when they have come back.
template <class Out, class Back>
void ask_after(const World& world) {
  World other = world;
  tell_all<Out>(other);
  ask_everything(other);
  tell_all<Back>(other);
  ask_everything(other);
  for (int i = 0; i < 3 && other.step(); ++i) {}
  ask_everything(other);
}

void ask_in_trouble(const World& world) {
  ask_after<command::Crash, command::Restart>(world);
  ask_after<command::Pause, command::Resume>(world);
  ask_after<command::Remove, command::Create>(world);
}

}  // namespace

TEST_CASE("every role can be asked how it is before its first event, whatever is chosen") {
  for (const RoleEntry& entry : catalog()) {
    INFO(entry.name);
    for (std::size_t word = 0, words = 1; word < words; ++word) {
      const auto draft = entry.draft();
      Chooser chooser(word);
      draft->options(chooser);
      ask_everything(alone(draft->build()));
      words = std::max<std::size_t>(1, chooser.words);
    }
  }
}

TEST_CASE(
    "every node of every scenario can be asked how it is before the first event, soon after, and while it is gone") {
  for (const EmbeddedScenario& embedded : runnable_scenarios()) {
    INFO(embedded.name);
    const auto loaded = load_scenario(embedded.text, embedded.name);
    REQUIRE(std::holds_alternative<Scenario>(loaded));
    World world(std::get<Scenario>(loaded).spec);
    ask_everything(world);
    ask_in_trouble(world);
    for (int i = 0; i < 4 && world.step(); ++i) ask_everything(world);
    for (int i = 0; i < 500 && world.step(); ++i) {}
    ask_everything(world);
    ask_in_trouble(world);
  }
}

TEST_CASE("everybody can be told what an operator may say, also before their first event") {
  for (const EmbeddedScenario& embedded : runnable_scenarios()) {
    INFO(embedded.name);
    const auto loaded = load_scenario(embedded.text, embedded.name);
    REQUIRE(std::holds_alternative<Scenario>(loaded));
    World world(std::get<Scenario>(loaded).spec);
    for (const int steps : {0, 300}) {
      for (int i = 0; i < steps && world.step(); ++i) {}
      for (std::size_t i = 0; i < world.nodes(); ++i)
        for (const RequestEntry& request : entry_of(world.role(node_id(i))).requests)
          world.apply(command::Tell{node_id(i), request.draft()->build()});
      ask_everything(world);
    }
  }
}

}  // namespace netsplit::asked_any_time_test

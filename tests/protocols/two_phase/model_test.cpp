// The role two_phase.model beside the specifications in tlaplus/Examples whose steps it takes.
#include "core/protocols/two_phase/model.h"

#include <algorithm>
#include <unordered_set>

#include "tests/protocols/published_counts.h"
#include "tests/protocols/two_phase/model_text.h"
#include "tests/thorough.h"

namespace netsplit::two_phase::model_test {
namespace {

void check_count(const std::string& row, const std::string& text, const std::string& distinct) {
  const std::string ours = published::explored(text);
  CHECK_THAT(ours, Catch::Matchers::StartsWith(distinct + " / "));
  published::check_row(row, ours);
}

/// Whether there is a state in which a running participant is undecided, and nothing but a crash can happen.
bool can_block(ModelConfig::Specification specification) {
  std::unordered_set<std::uint64_t> seen;
  for (std::vector<Model> waiting{{.config = {.specification = specification, .participants = 2}, .state = {}}};
       !waiting.empty();) {
    const Model model = waiting.back();
    waiting.pop_back();
    bool goes_on = false;
    for (const Model::Step& step : model.steps()) {
      goes_on = goes_on || step.timer.label->name != "crash";
      if (seen.insert(hash_of(step.after)).second) waiting.push_back({model.config, step.after});
    }
    const auto waits = [](const Model::Party& p) { return !p.crashed && !decided(p.standing); };
    if (!goes_on && std::any_of(model.parties().begin(), model.parties().end(), waits)) return true;
  }
  return false;
}

TEST_CASE("two-phase commit with a backup has exactly the published states", "[two_phase]") {
  check_count("`2PCwithBTM`", model_text("2PCwithBTM", 3), "1,245");
}

TEST_CASE("blocking atomic commitment has exactly the published states", "[two_phase]") {
  long_pass_only("it has many states");
  check_count("`ACP_SB_TLC`", model_text("ACP_SB", 3), "54,944");
}

TEST_CASE("non-blocking atomic commitment has exactly the published states", "[two_phase]") {
  check_count("`ACP_NB_TLC`", kept_table(NETSPLIT_SOURCE_DIR "/tests/protocols/two_phase/specification.json"), "4,284");
}

TEST_CASE("acting on a decision before forwarding it breaks agreement", "[two_phase]") {
  published::check_row("`ACP_NB_WRONG_TLC`", published::explored(model_text("ACP_NB", 2, "act_before_forward")));
}

TEST_CASE("a simple broadcast of the decision can block, and a reliable one can't", "[two_phase]") {
  CHECK(can_block(ModelConfig::Specification::simple_broadcast));
  CHECK_FALSE(can_block(ModelConfig::Specification::reliable_broadcast));
}

TEST_CASE("each specification keeps its claim at every size in a run with a clock, and ends", "[two_phase]") {
  for (const char* specification : {"ACP_SB", "ACP_NB", "2PCwithBTM"})
    for (int run = 0; run < 40; ++run) {
      const auto loaded =
          load_scenario(model_text(specification, 1 + run % 4, "", static_cast<std::uint64_t>(run)), "test");
      World world(std::get<Scenario>(loaded).spec);
      world.run_until(5s);
      CHECK(world.violations().empty());
      CHECK(world.next_event() == kForever);
      CHECK(world.role(node_id(0)).as<Model>()->steps().empty());
    }
}

}  // namespace
}  // namespace netsplit::two_phase::model_test

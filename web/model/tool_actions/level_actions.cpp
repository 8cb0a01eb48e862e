#include "web/model/tool_actions/level_actions.h"

#include "icons.h"
#include "web/base/words.h"

namespace netsplit {

std::vector<Action> level_actions(const Scenario& design, const Drawing& drawing) {
  using What = request::Draw::What;
  const Drawing::Level& state = drawing.level;
  const auto level = static_cast<std::int64_t>(design.challenge->level);
  std::vector<Action> out;
  const auto add = [&](const char* id, std::string words, const char* icon, What what, std::int64_t amount = 0) {
    out.push_back({id, std::move(words), icon, request::Draw{.what = what, .amount = amount}, {}});
  };
  const bool has_won = state.judgement && state.judgement->result == challenge::Judgement::Result::won;
  if (!state.mistake.empty()) return out;
  // Only a level that has begun has its objectives in the scenario.
  if (design.expected.objectives.empty()) {
    if (state.can_resume) add("level.resume", tr("Continue"), ICON_ARROW_RIGHT, What::resume_challenge);
    add("level.start", tr("Start"), ICON_PLAY, What::start_level, level);
  } else if (state.percent) {
    add("level.stop", trf("Stop the test, {} %", *state.percent), ICON_X, What::stop_test);
  } else {
    if (state.wins.contains(design.challenge->level) && level + 1 < std::ssize(design.challenge->levels))
      add("level.next", tr("Next level"), ICON_ARROW_RIGHT, What::start_level, level + 1);
    if (!has_won) add("level.test", tr("Test the design"), ICON_TARGET, What::test_level);
  }
  return out;
}

}  // namespace netsplit

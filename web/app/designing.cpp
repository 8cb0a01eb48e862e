#include "web/app/designing.h"

#include <utility>

#include "core/scenario/editions.h"
#include "core/search/challenge/rule_check.h"
#include "core/text/json_edit.h"
#include "web/app/notebook.h"
#include "web/model/draw/templates.h"

namespace netsplit {

void Designing::find_rules(const Scenario& design, const Notebook& notebook) {
  rules = std::make_unique<Scenario>(design);
  const auto take_if_original = [&](std::string_view text, const std::string& name) {
    if (text.empty() || json_at(text, "/challenge").empty() || challenge_id(text) != design.challenge->id) return false;
    auto loaded = load_scenario(text, name);
    auto* original = std::get_if<Scenario>(&loaded);
    if (original) *rules = std::move(*original);
    return original != nullptr;
  };
  bool is_built_in = false;
  for (const std::string& name : built_in_challenges())
    for (const std::string_view text : texts_of_all_editions(name))
      is_built_in = is_built_in || take_if_original(text, name);
  if (const homework::Result* result = notebook.result())
    for (const homework::Work& work : result->work) take_if_original(notebook.text_of(work.scenario), work.scenario);
  // The tests check the built-in ones.
  const auto found = is_built_in ? std::nullopt : challenge::mistake_in_challenge(*rules);
  mistake = found ? found->line() : "";
}

void Designing::forget_test(Platform& platform, Drawing::Level& level) {
  if (std::exchange(level.percent, std::nullopt)) platform.run_design_job({});
  judge.reset();
  level.judgement.reset();
}

}  // namespace netsplit

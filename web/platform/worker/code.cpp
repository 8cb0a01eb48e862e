// Tests a program for the editor of code. Each answer is JSON, and is valid until the next call.
#include <emscripten.h>

#include <string>

#include "core/search/seed_result.h"
#include "core/search/shrink/story.h"

namespace netsplit {
namespace {

constexpr std::uint64_t kShrinkBudgetInPage = 3'000'000;

const char* code_answer(JsonText json) {
  static std::string answer;
  answer = std::move(json).take();
  return answer.c_str();
}

}  // namespace

/// The error with which the program fails at its start, if it does: a CodePlace of web/toolchain/types/code.d.ts.
extern "C" EMSCRIPTEN_KEEPALIVE const char* netsplit_code_check(const char* text) {
  JsonText json;
  json.object();
  const auto loaded = load_scenario(text, "test");
  if (const auto* error = std::get_if<InputError>(&loaded)) return code_answer(json.put("why", error->message).end());
  World world(std::get<Scenario>(loaded).spec);
  while (world.charged() == 0 && world.steps() < world.nodes() && world.step(Time{})) {}
  if (const RunStop* stop = world.stop())
    json.put("why", stop->why).put("file", stop->at.file).put("line", stop->at.line);
  return code_answer(json.end());
}

/// A SeedReport; or, given a claim that this seed breaks, the story of the smallest run that breaks it.
extern "C" EMSCRIPTEN_KEEPALIVE const char* netsplit_code_report(const char* text, const char* claim, double seed) {
  JsonText json;
  const auto loaded = load_scenario(text, "test", {.seed = static_cast<std::uint64_t>(seed)});
  if (const auto* error = std::get_if<InputError>(&loaded))
    return code_answer(json.object().put("error", error->message).end());
  const auto& scenario = std::get<Scenario>(loaded);
  if (*claim != 0) {
    search::Shrinker shrinker(scenario, {}, scenario.until, claim, kShrinkBudgetInPage);
    while (!shrinker.advance(kShrinkBudgetInPage)) {}
    return shrinker.best() ? code_answer(search::story_json(*shrinker.best())) : "null";
  }
  const search::SeedResult result = search::test_seed(scenario, scenario.seed);
  json.object().put("result", result.json()).put("sentence", result.sentence()).put("figures", result.figures_text());
  return code_answer(json.put("can_shrink", !result.claim.empty() && !is_statistical(result.claim)).end());
}

}  // namespace netsplit

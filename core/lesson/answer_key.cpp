#include "core/lesson/answer_key.h"

#include <algorithm>
#include <utility>

#include "core/lesson/step_run.h"

namespace netsplit::lesson {

AnswerKey::AnswerKey(Scenario scenario) : scenario_(std::move(scenario)) {
  const std::vector<LessonStep>& steps = scenario_.lesson->steps;
  const auto add_figures = [&](std::size_t step, std::string_view text, const std::vector<Setting>& settings) {
    for (const NamedMeasure& named : scenario_.measures)
      if (names(text, named.name)) wanted_.push_back({step, named.name, settings});
  };
  for (std::size_t i = 0; i < steps.size(); ++i) {
    if (!steps[i].question) continue;
    if (steps[i].question->is_marked())
      wanted_.push_back({i, {}, {}, LessonQuestion::marked_answer(), true});
    else
      wanted_.push_back({i, {}, steps[i].settings});
    add_figures(i, steps[i].question->explain, steps[i].settings);
  }
  add_figures(steps.size(), scenario_.lesson->verdict, {});
}

void AnswerKey::begin_run(const std::vector<Setting>& settings) {
  const auto loaded = run_with(scenario_, settings);
  const auto* run = std::get_if<Scenario>(&loaded);
  std::vector<Measure> measures;
  in_run_.clear();
  for (std::size_t i = 0; i < wanted_.size(); ++i) {
    Wanted& wanted = wanted_[i];
    if (wanted.settings != settings || std::exchange(wanted.begun, true) || !run) continue;
    // Settings may renumber the nodes, so the measures are those of this run.
    if (wanted.name.empty()) measures.push_back(run->lesson->steps[wanted.step].question->answer);
    for (const NamedMeasure& named : run->measures)
      if (named.name == wanted.name) measures.push_back(named.measure);
    in_run_.resize(measures.size(), i);
  }
  if (run) run_ = std::make_unique<Measurement>(*run, measures);
}

bool AnswerKey::advance(std::uint64_t events) {
  const auto next = [&] {
    return std::find_if(wanted_.begin(), wanted_.end(), [](const Wanted& w) { return !w.begun; });
  };
  if (!run_ && next() != wanted_.end()) begin_run(next()->settings);
  if (run_ && !run_->advance(events)) return false;
  for (std::size_t i = 0; run_ && i < in_run_.size(); ++i) wanted_[in_run_[i]].amount = run_->amount(i);
  run_.reset();
  return next() == wanted_.end();
}

std::optional<Amount> AnswerKey::figure(std::size_t step, std::string_view name) const {
  for (const Wanted& wanted : wanted_)
    if (wanted.step == step && wanted.name == name) return wanted.amount;
  return std::nullopt;
}

}  // namespace netsplit::lesson

#include "web/model/dashboard/rule_answers.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <chrono>

#include "core/promql/rules/cases/promtool_export.h"
#include "web/base/words.h"

namespace netsplit::dashboard {

std::optional<RuleAnswers> RuleAnswers::of(std::string_view text) {
  auto parsed = promql::rules::parse_rule_file(text);
  auto* file = std::get_if<promql::rules::RuleFile>(&parsed);
  if (!file || file->count(promql::rules::Rule::Kind::alerting) == 0) return std::nullopt;
  RuleAnswers answers;
  answers.file_ = std::move(*file);
  return answers;
}

bool RuleAnswers::work() {
  using promql::rules::Rule;
  const std::size_t all = file_.count(Rule::Kind::alerting);
  if (explanations_.size() == all) return false;
  const auto end = std::chrono::steady_clock::now() + std::chrono::milliseconds(12);
  std::size_t number = 0;
  for (const promql::rules::RuleGroup& group : file_.groups)
    for (const Rule& rule : group.rules) {
      if (rule.kind != Rule::Kind::alerting || ++number <= explanations_.size()) continue;
      explanations_.push_back(explain_rule(group, rule, promql::rules::kUsualScrapeInterval));
      if (number == all || std::chrono::steady_clock::now() < end) continue;
      lines_ = {{Line::Kind::plain, trf("Trying rule {} of {}", number + 1, all)}};
      return true;
    }
  write_lines();
  return false;
}

void RuleAnswers::write_lines() {
  lines_ = {{Line::Kind::heading, promql::rules::ExplanationCounts(explanations_).text()},
            {Line::Kind::plain, promql::rules::explanation_premise(promql::rules::kUsualScrapeInterval)}};
  if (!not_exported_.empty())
    lines_.push_back(
        {Line::Kind::warning, trf("Not exported, because their cases are too long or other rules interfere: {}",
                                  fmt::to_string(fmt::join(not_exported_, ", ")))});
  for (const std::size_t i : promql::rules::gravest_first(explanations_)) {
    const promql::rules::Explanation& each = explanations_[i];
    lines_.push_back({Line::Kind::heading, trf("{}, line {}", each.rule.name, each.rule.line)});
    if (each.flaw)
      lines_.push_back({each.flaw->is_certain() ? Line::Kind::error : Line::Kind::warning, each.flaw->text()});
    for (std::string& line : each.lines()) lines_.push_back({Line::Kind::plain, std::move(line)});
  }
}

bool RuleAnswers::has_cases() const {
  return std::any_of(explanations_.begin(), explanations_.end(), [](const auto& each) { return !each.cases.empty(); });
}

std::string RuleAnswers::export_tests() {
  const std::string files[] = {kRulesFile};
  auto exported = promql::rules::export_tests(explanations_, file_.groups, files, promql::rules::kUsualScrapeInterval);
  not_exported_ = std::move(exported.left_out);
  write_lines();
  return std::move(exported.text);
}

std::string RuleAnswers::export_rules() const { return promql::rules::export_rules(file_.groups); }

}  // namespace netsplit::dashboard

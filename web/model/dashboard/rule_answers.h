#pragma once
#include <optional>
#include <string>
#include <vector>

#include "core/promql/rules/cases/explanation.h"

namespace netsplit::dashboard {

/// What each alerting rule of a dropped file does by itself, worked out a few rules a frame.
class RuleAnswers {
 public:
  static constexpr const char* kTestsFile = "alerts_test.yaml";
  static constexpr const char* kRulesFile = "alerts_test.rules.yaml";

  /// Nothing unless the text has alerting rules.
  static std::optional<RuleAnswers> of(std::string_view text);

  /// Does one frame's share. True while there is more.
  bool work();

  struct Line {
    enum class Kind : std::uint8_t { heading, error, warning, plain };
    Kind kind = Kind::plain;
    std::string text;
  };
  const std::vector<Line>& lines() const { return lines_; }
  bool has_cases() const;
  /// The text of kTestsFile. The rules that it lacks are then named among the lines.
  std::string export_tests();
  /// The text of kRulesFile, which the tests read.
  std::string export_rules() const;

 private:
  void write_lines();

  promql::rules::RuleFile file_;
  std::vector<promql::rules::Explanation> explanations_;
  std::vector<std::string> not_exported_;
  std::vector<Line> lines_;
};

}  // namespace netsplit::dashboard

#pragma once
#include "core/promql/rules/cases/explanation.h"

namespace netsplit::promql::rules {

/// The first line of each exported file.
inline constexpr std::string_view kExportMark = "# Written by netsplit alerts.\n";

struct ExportedTests {
  std::string text;
  std::size_t tests = 0;
  /// Rules whose cases are approximate, or come out differently beside the other rules.
  std::vector<std::string> left_out = {};
};

/// The cases as a file for `promtool test rules`. `groups`: all that the `rule_files` have.
ExportedTests export_tests(std::span<const Explanation> explanations, std::span<const RuleGroup> groups,
                           std::span<const std::string> rule_files, Millis interval);

/// A plain rule file without annotations, since promtool reads no manifests.
std::string export_rules(std::span<const RuleGroup> groups);

}  // namespace netsplit::promql::rules

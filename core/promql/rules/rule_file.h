#pragma once
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/promql/credentials.h"
#include "core/promql/parser.h"
#include "core/promql/rules/file_error.h"
#include "core/promql/rules/template.h"

namespace netsplit::promql::rules {

struct Rule {
  enum class Kind : std::uint8_t { recording, alerting };
  Kind kind = Kind::recording;
  std::string name;  ///< Of the recorded metric, or of the alert.
  Query query;
  Millis pending_for = 0;  ///< `for`
  Millis keep_firing_for = 0;
  std::map<std::string, Template> labels;  ///< With those of its group. A recording rule's are literals.
  std::map<std::string, Template> annotations;
  std::uint32_t line = 0;
  bool operator==(const Rule&) const = default;
};

/// Rules that are evaluated one after the other, for the same time. Safe to read from several threads.
struct RuleGroup {
  std::string name;
  Millis interval = 0;                 ///< 0: the server's.
  std::optional<Millis> query_offset;  ///< None: the server's.
  std::size_t limit = 0;               ///< Of the series or alerts of each rule; 0: none.
  std::vector<Rule> rules;
  bool operator==(const RuleGroup&) const = default;
};

struct RuleFile {
  std::vector<RuleGroup> groups;
  bool has_redacted_queries = false;  ///< Then they select other series than those of the file.
  bool lacks_values = false;          ///< A secret or an annotation was left out.
  std::size_t count(Rule::Kind kind) const;
};

/// Reads Prometheus' rule format, or Kubernetes manifests of which at least one is a PrometheusRule. Unless secrets are kept, the
/// result has no annotations, no comments, and "redacted" for the secrets in queries and labels.
OrFileError<RuleFile> parse_rule_file(std::string_view text, Secrets secrets = Secrets::removed);

}  // namespace netsplit::promql::rules

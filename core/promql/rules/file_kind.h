#pragma once
#include <cstdint>
#include <string_view>

namespace netsplit {
class Cursor;
}

namespace netsplit::promql::rules {

enum class FileKind : std::uint8_t {
  other,
  query_tests,     ///< Prometheus' `.test` language.
  unit_tests,      ///< promtool's.
  rules,           ///< Prometheus' rule format.
  rule_manifests,  ///< Kubernetes manifests with a PrometheusRule.
};

/// Tells files apart by their content. A file with a syntax error or a misspelled key mostly keeps its kind, so that its reader
/// can say what is wrong.
FileKind kind_of_file(std::string_view text);

/// Whether a text has an alert as Prometheus 1 wrote it: "ALERT name IF condition".
bool has_prometheus1_alert(std::string_view text);

/// Whether a manifest has the spec of a PrometheusRule, and a kind that is missing or almost that.
bool is_misspelled_rule_object(const Cursor& object);

/// Whether a text has manifests, and all of them are PrometheusRule objects.
bool has_only_rule_objects(std::string_view text);

}  // namespace netsplit::promql::rules

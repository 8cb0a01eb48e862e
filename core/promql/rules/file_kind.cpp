#include "core/promql/rules/file_kind.h"

#include <algorithm>
#include <functional>

#include "core/text/document.h"
#include "core/text/plain_text.h"
#include "core/text/words.h"

namespace netsplit::promql::rules {
namespace {

/// Whether a line passes the test, which sees it without its indentation.
bool any_line(std::string_view text, const std::function<bool(std::string_view)>& test) {
  while (!text.empty()) {
    text.remove_prefix(std::min(text.size(), text.find_first_not_of(" \t")));
    if (test(take_line(text))) return true;
  }
  return false;
}

bool is_query_test_command(std::string_view line) {
  const std::string_view command = line.substr(0, line.find_first_of(" \t"));
  line.remove_prefix(std::min(line.size(), line.find_first_not_of(" \t", command.size())));
  if (command == "load" || command == "load_with_nhcb") return !line.empty() && line[0] >= '0' && line[0] <= '9';
  return (command == "eval" || command.starts_with("eval_")) &&
         (line.starts_with("instant ") || line.starts_with("range from "));
}

template <class Test>
bool any_item(const std::vector<Cursor>& items, Test test) {
  return std::any_of(items.begin(), items.end(), test);
}

bool has_rule_object(const Cursor& object) {
  return is_misspelled_rule_object(object) || is_one_of(object["kind"].text(), "PrometheusRule PrometheusRuleList") ||
         any_item(object["items"].items(), has_rule_object);
}

bool has_other_object(const Cursor& object) {
  return !has_rule_object(object) || any_item(object["items"].items(), has_other_object);
}

bool has_unit_test(const Cursor& value) {
  return is_one_of(value.key(), "input_series alert_rule_test promql_expr_test") ||
         any_item(value.items(), has_unit_test);
}

bool has_rule(const Cursor& value) {
  return (value["expr"] && (value["alert"] || value["record"])) || any_item(value.items(), has_rule);
}

/// Whether a document is a rule, a group, or groups under a wrong key. Rules that lie deeper, as in the values of a Helm chart,
/// belong to another tool's format.
bool resembles_rule_file(const Cursor& document) {
  constexpr std::string_view kKeys[] = {"groups", "rules"};
  const auto is_group = [](const Cursor& item) { return static_cast<bool>(item["rules"]); };
  const auto holds_rules = [&](const Cursor& field) {
    return !nearest_name(field.key(), kKeys).empty() || (field.is_list() && any_item(field.items(), is_group));
  };
  return has_rule(document) && (document["expr"] || any_item(document.items(), holds_rules));
}

/// For a text without the keys that a file of tests or rules begins with. `documents` is empty after a syntax error.
FileKind kind_by_inner_keys(std::string_view text, const std::vector<Cursor>& documents) {
  if (any_item(documents, has_unit_test)) return FileKind::unit_tests;
  if (any_item(documents, resembles_rule_file)) return FileKind::rules;
  if (!documents.empty()) return FileKind::other;
  const auto begins_test = [](std::string_view line) {
    return line.starts_with("input_series:") || line.starts_with("- input_series:");
  };
  const auto begins_rule = [](std::string_view line) {
    return line.starts_with("- alert:") || line.starts_with("- record:");
  };
  if (any_line(text, begins_test)) return FileKind::unit_tests;
  return any_line(text, begins_rule) ? FileKind::rules : FileKind::other;
}

}  // namespace

bool is_misspelled_rule_object(const Cursor& object) {
  constexpr std::string_view kKind[] = {"PrometheusRule"};
  const Cursor spec = object["spec"];
  if (!spec["groups"] || !has_rule(spec)) return false;
  const Cursor kind = object["kind"];
  return !kind || (kind.text() != kKind[0] && !nearest_name(kind.text(), kKind).empty());
}

bool has_prometheus1_alert(std::string_view text) {
  const auto has_condition = [](std::string_view line) {
    return line.starts_with("IF ") || (line.starts_with("ALERT ") && line.find(" IF ") != std::string_view::npos);
  };
  // YAML may hold such lines as the value of a field, as a ConfigMap does.
  const bool at_top = text.starts_with("ALERT ") || text.find("\nALERT ") != std::string_view::npos;
  return at_top && any_line(text, has_condition);
}

FileKind kind_of_file(std::string_view text) {
  if (has_prometheus1_alert(text)) return FileKind::rules;
  const auto mentions = [&](std::string_view word) { return text.find(word) != std::string_view::npos; };
  const bool has_checks = mentions("alert_rule_test") || mentions("promql_expr_test") || mentions("input_series");
  const bool may_be_yaml =
      has_checks || mentions("rule_files") || mentions("groups") || mentions("PrometheusRule") || mentions("expr");
  const Document parsed = Document::yaml(may_be_yaml ? text : "", {.keeps_spelling = true});
  const bool damaged = parsed.error.has_value();
  const std::vector<Cursor> documents(parsed.values.begin(), parsed.values.end());
  const auto has_key = [&](const std::string& key) {
    if (damaged) return text.starts_with(key + ':') || mentions('\n' + key + ':') || mentions('"' + key + "\":");
    return any_item(documents, [&](const Cursor& document) { return document[key].yaml() != nullptr; });
  };
  // The server's own configuration has `rule_files`, too.
  const bool configuration = has_key("global") || has_key("scrape_configs") || has_key("alerting");
  if ((has_key("rule_files") && !configuration) || (has_key("tests") && has_checks)) return FileKind::unit_tests;
  if (damaged ? mentions("kind: PrometheusRule") : any_item(documents, has_rule_object))
    return FileKind::rule_manifests;
  if (has_key("groups") && !has_key("apiVersion")) return FileKind::rules;
  if (has_key("kind")) return FileKind::other;
  if (any_line(text, is_query_test_command)) return FileKind::query_tests;
  return has_key("apiVersion") ? FileKind::other : kind_by_inner_keys(text, documents);
}

bool has_only_rule_objects(std::string_view text) {
  const Document parsed = Document::yaml(text, {.keeps_spelling = true});
  return !parsed.values.empty() && !any_item(parsed.roots(), has_other_object);
}

}  // namespace netsplit::promql::rules

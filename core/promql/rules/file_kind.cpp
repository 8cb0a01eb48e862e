#include "core/promql/rules/file_kind.h"

#include <algorithm>
#include <functional>

#include "core/promql/rules/yaml_fields.h"
#include "core/text/plain_text.h"
#include "core/text/yaml_strings.h"

namespace netsplit::promql::rules {
namespace {

/// Whether a line passes the test, which sees it without its indentation.
bool any_line(std::string_view text, const std::function<bool(std::string_view)>& test) {
  while (!text.empty()) {
    text.remove_prefix(std::min(text.size(), text.find_first_not_of(" \t")));
    const std::string_view line = text.substr(0, text.find('\n'));
    if (test(line)) return true;
    text.remove_prefix(std::min(text.size(), line.size() + 1));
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

bool has_rule_object(const Yaml& object) {
  if (is_misspelled_rule_object(object)) return true;
  return std::any_of(object.items.begin(), object.items.end(), [](const Yaml& field) {
    return (field.key == "kind" && (field.text == "PrometheusRule" || field.text == "PrometheusRuleList")) ||
           (field.key == "items" && std::any_of(field.items.begin(), field.items.end(), has_rule_object));
  });
}

bool is_only_rules(const Yaml& object) {
  const Yaml* items = find_field(object, "items");
  return has_rule_object(object) && (!items || std::all_of(items->items.begin(), items->items.end(), is_only_rules));
}

bool has_unit_test(const Yaml& value) {
  return value.key == "input_series" || value.key == "alert_rule_test" || value.key == "promql_expr_test" ||
         std::any_of(value.items.begin(), value.items.end(), has_unit_test);
}

bool has_rule(const Yaml& value) {
  return (find_field(value, "expr") && (find_field(value, "alert") || find_field(value, "record"))) ||
         std::any_of(value.items.begin(), value.items.end(), has_rule);
}

/// Whether a document is a rule, a group, or groups under a wrong key. Rules that lie deeper, as in the values of a Helm chart,
/// belong to another tool's format.
bool resembles_rule_file(const Yaml& document) {
  constexpr std::string_view kKeys[] = {"groups", "rules"};
  const auto is_group = [](const Yaml& item) { return find_field(item, "rules") != nullptr; };
  const auto holds_rules = [&](const Yaml& field) {
    return !nearest_name(field.key, kKeys).empty() ||
           (field.shape == Yaml::Shape::list && std::any_of(field.items.begin(), field.items.end(), is_group));
  };
  return has_rule(document) &&
         (find_field(document, "expr") || std::any_of(document.items.begin(), document.items.end(), holds_rules));
}

/// For a text without the keys that a file of tests or rules begins with. `documents` is empty after a syntax error.
FileKind kind_by_inner_keys(std::string_view text, const std::vector<Yaml>& documents) {
  if (std::any_of(documents.begin(), documents.end(), has_unit_test)) return FileKind::unit_tests;
  if (std::any_of(documents.begin(), documents.end(), resembles_rule_file)) return FileKind::rules;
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

bool is_misspelled_rule_object(const Yaml& object) {
  constexpr std::string_view kKind[] = {"PrometheusRule"};
  const Yaml* spec = find_field(object, "spec");
  if (!spec || !find_field(*spec, "groups") || !has_rule(*spec)) return false;
  const Yaml* kind = find_field(object, "kind");
  return !kind || (kind->text != kKind[0] && !nearest_name(kind->text, kKind).empty());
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
  std::vector<Yaml> documents;
  const bool damaged =
      (has_checks || mentions("rule_files") || mentions("groups") || mentions("PrometheusRule") || mentions("expr")) &&
      parse_yaml_strings(text, documents).has_value();
  const auto has_key = [&](const std::string& key) {
    if (damaged) return text.starts_with(key + ':') || mentions('\n' + key + ':') || mentions('"' + key + "\":");
    return std::any_of(documents.begin(), documents.end(), [&](const Yaml& document) {
      return std::any_of(document.items.begin(), document.items.end(),
                         [&](const Yaml& field) { return field.key == key; });
    });
  };
  // The server's own configuration has `rule_files`, too.
  const bool configuration = has_key("global") || has_key("scrape_configs") || has_key("alerting");
  if ((has_key("rule_files") && !configuration) || (has_key("tests") && has_checks)) return FileKind::unit_tests;
  if (damaged ? mentions("kind: PrometheusRule") : std::any_of(documents.begin(), documents.end(), has_rule_object))
    return FileKind::rule_manifests;
  if (has_key("groups") && !has_key("apiVersion")) return FileKind::rules;
  if (has_key("kind")) return FileKind::other;
  if (any_line(text, is_query_test_command)) return FileKind::query_tests;
  return has_key("apiVersion") ? FileKind::other : kind_by_inner_keys(text, documents);
}

bool has_only_rule_objects(std::string_view text) {
  std::vector<Yaml> documents;
  return !parse_yaml_strings(text, documents) && !documents.empty() &&
         std::all_of(documents.begin(), documents.end(), is_only_rules);
}

}  // namespace netsplit::promql::rules

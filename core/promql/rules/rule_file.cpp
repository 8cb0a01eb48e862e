#include "core/promql/rules/rule_file.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "core/promql/rules/embedded_files.h"
#include "core/promql/rules/file_kind.h"
#include "core/promql/rules/yaml_fields.h"
#include "core/text/plain_text.h"

namespace netsplit::promql::rules {
namespace {

Query read_expression(const YamlFields& fields, const std::string& rule_name) {
  const std::string text = fields.required_text("expr");
  OrError<Query> query = parse_query(text);
  if (const auto* error = std::get_if<QueryError>(&query))
    refuse_at(fields.line("expr"),
              fmt::format("expr of {}: {}", in_quotes(rule_name), one_line(error->line(text), 500)), error->feature);
  return std::get<Query>(std::move(query));
}

void add_templates(std::span<const Yaml> entries, Rule::Kind kind, std::map<std::string, Template>& into) {
  for (const Yaml& entry : entries) {
    auto parsed = kind == Rule::Kind::alerting ? Template::parse(entry.text) : Template(entry.text);
    if (const auto* error = std::get_if<TemplateError>(&parsed))
      refuse_at(entry.line, fmt::format("template of {}: {}", in_quotes(entry.key), error->message));
    into[entry.key] = std::get<Template>(std::move(parsed));
  }
}

std::span<const Yaml> label_entries(const YamlFields& fields) {
  const std::span<const Yaml> entries = fields.entries("labels");
  for (const Yaml& entry : entries)
    if (entry.key == kNameLabel) refuse_at(entry.line, "found the label __name__, which a rule cannot set");
  return entries;
}

Rule read_rule(const Yaml& map, std::span<const Yaml> group_labels) {
  const YamlFields fields(map, "a rule",
                          {"record", "alert", "expr", "for", "keep_firing_for", "labels", "annotations"});
  const std::string record = fields.text("record");
  const std::string alert = fields.text("alert");
  if (record.empty() == alert.empty())
    refuse_at(map.line, fmt::format("found a rule with {}, expected one of them",
                                    record.empty() ? "neither record nor alert" : "both record and alert"));
  if (record.find_first_of("{}") != std::string::npos)
    refuse_field(*fields.find("record"), "a metric's name; labels go under labels");
  const std::string& name = record.empty() ? alert : record;
  Rule rule{.kind = record.empty() ? Rule::Kind::alerting : Rule::Kind::recording,
            .name = name,
            .query = read_expression(fields, name),
            .pending_for = fields.duration("for"),
            .keep_firing_for = fields.duration("keep_firing_for"),
            .line = map.line};
  add_templates(group_labels, rule.kind, rule.labels);
  add_templates(label_entries(fields), rule.kind, rule.labels);
  add_templates(fields.entries("annotations"), rule.kind, rule.annotations);
  const std::string_view for_alerts = rule.pending_for != 0       ? "for"
                                      : rule.keep_firing_for != 0 ? "keep_firing_for"
                                      : rule.annotations.empty()  ? ""
                                                                  : "annotations";
  if (rule.kind == Rule::Kind::recording && !for_alerts.empty())
    refuse_at(fields.line(for_alerts),
              fmt::format("found {} in a recording rule, expected it only in an alert", in_quotes(for_alerts)));
  return rule;
}

RuleGroup read_group(const Yaml& map, bool in_manifest) {
  constexpr std::size_t kMostGroupLabels = 100;  // Each rule gets a copy of them.
  // The operator's extra field is for Thanos, and has no effect on Prometheus.
  const YamlFields fields =
      in_manifest
          ? YamlFields(map, "a group",
                       {"name", "interval", "query_offset", "limit", "labels", "rules", "partial_response_strategy"})
          : YamlFields(map, "a group", {"name", "interval", "query_offset", "limit", "labels", "rules"});
  RuleGroup group{.name = fields.required_text("name"), .interval = fields.duration("interval")};
  if (fields.find("query_offset")) group.query_offset = fields.duration("query_offset");
  const double limit = fields.number("limit");
  if (!(limit > -1e9 && limit < 1e9) || limit != static_cast<int>(limit))
    refuse_field(*fields.find("limit"), "a whole number below a billion");
  group.limit = static_cast<std::size_t>(std::max(limit, 0.0));
  const std::span<const Yaml> labels = label_entries(fields);
  std::size_t label_bytes = 0;
  for (const Yaml& label : labels) label_bytes += label.key.size() + label.text.size();
  if (labels.size() > kMostGroupLabels || label_bytes > 100 * kMostGroupLabels)
    refuse_field(*fields.find("labels"), "at most 100 labels, of 10,000 bytes in all");
  for (const Yaml& rule : fields.list("rules")) group.rules.push_back(read_rule(rule, labels));
  return group;
}

void add_groups(const Yaml& map, bool in_manifest, RuleFile& file) {
  const YamlFields fields(map, in_manifest ? "a PrometheusRule's spec" : "a rule file", {"groups"});
  std::set<std::string> names;
  for (const Yaml& group : fields.list("groups")) {
    file.groups.push_back(read_group(group, in_manifest));
    if (!names.insert(file.groups.back().name).second)
      refuse_at(group.line, fmt::format("found a second group named {}, expected each name once",
                                        in_quotes(file.groups.back().name)));
  }
}

/// Returns how many PrometheusRule objects there were. The items of a typed list may leave out their kind.
std::size_t add_manifest(const Yaml& object, std::string_view default_kind, RuleFile& file) {
  const Yaml* kind_field = find_field(object, "kind");
  const std::string_view kind = kind_field ? std::string_view(kind_field->text) : default_kind;
  if (kind == "PrometheusRule") {
    const Yaml* spec = find_field(object, "spec");
    if (!spec) refuse_at(object.line, "found a PrometheusRule without \"spec\", expected its groups there");
    add_groups(*spec, true, file);
    return 1;
  }
  if (kind_field && is_misspelled_rule_object(object))
    refuse_field(*kind_field, "a kind of object; did you mean \"PrometheusRule\"?");
  const Yaml* items = find_field(object, "items");
  if (!items || !kind.ends_with("List")) return 0;
  std::size_t objects = 0;
  for (const Yaml& item : items->items) objects += add_manifest(item, kind.substr(0, kind.size() - 4), file);
  return objects;
}

/// The reader leaves out empty documents, but Prometheus counts them. `first` is the first one that is not empty.
bool follows_empty_document(std::string_view text, const Yaml& first) {
  int markers = 0;
  for (std::uint32_t line = 1; line <= first.line && !text.empty(); ++line) {
    markers += text.starts_with("---") ? 1 : 0;
    text.remove_prefix(std::min(text.find('\n'), text.size() - 1) + 1);
  }
  return markers > 1;
}

}  // namespace

std::size_t RuleFile::count(Rule::Kind kind) const {
  std::size_t total = 0;
  for (const RuleGroup& group : groups)
    for (const Rule& rule : group.rules) total += rule.kind == kind ? 1 : 0;
  return total;
}

OrFileError<RuleFile> parse_rule_file(std::string_view text) try {
  if (has_prometheus1_alert(text))
    return FileError{
        "found rules in the syntax of Prometheus 1 (ALERT ... IF ...), expected YAML with groups; give each rule "
        "the fields alert, expr and for",
        {}};
  RuleFile file;
  std::size_t plain = 0;
  std::size_t objects = 0;
  const std::vector<Yaml> documents = read_documents(text);
  for (const Yaml& document : documents) {
    const std::size_t groups_before = file.groups.size();
    if (find_field(document, "kind")) {
      objects += add_manifest(document, "", file);
    } else {
      if (plain == 0) refuse_outer_list(text, "groups");
      add_groups(document, false, file);
      ++plain;
    }
    // Manifests may be many, since Kubernetes reads them. A plain rule file goes to Prometheus as it is.
    if (plain > 0 && file.groups.size() > groups_before &&
        (&document != &documents.front() || follows_empty_document(text, document)))
      refuse_at(document.line,
                "found groups after the first YAML document, which is the only one that Prometheus loads; move them "
                "into the first document or into a file of their own");
  }
  if (!documents.empty() && plain + objects == 0)
    for (const std::string& embedded : embedded_files(documents, "groups", "a rule file or a PrometheusRule"))
      if (const std::vector<Yaml> inner = read_documents(embedded); !inner.empty())
        add_groups(inner.front(), false, file);
  return file;
} catch (const FileError& error) {
  return error;
}

}  // namespace netsplit::promql::rules

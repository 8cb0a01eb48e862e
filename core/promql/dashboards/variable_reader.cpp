#include "core/promql/dashboards/variable_reader.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "core/base/ascii.h"
#include "core/promql/credentials.h"
#include "core/promql/dashboards/variables.h"
#include "core/text/credentials.h"
#include "core/text/plain_text.h"

namespace netsplit::promql::dashboards {
namespace {

/// A variable before it is known whether a panel uses it.
struct DeclaredVariable {
  Variable variable;
  std::string problem = {};
  bool picks_source = false;
};

Cursor body_of(const Cursor& variable) { return variable["spec"].or_else(variable); }

/// "query", also for the kind QueryVariable of schema V2.
std::string type_of_variable(const Cursor& variable) {
  std::string type = lower_case(label_of(variable["kind"].or_else(variable["type"])));
  if (type.ends_with("variable")) type.resize(type.size() - 8);
  return type.empty() ? "query" : type;
}

/// Splits "a, b\,c, Text : value" at its commas.
std::vector<std::string> listed_options(std::string_view list) {
  std::vector<std::string> options(1);
  for (std::size_t i = 0; i < list.size() && options.size() <= kMaxOptions; ++i) {
    if (list.substr(i).starts_with("\\,"))
      options.back() += list[++i];
    else if (list[i] == ',')
      options.emplace_back();
    else
      options.back() += list[i];
  }
  for (std::string& option : options) {
    const std::size_t colon = option.rfind(" : ");
    option = without_secrets(trimmed(std::string_view(option).substr(colon == std::string::npos ? 0 : colon + 3)));
  }
  std::erase(options, "");
  return options;
}

std::string saved_value(const Cursor& value) {
  // Grafana's "auto" follows the width of the window. So does this, and it never is too short for a rate.
  return value.text().starts_with("$__auto") ? "$__rate_interval" : without_secrets(value.text());
}

void read_choice(const Cursor& body, Variable& variable) {
  const Cursor value = body["current"]["value"];
  for (const Cursor& item : value.items())
    if (variable.several.size() < kMaxOptions && !item.text().empty()) variable.several.push_back(saved_value(item));
  variable.chosen = variable.several.empty() ? saved_value(value) : option_for_several(variable);
  if (variable.several.size() < 2) variable.several.clear();
}

std::vector<std::string> fixed_options(const Cursor& body, std::string_view type, const Variable& variable) {
  const std::string query = without_secrets(body["query"].text());
  if (type == "constant") return {body["query"] ? query : variable.chosen};
  if (type == "textbox" || type == "text") return {variable.chosen.empty() ? query : variable.chosen};
  if (type == "switch")
    return {saved_value(body["disabledValue"].or_else(body["current"])),
            saved_value(body["enabledValue"].or_else(body["current"]))};
  std::vector<std::string> options = listed_options(query);
  if (options.empty())
    for (const Cursor& option : body["options"].items())
      if (option["value"].text() != Variable::kAll) options.push_back(saved_value(option["value"]));
  if (type == "interval" && body["auto"].is("true")) {
    std::erase(options, "auto");
    options.insert(options.begin(), "$__rate_interval");
  }
  if (options.size() > kMaxOptions)
    throw FileError(fmt::format("found more than {} options of the variable {}, expected fewer", kMaxOptions,
                                in_quotes(variable.name)));
  return options;
}

/// The reason if it cannot be asked.
std::string read_variable_query(const Cursor& body, const DataSources& sources, Variable& variable) {
  const Cursor query = body["query"];
  const std::string plugin = query["spec"] ? plugin_of_resource(query) : sources.plugin_of(body["datasource"]);
  if (!DataSources::answers_promql(plugin)) return "it asks the data source " + plugin;
  const Cursor text = query["spec"]["query"].or_else(query["spec"]["__legacyStringValue"]).or_else(query["query"]);
  const Cursor written = text.or_else(query);
  variable.query = query_in(written.text().empty() ? body["definition"] : written);
  if (variable.query.empty()) return "it has no query";
  variable.regex = without_secrets(body["regex"].text());
  return {};
}

Variable hidden_constant(const std::string& name, std::string_view value) {
  return {.name = name, .options = {std::string(value)}, .chosen = std::string(value), .hidden = true};
}

DeclaredVariable read_variable(const Cursor& json, const DataSources& sources) {
  const Cursor body = body_of(json);
  const std::string type = type_of_variable(json);
  DeclaredVariable declared{.variable = {.name = label_of(body["name"])}, .picks_source = type == "datasource"};
  Variable& variable = declared.variable;
  variable.multi = body["multi"].is("true");
  // Grafana lets a reader tick every value of such a variable, and All stands for that here.
  variable.offers_all = body["includeAll"].is("true") || (variable.multi && type == "query");
  if (body["includeAll"].is("true")) variable.all_value = without_secrets(body["allValue"].text());
  variable.hidden = body["hide"].text() == "2" || body["hide"].text() == "hideVariable" || type == "constant";
  read_choice(body, variable);
  if (declared.picks_source) {
    variable = hidden_constant(variable.name, "default");
  } else if (type != "query" && names_credential(variable.name)) {
    variable = hidden_constant(variable.name, kRedacted);
  } else if (type == "query") {
    declared.problem = read_variable_query(body, sources, variable);
    if (!declared.problem.empty()) set_options(variable, {});
  } else if (type == "custom" || type == "constant" || type == "interval" || type == "textbox" || type == "text" ||
             type == "switch") {
    if (body["current"].is(Cursor::Shape::text)) variable.chosen = saved_value(body["current"]);
    set_options(variable, fixed_options(body, type, variable));
  } else {
    declared.problem = fmt::format("variables of the type {} are not applied", type);
    set_options(variable, {});
  }
  return declared;
}

using NameSet = std::set<std::string, std::less<>>;

void note_references(std::string_view text, NameSet& names) {
  for (std::size_t at = 0; at < text.size(); ++at)
    if (const auto reference = reference_at(text, at)) names.emplace(reference->name);
}

/// Adds the variables that stand where a written value would be removed as a secret, as in `up{api_key="$account"}`.
void note_secret_references(std::string_view query, NameSet& names) {
  NameSet referenced;
  note_references(query, referenced);
  if (referenced.size() > kMaxVariables) return names.merge(referenced);
  for (const std::string& name : referenced) {
    constexpr std::string_view kProbe = "probeword";
    std::string filled;
    for (std::size_t at = 0; at < query.size();) {
      const auto reference = reference_at(query, at);
      filled += !reference ? query.substr(at, 1) : reference->name == name ? kProbe : "x";
      at = reference ? reference->end : at + 1;
    }
    const auto probes_in = [&](std::string_view text) {
      std::size_t count = 0;
      for (auto at = text.find(kProbe); at != std::string_view::npos; at = text.find(kProbe, at + 1)) ++count;
      return count;
    };
    if (probes_in(query_without_secrets(filled)) < probes_in(without_comments(filled))) names.insert(name);
  }
}

void redact_secret_variables(std::span<const Panel> panels, std::span<DeclaredVariable> declared) {
  NameSet secret;
  for (const Panel& panel : panels)
    for (const Target& target : panel.targets)
      for (const std::string* query : {&target.query, &target.true_query}) note_secret_references(*query, secret);
  for (const DeclaredVariable& each : declared) note_secret_references(each.variable.query, secret);
  for (DeclaredVariable& each : declared)
    if (each.variable.query.empty() && !each.picks_source && each.problem.empty() &&
        secret.contains(each.variable.name))
      each.variable = hidden_constant(each.variable.name, kRedacted);
}

NameSet used_names(std::span<const Panel> panels, std::span<const DeclaredVariable> declared) {
  NameSet used;
  for (const Panel& panel : panels) {
    used.insert(panel.repeat);
    for (const std::string* text : {&panel.title, &panel.row}) note_references(*text, used);
    for (const Target& target : panel.targets)
      for (const std::string* text : {&target.query, &target.true_query, &target.legend}) note_references(*text, used);
  }
  used.erase("");
  NameSet followed;
  for (bool grew = true; grew;) {
    grew = false;
    for (const DeclaredVariable& each : declared) {
      const Variable& variable = each.variable;
      if (!used.contains(variable.name) || !followed.insert(variable.name).second) continue;
      grew = true;
      for (const std::string* text : {&variable.query, &variable.regex, &variable.all_value})
        note_references(*text, used);
      for (const std::string& option : variable.options) note_references(option, used);
    }
  }
  return used;
}

/// Names each query that is malformed, and leaves its variable without values.
void drop_malformed_queries(Dashboard& dashboard) {
  // Any value will do for what is not known yet; this one is also a valid name.
  std::vector<Variable> filled = dashboard.variables;
  for (Variable& variable : filled)
    if (!variable.query.empty()) variable = {.name = variable.name, .chosen = "x"};
  for (Variable& variable : dashboard.variables) {
    const std::string why = variable.query.empty() ? "" : why_no_options(variable, filled);
    if (why.empty()) continue;
    dashboard.not_drawn.push_back(fmt::format("variable {}: {}", variable.name, one_line(why, 200)));
    variable.query.clear();
    variable.regex.clear();
    set_options(variable, {});
  }
}

}  // namespace

DataSources read_data_sources(const Cursor& inputs, std::span<const Cursor> variables) {
  DataSources sources;
  for (const Cursor& input : inputs.items())
    if (input["type"].text() == "datasource") sources.declare(input["name"].text(), label_of(input["pluginId"]));
  for (const Cursor& variable : variables) {
    const Cursor body = body_of(variable);
    if (type_of_variable(variable) == "datasource")
      sources.declare(body["name"].text(), label_of(body["pluginId"].or_else(body["query"])));
  }
  return sources;
}

void read_variables(const Cursor& inputs, std::span<const Cursor> variables, const DataSources& sources,
                    Dashboard& into) {
  std::vector<DeclaredVariable> declared;
  for (const Cursor& input : inputs.items()) {
    if (input["type"].text() != "constant") continue;
    const std::string name = label_of(input["name"]);
    const std::string value = saved_value(input["value"]);
    declared.push_back({hidden_constant(name, names_credential(name) ? kRedacted : std::string_view(value))});
  }
  if (const std::size_t count = declared.size() + variables.size(); count > kMaxVariables)
    throw FileError(fmt::format("found {} variables, expected at most {}", count, kMaxVariables));
  for (const Cursor& variable : variables) declared.push_back(read_variable(variable, sources));

  redact_secret_variables(into.panels, declared);
  NameSet used = used_names(into.panels, declared);
  for (DeclaredVariable& each : declared) {
    const bool is_used = used.erase(each.variable.name) > 0;  // Of two with one name, the first counts.
    if (!is_used && !each.picks_source && each.problem.empty()) each.problem = "no panel that is drawn uses it";
    if (!each.problem.empty())
      into.not_drawn.push_back(fmt::format("variable {}: {}", each.variable.name, each.problem));
    if (is_used) into.variables.push_back(std::move(each.variable));
  }
  drop_malformed_queries(into);
}

}  // namespace netsplit::promql::dashboards

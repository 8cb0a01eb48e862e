#include "core/protocols/prometheus/relabeling.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/ascii.h"
#include "core/promql/format.h"

namespace netsplit::prometheus {
namespace {

constexpr std::array<std::string_view, 10> kRelabelActions{"replace",   "keep",      "drop",      "keepequal",
                                                           "dropequal", "lowercase", "uppercase", "labelmap",
                                                           "labeldrop", "labelkeep"};

bool relabel_once(const RelabelStep& step, const promql::Regex& regex, TargetLabels& labels) {
  using Action = RelabelStep::Action;
  std::string value;
  for (const RelabelStep::Source& source : step.source_labels)
    value += (&source == step.source_labels.data() ? "" : step.separator) + labels[source.name];
  switch (step.action) {
    case Action::keep:
    case Action::drop: return regex.matches(value) == (step.action == Action::keep);
    case Action::keepequal:
    case Action::dropequal: return (labels[step.target_label] == value) == (step.action == Action::keepequal);
    case Action::replace:
      if (const auto expanded = regex.expand(value, step.replacement))
        labels[step.target_label] = expanded->substr(0, 1000);
      break;
    case Action::lowercase: labels[step.target_label] = lower_case(value); break;
    case Action::uppercase:
      for (char& c : value) c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
      labels[step.target_label] = value;
      break;
    case Action::labelmap:
      for (const auto& [name, text] : TargetLabels(labels))
        if (const auto mapped = regex.expand(name, step.replacement); mapped && !text.empty() && labels.size() < 1000)
          labels[*mapped] = text;
      break;
    case Action::labeldrop:
    case Action::labelkeep:
      std::erase_if(
          labels, [&](const auto& label) { return regex.matches(label.first) == (step.action == Action::labeldrop); });
      break;
  }
  return true;
}

}  // namespace

std::string label_name_of(std::string_view text) {
  std::string name(text);
  for (char& c : name) c = promql::is_name_character(c) ? c : '_';
  return name;
}

std::string_view RelabelStep::action_name() const { return kRelabelActions[static_cast<std::size_t>(action)]; }

void RelabelStep::Source::options(Options& o) { o.text("name", name, 1000, "The label's name."); }

void RelabelStep::options(Options& o) {
  o.one_of("action", action, kRelabelActions, "What it does, as in Prometheus.");
  o.list("source_labels", source_labels, 100, "The labels whose values are joined.");
  o.text("separator", separator, 100, "What joins them.");
  o.text("regex", regex, 16'384, "What the joined value must match.");
  o.text("target_label", target_label, 1000, "The label that is written or compared.");
  o.text("replacement", replacement, 1000, "Its new value.");
}

std::vector<RelabelStep> read_relabel_steps(const Cursor& configs) {
  std::vector<RelabelStep> steps;
  // One server stands for all shards, so the steps that choose a shard are skipped.
  std::vector<std::string> shard;
  for (const Cursor& config : configs.items()) {
    config.allow_only({"action", "source_labels", "sourceLabels", "separator", "regex", "modulus", "target_label",
                       "targetLabel", "replacement"},
                      "a relabelling step");
    RelabelStep step;
    step.target_label = config["target_label"].or_else(config["targetLabel"]).text();
    const std::vector<std::string> sources = config["source_labels"].or_else(config["sourceLabels"]).texts();
    const std::string action = config["action"] ? lower_case(config["action"].text()) : "replace";
    if (action == "hashmod") shard = {step.target_label};
    if (action == "hashmod" || (!shard.empty() && sources == shard)) continue;
    const auto known = std::find(kRelabelActions.begin(), kRelabelActions.end(), action) - kRelabelActions.begin();
    if (known == std::ssize(kRelabelActions))
      config["action"].expected("an action such as replace, keep, drop or labelmap");
    step.action = static_cast<RelabelStep::Action>(known);
    for (const std::string& name : sources) step.source_labels.push_back({name});
    if (config["separator"]) step.separator = config["separator"].text();
    if (config["regex"]) step.regex = config["regex"].text();
    if (config["replacement"]) step.replacement = config["replacement"].text();
    if (!Relabeler::compile({step})) config["regex"].refuse("found a regex that is not valid, expected RE2's syntax");
    steps.push_back(std::move(step));
  }
  return steps;
}

std::optional<Relabeler> Relabeler::compile(std::vector<RelabelStep> steps) {
  Relabeler relabeler;
  for (const RelabelStep& step : steps) {
    auto compiled = promql::Regex::compile(step.regex);
    if (!std::holds_alternative<promql::Regex>(compiled)) return std::nullopt;
    relabeler.regexes_.push_back(std::get<promql::Regex>(std::move(compiled)));
  }
  relabeler.steps_ = std::move(steps);
  return relabeler;
}

bool Relabeler::apply(TargetLabels& labels) const {
  for (std::size_t i = 0; i < steps_.size(); ++i)
    if (!relabel_once(steps_[i], regexes_[i], labels)) return false;
  return true;
}

bool Relabeler::drops_metric(std::string_view metric) const {
  const std::vector<RelabelStep::Source> by_name{{std::string(promql::kNameLabel)}};
  TargetLabels labels{{by_name[0].name, std::string(metric)}};
  bool drops = false;
  for (std::size_t i = 0; i < steps_.size(); ++i) {
    if (steps_[i].target_label == promql::kNameLabel) return false;
    if (steps_[i].source_labels == by_name && steps_[i].target_label.empty())
      drops = drops || !relabel_once(steps_[i], regexes_[i], labels);
  }
  return drops;
}

bool relabel(const Cursor& configs, TargetLabels& labels) {
  return Relabeler::compile(read_relabel_steps(configs)).value().apply(labels);
}

}  // namespace netsplit::prometheus

#include "core/lesson/setting_changes.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "core/scenario/settings.h"
#include "core/scenario/teaching/slider_field.h"
#include "core/text/words.h"

namespace netsplit::lesson {
namespace {

/// These have no effect on the run.
bool is_presentation(std::string_view parent, std::string_view field) {
  if (parent.empty()) return is_one_of(field, "title summary hint lesson figure incident gallery view measures");
  return field == "position" && parent.starts_with("/nodes/") && steps_to(parent).size() == 2;
}

/// Unlike patch_between, it takes a new object apart, and takes a list of another length as a whole.
void add_changes(const Datum& before, const Datum& after, const std::string& place, Patch& changes) {
  if (before == after) return;
  if (before.is_list() && after.is_list() && before.items.size() == after.items.size()) {
    for (std::size_t i = 0; i < after.items.size(); ++i)
      add_changes(before.items[i], after.items[i], place + '/' + std::to_string(i), changes);
    return;
  }
  const Datum& some = after.is_map() ? after : before;
  if ((before && !before.is_map()) || (after && !after.is_map()) || (some.items.empty() && !(before && after)))
    return changes.push_back(after ? Edit::set(place, after) : Edit::remove(place));
  const auto compare = [&](const std::string& key) {
    if (!is_presentation(place, key)) add_changes(before[key], after[key], place + pointer_step(key), changes);
  };
  for (const Datum& field : before.items)
    if (!after[field.key]) compare(field.key);
  for (const Datum& field : after.items) compare(field.key);
}

Patch changes_between(const ScenarioDocument& before, const ScenarioDocument& after) {
  Patch changes;
  if (before.text() != after.text()) add_changes(before.authored(), after.authored(), {}, changes);
  if (before.compares()) return changes;  // Its typed values are at other places.
  std::erase_if(changes, [&](const Edit& edit) {
    const ReadField::Typed& value = before.at(edit.place).value;
    return !std::holds_alternative<std::monostate>(value) && value == after.at(edit.place).value;
  });
  return changes;
}

/// Of a plain number, or of a duration in nanoseconds.
std::optional<double> magnitude_of(std::string_view text) {
  const std::string digits(text);
  char* end = nullptr;
  const double number = std::strtod(digits.c_str(), &end);
  if (!digits.empty() && *end == '\0') return number;
  const auto time = parse_duration(text);
  return time ? std::optional(static_cast<double>(time->count())) : std::nullopt;
}

bool is_among(std::string_view value, std::string_view values) {
  if (values.empty() || value == values) return true;
  const std::size_t dots = values.find("..");
  const std::string_view low = values.substr(0, dots);
  const std::string_view high = dots == std::string_view::npos ? low : values.substr(dots + 2);
  const auto amount = magnitude_of(value), least = magnitude_of(low), most = magnitude_of(high);
  return amount && (low.empty() || (least && *amount >= *least)) && (high.empty() || (most && *amount <= *most));
}

}  // namespace

bool is_at_or_below(std::string_view place, std::string_view rule) {
  if (rule.ends_with('*')) return place.starts_with(rule.substr(0, rule.size() - 1));
  return place.starts_with(rule) && (place.size() == rule.size() || place[rule.size()] == '/');
}

AllowedSettings::AllowedSettings(const LessonStep& step, const ScenarioDocument& document,
                                 const ScenarioDocument& own) {
  const auto find = [&](const std::string& path) {
    const auto place = place_of(document, path);
    return std::holds_alternative<std::string>(place) ? std::get<std::string>(place) : std::string();
  };
  for (const LessonSlider& slider : step.sliders)
    if (const auto value = slider_setting(own, slider.path); std::holds_alternative<std::string>(value))
      rules_.push_back({find(slider.path), std::to_string(slider.at_least) + ".." + std::to_string(slider.at_most),
                        std::get<std::string>(value)});
  if (step.goal) {
    for (const Setting& allowed : step.goal->may_change) rules_.push_back({find(allowed.path), allowed.value});
    for (const GoalAction& button : step.goal->actions)
      for (const Setting& setting : button.settings) {
        // A button that replaces a whole list or object does not open all that is in it.
        const Datum value = typed_datum(setting.value);
        if (!button.distractor && !value.is_list() && !value.is_map())
          remedies_.push_back({find(setting.path), value.text});
      }
  }
  for (const Rule& remedy : remedies_)
    if (!has_rule_for(remedy.place)) rules_.push_back({remedy.place, {}});
  std::erase_if(rules_, [](const Rule& rule) { return rule.place.empty(); });
}

bool AllowedSettings::allows(const Edit& change) const {
  return std::any_of(rules_.begin(), rules_.end(), [&](const Rule& rule) {
    const std::string& value = change.value.text;
    if (!is_at_or_below(change.place, rule.place)) return false;
    if (rule.slider_value.empty()) return is_among(value, rule.values);
    const std::string_view number = SliderField(value).number;
    return SliderField(rule.slider_value).with(number) == value && is_among(number, rule.values);
  });
}

bool AllowedSettings::has_rule_for(std::string_view place) const {
  return std::any_of(rules_.begin(), rules_.end(), [&](const Rule& rule) { return rule.place == place; });
}

bool AllowedSettings::is_remedy(const Edit& change) const {
  const std::string& value = change.value.text;
  return std::any_of(remedies_.begin(), remedies_.end(), [&](const Rule& remedy) {
    return remedy.place == change.place &&
           (remedy.values == value || (magnitude_of(remedy.values) && magnitude_of(value)));
  });
}

bool AllowedSettings::is_of_slider(const Edit& change) const {
  return std::any_of(rules_.begin(), rules_.end(),
                     [&](const Rule& rule) { return rule.place == change.place && !rule.slider_value.empty(); });
}

std::vector<std::string> AllowedSettings::names() const {
  std::vector<std::string> names;
  for (const Rule& rule : rules_) {
    std::string name = rule.place.substr(rule.place.rfind('/') + 1);
    if (!rule.values.empty()) name += " (" + rule.values + ')';
    if (std::find(names.begin(), names.end(), name) == names.end()) names.push_back(std::move(name));
  }
  return names;
}

std::string path_words(const ScenarioDocument& document, std::string_view place) {
  constexpr std::string_view kNodes = "/nodes/";
  const std::size_t end = place.starts_with(kNodes) ? place.find('/', kNodes.size()) : std::string_view::npos;
  if (end == std::string_view::npos) return std::string(place.substr(place.starts_with('/') ? 1 : 0));
  return document.authored().at(place.substr(0, end))["name"].text + std::string(place.substr(end));
}

Patch changes_of(const command::Set& set, const Scenario& run) {
  Patch changes;
  if (index_of(set.node) >= run.spec.hosts.size()) return changes;
  for (const std::size_t entry : run.document().entries_called(run.spec.hosts[index_of(set.node)].name))
    for (const Datum& option : typed_datum(set.config).items)
      add_changes({}, option, "/nodes/" + std::to_string(entry) + "/config/" + option.key, changes);
  return changes;
}

SettingChanges setting_changes(const ScenarioDocument& own, const LessonStep& step, const ScenarioDocument& run) {
  std::optional<AllowedSettings> allowed;
  std::optional<SettingChanges> best;
  const auto distance = [](const SettingChanges& c) { return std::pair(!c.refused.empty(), c.by_hand.size()); };
  const auto compare_with = [&](const GoalAction* button) {
    const std::vector<Setting> settings = settings_of(step, button);
    const auto offered = settings.empty() ? own : with_settings(own, settings);
    if (button && std::holds_alternative<InputError>(offered)) return;
    const auto* base = std::get_if<ScenarioDocument>(&offered);
    SettingChanges changes{.by_hand = changes_between(base ? *base : own, run)};
    if (button) changes.button = static_cast<std::size_t>(button - step.goal->actions.data());
    if (!allowed && !changes.by_hand.empty()) allowed.emplace(step, run, own);
    const auto refused = std::find_if(changes.by_hand.begin(), changes.by_hand.end(),
                                      [&](const Edit& edit) { return !allowed->allows(edit); });
    // What only this button would have changed is not the reader's change.
    if (button && refused != changes.by_hand.end() &&
        run.authored().at(refused->place) == own.authored().at(refused->place))
      return;
    if (refused != changes.by_hand.end()) changes.refused = refused->place.empty() ? "/" : refused->place;
    if (!best || distance(changes) < distance(*best)) best = std::move(changes);
  };
  compare_with(nullptr);
  for (std::size_t i = 0; step.goal && i < step.goal->actions.size() && !best->by_hand.empty(); ++i)
    if (!step.goal->actions[i].settings.empty()) compare_with(&step.goal->actions[i]);
  return *std::move(best);
}

}  // namespace netsplit::lesson

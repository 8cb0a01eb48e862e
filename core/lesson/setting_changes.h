#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/scenario/document/document.h"
#include "core/scenario/teaching/lesson.h"

// Which settings a reader has changed in a step, and which of them its goal allows.
namespace netsplit::lesson {

/// The settings of the step's sliders and right buttons, and its goal's `may_change`, which may also limit the former.
class AllowedSettings {
 public:
  /// The paths are looked up in `document`. `own` has the sliders' values in the lesson's own units.
  AllowedSettings(const LessonStep& step, const ScenarioDocument& document, const ScenarioDocument& own);
  AllowedSettings(const LessonStep& step, const ScenarioDocument& document)
      : AllowedSettings(step, document, document) {}

  bool allows(const Edit& change) const;
  /// Whether `may_change` or a slider names this place, and so decides which values it may have.
  bool has_rule_for(std::string_view place) const;
  /// Whether a right button makes this change, if perhaps by another amount. Another word or text is another idea.
  bool is_remedy(const Edit& change) const;
  bool is_of_slider(const Edit& change) const;
  /// The last step of each path, once, with its limits: "mtu", "timeout (1s..2s)".
  std::vector<std::string> names() const;

 private:
  struct Rule {
    std::string place;
    std::string values;             ///< As in LessonGoal::may_change.
    std::string slider_value = {};  ///< Of a slider: its own value, of which only the number may change.
  };
  std::vector<Rule> rules_;
  std::vector<Rule> remedies_;  ///< Each with its button's value.
};

/// Both are JSON pointers, and `rule` may end in "*".
bool is_at_or_below(std::string_view place, std::string_view rule);
/// The pointer with the name of a node in place of its number: "router/config/mtu".
std::string path_words(const ScenarioDocument& document, std::string_view place);
/// The changes that this command makes, as if the scenario had them. One for each value.
Patch changes_of(const command::Set& set, const Scenario& run);

struct SettingChanges {
  std::optional<std::size_t> button;  ///< The goal's action whose settings the run has.
  Patch by_hand;                      ///< What differs besides. One edit for each value.
  std::string refused;                ///< The place of the first of these that the goal does not allow.

  bool empty() const { return !button && by_hand.empty(); }
};
/// Compares a run with the lesson's `own` text. Wording, pictures and another spelling of the same value are no change.
SettingChanges setting_changes(const ScenarioDocument& own, const LessonStep& step, const ScenarioDocument& run);

}  // namespace netsplit::lesson

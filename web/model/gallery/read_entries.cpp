#include "web/model/gallery/read_entries.h"

#include <algorithm>
#include <set>

#include "core/scenario/built_in/built_in.h"
#include "core/scenario/built_in/editions.h"
#include "core/scenario/document/document.h"
#include "core/scenario/loading/outline.h"
#include "core/scenario/teaching/lesson.h"
#include "core/scenario/teaching/listing.h"
#include "web/base/format.h"
#include "web/base/markdown.h"
#include "web/model/gallery/lesson_lists.h"

namespace netsplit {
namespace {

constexpr int kMinutesOfExercise = 45;

GalleryEntry entry_of(const ScenarioSummary& scenario, bool offers_lesson) {
  GalleryEntry e;
  e.name = scenario.name;
  e.topic = e.name.substr(0, e.name.find('/'));
  e.title = scenario.title.empty() ? title_case(e.name.substr(e.name.find('/') + 1)) : std::string(scenario.title);
  e.summary = scenario.summary;
  e.breaks = scenario.breaks;
  e.is_exercise = scenario.is_exercise;
  if (e.is_exercise) e.minutes = kMinutesOfExercise;
  if (scenario.steps == 0) return e;
  e.questions = scenario.questions;
  if (!offers_lesson) return e;
  e.minutes = scenario.minutes;
  e.next = scenario.next;
  e.steps = e.first_steps = scenario.steps;
  return e;
}

/// The names of all fields below this one, each once.
void add_names(const Datum& settings, std::set<std::string>& names) {
  for (const Datum& field : settings.items) {
    names.insert(field.key);
    add_names(field, names);
  }
}

void add_words(GalleryEntry& e, const Scenario& scenario) {
  const Lesson& lesson = *scenario.lesson;
  const auto add = [&](const std::string& text) { e.words += ' ' + plain_text(text); };
  for (const std::string& what : lesson.teaches) e.keywords += ' ' + plain_text(what);
  for (const std::string& term : lesson.terms) e.keywords += ' ' + term;
  e.other_words += ' ' + lesson.keywords;
  std::set<std::string> settings;
  for (const LessonStep& step : lesson.steps) {
    add(step.title + ' ' + step.text);
    if (step.question) add(step.question->ask + ' ' + step.question->explain);
    if (!step.goal) continue;
    add(step.goal->say + ' ' + step.goal->done);
    for (const GoalAction& button : step.goal->actions) {
      add(button.label);
      for (const Setting& setting : button.settings) settings.insert(setting.path.substr(setting.path.rfind('/') + 1));
    }
  }
  add(lesson.verdict);
  for (const Datum& node : scenario.document().written("/nodes").items) add_names(node["config"], settings);
  for (const std::string& name : settings) e.words += ' ' + name;
}

}  // namespace

std::vector<GalleryEntry> built_in_entries(const std::function<bool(std::string_view scenario)>& is_begun) {
  const auto index = scenario_index();
  const auto listings = builtin_listings();
  std::vector<GalleryEntry> entries;
  for (const ScenarioSummary& first : index) {
    if (!first_part_of(first.name).empty()) continue;
    const ScenarioSummary* second = find_summary(second_part_of(first.name));
    const auto entry_of_part = [&](const ScenarioSummary& part) {
      const Listing& listing = listings[static_cast<std::size_t>(&part - index.data())].listing;
      GalleryEntry e = entry_of(part, listing.quiz || is_begun(first.name) || (second && is_begun(second->name)));
      e.is_example = part.steps > 0 && !is_in_course(part.name);
      e.is_superseded = part.steps > 0 && !listing.superseded_by.empty();
      return e;
    };
    entries.push_back(entry_of_part(first));
    if (second) join_parts(entries.back(), entry_of_part(*second));
  }
  arrange_by_course(entries);
  return entries;
}

void read_lesson_words(GalleryEntry& entry) {
  entry.has_words = true;
  for (const std::string& part : {entry.name, entry.second_part}) {
    if (part.empty()) continue;
    const auto outline = load_outline(text_in_edition(part, kEdition), part);
    const auto* scenario = std::get_if<Scenario>(&outline);
    if (scenario && scenario->lesson) add_words(entry, *scenario);
  }
}

GalleryEntry own_entry(const Scenario& scenario) {
  ScenarioSummary summary{.name = scenario.name,
                          .title = scenario.title,
                          .summary = scenario.summary,
                          .breaks = !scenario.expected.broken.empty(),
                          .is_exercise = scenario.is_exercise() || scenario.challenge};
  const Lesson* lesson = scenario.lesson.get();
  if (lesson) {
    summary.next = lesson->next;
    summary.minutes = lesson->minutes;
    summary.steps = static_cast<int>(lesson->steps.size());
    summary.questions = static_cast<int>(std::count_if(
        lesson->steps.begin(), lesson->steps.end(), [](const LessonStep& step) { return step.question.has_value(); }));
  }
  GalleryEntry e = entry_of(summary, true);
  if (lesson) add_words(e, scenario);
  e.has_words = true;
  return e;
}

}  // namespace netsplit

// Reads the gallery's scenarios, and how far the reader is in each.
#include <algorithm>
#include <chrono>
#include <cmath>
#include <utility>

#include "core/scenario/listing.h"
#include "core/scenario/outline.h"
#include "scenarios_embedded.h"
#include "web/base/format.h"
#include "web/base/own_scenarios.h"
#include "web/model/gallery/find_entry.h"
#include "web/model/incident/incident_game.h"
#include "web/model/lesson/lesson_words.h"
#include "web/views/gallery/gallery.h"

namespace netsplit {
namespace {

GalleryEntry entry_of(const Scenario& scenario, bool begun) {
  GalleryEntry e;
  e.name = scenario.name;
  e.topic = e.name.substr(0, e.name.find('/'));
  e.title = scenario.title.empty() ? title_case(e.name.substr(e.name.find('/') + 1)) : scenario.title;
  e.summary = scenario.summary;
  e.breaks = !scenario.expected.broken.empty();
  constexpr int kMinutesOfExercise = 45;
  e.is_exercise = scenario.is_exercise() || scenario.challenge;
  if (e.is_exercise) e.minutes = kMinutesOfExercise;
  if (!scenario.lesson) return e;
  const Listing listing = listing_of(e.name);
  e.is_example = e.topic != kOwnTopic && !is_in_course(e.name);
  e.is_superseded = !listing.superseded_by.empty();
  const Lesson& lesson = *scenario.lesson;
  for (const std::string& what : lesson.teaches) e.keywords += plain_lesson_text(what) + ' ';
  for (const std::string& term : lesson.terms) e.keywords += term + ' ';
  if (listing.quiz || begun) {
    e.minutes = lesson.minutes;
    e.next = lesson.next;
    e.steps = e.first_steps = static_cast<int>(lesson.steps.size());
  }
  for (const LessonStep& step : lesson.steps) {
    e.words += step.title + ' ' + plain_lesson_text(step.text) + ' ';
    if (step.question) e.words += plain_lesson_text(step.question->ask) + ' ';
    if (step.goal) e.words += plain_lesson_text(step.goal->say) + ' ';
    e.questions += step.question ? 1 : 0;
  }
  e.words += plain_lesson_text(lesson.verdict);
  return e;
}

}  // namespace

void Gallery::add(std::string_view text, std::string_view name, std::string_view title) {
  // The page loads the code of a large family only when a picture or a run needs it.
  auto loaded = name.starts_with(kOwnScenarios) ? load_scenario(text, name) : load_outline(text, name);
  GalleryEntry e;
  if (auto* scenario = std::get_if<Scenario>(&loaded)) {
    const auto has_progress = [&](std::string_view part) {
      return !part.empty() && !kept_(place_of_lesson(std::string(part))).empty();
    };
    e = entry_of(*scenario, has_progress(name) || has_progress(other_part_of(name)));
    scenarios_[e.name] = std::make_shared<const Scenario>(std::move(*scenario));
  } else {
    e.name = e.title = name;
    e.topic = e.name.substr(0, e.name.find('/'));
    e.error = std::get<InputError>(loaded).line();
  }
  if (!title.empty()) e.title = title;
  if (const auto first = find_entry(entries_, first_part_of(name)))
    join_parts(entries_[*first], e);
  else
    entries_.push_back(std::move(e));
}

/// Reads the reader's own scenarios. They come first, most recently changed first. A changed scenario gets a new
/// picture.
void Gallery::read_own() {
  std::erase_if(entries_, [](const GalleryEntry& e) { return e.topic == kOwnTopic; });
  const auto built_in = static_cast<std::ptrdiff_t>(entries_.size());
  keeps_own_ = !kept_(std::string(kOwnScenarios)).empty();
  const std::string all = kept_(std::string(kOwnTopic));
  for (std::string_view list = all; !list.empty();) {
    const std::string_view line = list.substr(0, list.find('\n'));
    list.remove_prefix(std::min(list.size(), line.size() + 1));
    const std::size_t tab = line.find('\t');
    if (tab == std::string_view::npos) continue;
    const std::string name = std::string(kOwnScenarios) + std::string(line.substr(0, tab));
    const std::string text = kept_(name);
    if (const auto known = scenarios_.find(name); known != scenarios_.end() && known->second->text != text)
      pictures_.erase(name);
    add(text, name, line.substr(tab + 1));
  }
  std::rotate(entries_.begin(), entries_.begin() + built_in, entries_.end());
}

PartProgress Gallery::progress_in(const std::string& scenario) {
  const auto found = scenarios_.find(scenario);
  if (found == scenarios_.end() || !found->second->lesson) return {};
  // Progress in one of the reader's own lessons is stored under its short name.
  const bool own = scenario.starts_with(kOwnScenarios);
  const std::string kept = kept_(place_of_lesson(own ? scenario.substr(kOwnScenarios.size()) : scenario));
  const auto progress = LessonProgress::from_text(kept, *found->second->lesson, scenario);
  return {progress.step, progress.furthest};
}

/// Reads on for about so long. True when all are read.
bool Gallery::read_built_in(double seconds) {
  const auto begin = std::chrono::steady_clock::now();
  const auto all = embedded_scenarios();
  if (read_ == 2 * all.size()) return true;
  // Second parts join their first ones, so they have a pass of their own.
  for (; read_ < 2 * all.size(); ++read_) {
    if (std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count() > seconds) return false;
    const EmbeddedScenario& embedded = all[read_ % all.size()];
    if (first_part_of(embedded.name).empty() == (read_ < all.size())) add(embedded.text, embedded.name);
  }
  arrange_by_map(entries_);
  return true;
}

void Gallery::read() {
  stale_ = false;
  read_built_in(HUGE_VAL);
  read_own();
  for (GalleryEntry& e : entries_)
    if (e.has_lesson()) set_progress(e, progress_in(e.name), progress_in(e.second_part));
  last_lesson_ = kept_(kLastLesson);
  followed_ = find_path(kept_(kPathPlace));
  tiles_ = map_of(entries_);
  groups_ = course_groups(tiles_, entries_);
  const std::vector<std::size_t>& outages = groups_.back().entries;
  for (const std::size_t i : outages) entries_[i].downtime = kept_downtime(kept_(place_of_incident(entries_[i].name)));
  const auto unplayed =
      std::find_if(outages.begin(), outages.end(), [&](std::size_t i) { return !entries_[i].downtime; });
  offers_ = gallery_offers(entries_[unplayed == outages.end() ? outages.front() : *unplayed].name);
  tile_ = nullptr;
  tour_ = recommend_on(tour_path(), entries_);
  find();
}

}  // namespace netsplit

// Reads the gallery's scenarios, and how far the reader is in each.
#include <algorithm>
#include <chrono>
#include <cmath>
#include <utility>

#include "core/base/leading_number.h"
#include "core/scenario/built_in/built_in.h"
#include "core/scenario/built_in/editions.h"
#include "core/scenario/loading/outline.h"
#include "web/base/own_scenarios.h"
#include "web/model/gallery/kept_downtime.h"
#include "web/model/gallery/read_entries.h"
#include "web/model/lesson/lesson_progress.h"
#include "web/model/lesson/skipped_tasks.h"
#include "web/views/gallery/gallery.h"

namespace netsplit {

void Gallery::add_own(const std::string& name, std::string_view title) {
  const std::string text = kept_(name);
  if (const auto known = own_.find(name); known != own_.end() && known->second->text != text) {
    pictures_.erase(name);
    own_.erase(known);
  }
  auto loaded = load_scenario(text, name);
  GalleryEntry e;
  if (auto* scenario = std::get_if<Scenario>(&loaded)) {
    e = own_entry(*scenario);
    own_[name] = std::make_shared<const Scenario>(std::move(*scenario));
  } else {
    e.name = e.title = name;
    e.topic = kOwnTopic;
    e.has_words = true;
    // A player may only lack one of its families, so it leaves the verdict to the workbench.
    if (has_all_scenario_texts())
      e.error = std::get<InputError>(loaded).line();
    else
      platform_.need_workbench();
  }
  if (!title.empty()) e.title = title;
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
    add_own(std::string(kOwnScenarios) + std::string(line.substr(0, tab)), line.substr(tab + 1));
  }
  std::rotate(entries_.begin(), entries_.begin() + built_in, entries_.end());
}

PartProgress Gallery::progress_in(const std::string& scenario) const {
  if (scenario.empty()) return {};
  const auto own = own_.find(scenario);
  // Progress in one of the reader's own lessons is stored under its short name.
  const std::string name = own != own_.end() ? scenario.substr(kOwnScenarios.size()) : scenario;
  const std::string kept = kept_(place_of_lesson(name));
  if (kept.empty()) return {};
  std::shared_ptr<const Lesson> lesson;
  if (own != own_.end()) {
    lesson = own->second->lesson;
  } else if (has_all_scenario_texts()) {
    const auto outline = load_outline(text_in_edition(scenario, kEdition), scenario);
    if (const auto* loaded = std::get_if<Scenario>(&outline)) lesson = loaded->lesson;
  }
  const int steps = lesson ? static_cast<int>(lesson->steps.size()) : find_summary(scenario)->steps;
  const LessonProgress progress =
      lesson ? LessonProgress::from_text(kept, *lesson, scenario) : LessonProgress::position_in(kept, steps);
  // A lesson in which a task was skipped is not done, and goes on there.
  if (const std::string skipped = kept_(place_of_skipped(name)); !skipped.empty() && progress.furthest >= steps)
    return {std::clamp(leading_number(skipped), 0, steps - 1), steps - 1};
  return {progress.step, progress.furthest};
}

void Gallery::read_words(double seconds) {
  const auto begin = std::chrono::steady_clock::now();
  for (GalleryEntry& e : entries_) {
    if (e.has_words) continue;
    read_lesson_words(e);
    if (std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count() > seconds) return;
  }
}

void Gallery::refresh() {
  if (stale_) read();
  if (has_all_scenario_texts())
    read_words(HUGE_VAL);
  else if (!entries_.empty())
    platform_.need_workbench();
}

void Gallery::read() {
  stale_ = false;
  if (entries_.empty())
    entries_ =
        built_in_entries([&](std::string_view part) { return !kept_(place_of_lesson(std::string(part))).empty(); });
  read_own();
  for (GalleryEntry& e : entries_)
    if (e.has_lesson()) set_progress(e, progress_in(e.name), progress_in(e.second_part));
  last_lesson_ = kept_(kLastLesson);
  followed_ = find_path(kept_(kPathPlace));
  lists_ = lesson_lists(entries_);
  groups_ = course_groups(entries_);
  examples_ = example_groups(entries_);
  const std::vector<std::size_t>& outages = groups_.back().entries;
  for (const std::size_t i : outages) entries_[i].downtime = kept_downtime(kept_(place_of_incident(entries_[i].name)));
  const auto unplayed =
      std::find_if(outages.begin(), outages.end(), [&](std::size_t i) { return !entries_[i].downtime; });
  offers_ = gallery_offers(entries_[unplayed == outages.end() ? outages.front() : *unplayed].name);
  shown_ = {};
  tour_ = recommend_on(tour_path(), entries_);
  find();
}

}  // namespace netsplit

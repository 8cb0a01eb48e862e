#include "web/model/gallery/paths.h"

#include <algorithm>
#include <memory>

#include "core/base/sort_stably.h"
#include "core/scenario/built_in/built_in.h"
#include "core/scenario/teaching/lesson.h"
#include "core/scenario/teaching/listing.h"
#include "web/base/words.h"
#include "web/model/gallery/find_entry.h"

namespace netsplit {
namespace {

constexpr LearningPath kPaths[] = {
    {kLearningPaths[0], later("The course"), later("All lessons, in the order of a course.")},
    {kLearningPaths[1], later("For people on call"), later("What takes systems down, and what brings them back.")},
    {kLearningPaths[2], later("Interview questions"), later("Common questions, each answered by a run.")},
    {kLearningPaths[3], later("The tour"), later("The main ideas of distributed systems, in about an hour.")},
};
static_assert(std::size(kPaths) == std::size(kLearningPaths));

/// The lesson that follows the last part of a lesson, whose file names `own`.
std::string_view lesson_after(const LearningPath* path, std::string_view part, std::string_view own) {
  const std::string_view next = path ? next_on(*path, part) : std::string_view();
  return next.empty() ? own : next;
}

}  // namespace

std::span<const LearningPath> learning_paths() { return kPaths; }
const LearningPath& course_path() { return kPaths[0]; }
const LearningPath& tour_path() { return kPaths[3]; }

const LearningPath* find_path(std::string_view id) {
  const auto* found =
      std::find_if(std::begin(kPaths), std::end(kPaths), [&](const LearningPath& p) { return p.id == id; });
  return found == std::end(kPaths) ? nullptr : found;
}

std::vector<PathChapter> chapters_of(const LearningPath& path) {
  std::vector<std::pair<const Listing::PathPosition*, std::string_view>> lessons;
  for (const ListedScenario& scenario : builtin_listings())
    for (const Listing::PathPosition& position : scenario.listing.paths)
      if (position.path == path.id) lessons.emplace_back(&position, scenario.name);
  sort_stably(lessons, [](const auto& a, const auto& b) { return a.first->order < b.first->order; });
  std::vector<PathChapter> chapters;
  for (const auto& [position, name] : lessons) {
    if (chapters.empty() || chapters.back().title != position->chapter)
      chapters.push_back({position->chapter, {}, position->order});
    chapters.back().lessons.push_back(name);
  }
  return chapters;
}

std::vector<std::string_view> lessons_of(const LearningPath& path) {
  std::vector<std::string_view> all;
  for (const PathChapter& chapter : chapters_of(path))
    all.insert(all.end(), chapter.lessons.begin(), chapter.lessons.end());
  return all;
}

std::string_view next_on(const LearningPath& path, std::string_view lesson) {
  const std::vector<std::string_view> all = lessons_of(path);
  const auto found = std::find(all.begin(), all.end(), lesson);
  return all.end() - found < 2 ? std::string_view() : found[1];
}

void lead_along(const LearningPath* path, Scenario& scenario) {
  if (!scenario.lesson) return;
  std::string_view next = second_part_of(scenario.name);
  if (next.empty()) next = lesson_after(path, scenario.name, scenario.lesson->next);
  if (next == scenario.lesson->next) return;
  auto lesson = std::make_shared<Lesson>(*scenario.lesson);
  lesson->next = next;
  scenario.lesson = std::move(lesson);
}

std::string title_of(std::string_view scenario) {
  const ScenarioSummary* found = find_summary(scenario);
  return std::string(found && !found->title.empty() ? found->title : scenario);
}

std::vector<GallerySection> sections_of(const LearningPath& path, std::span<const GalleryEntry> entries) {
  std::vector<GallerySection> sections;
  for (const PathChapter& chapter : chapters_of(path)) {
    GallerySection& section = sections.emplace_back();
    section.title = tr(chapter.title);
    for (const std::string_view name : chapter.lessons)
      if (const auto entry = find_entry(entries, name)) section.entries.push_back(*entry);
  }
  return sections;
}

std::optional<Recommendation> recommend_on(const LearningPath& path, std::span<const GalleryEntry> entries) {
  using Why = Recommendation::Why;
  std::optional<std::size_t> first;
  bool begun = false;
  for (const std::string_view name : lessons_of(path)) {
    const auto entry = find_entry(entries, name);
    if (!entry) continue;
    if (entries[*entry].begun()) return Recommendation{Why::go_on, *entry};
    begun = begun || entries[*entry].finished();
    if (!first && entries[*entry].has_lesson() && !entries[*entry].finished()) first = entry;
  }
  if (!first) return std::nullopt;
  return Recommendation{begun ? Why::next : Why::start, *first};
}

std::optional<Recommendation> recommend(std::span<const GalleryEntry> entries, std::string_view last,
                                        const LearningPath* followed) {
  using Why = Recommendation::Why;
  const auto is_open = [&](std::size_t i) {
    return entries[i].topic != tour_path().id && entries[i].has_lesson() && !entries[i].finished();
  };
  if (const auto touched = find_entry(entries, last)) {
    const GalleryEntry& e = entries[*touched];
    if (e.begun() && is_open(*touched)) return Recommendation{Why::go_on, *touched};
    const auto next =
        find_entry(entries, lesson_after(followed, e.second_part.empty() ? e.name : e.second_part, e.next));
    if (e.finished() && next && is_open(*next))
      return Recommendation{entries[*next].begun() ? Why::go_on : Why::next, *next};
  }
  for (std::size_t i = 0; i < entries.size(); ++i)
    if (entries[i].begun() && is_open(i)) return Recommendation{Why::go_on, i};
  return std::nullopt;
}

}  // namespace netsplit

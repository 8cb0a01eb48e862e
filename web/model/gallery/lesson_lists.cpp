#include "web/model/gallery/lesson_lists.h"

#include <algorithm>
#include <map>
#include <utility>

#include "core/base/sort_stably.h"
#include "web/base/own_scenarios.h"
#include "web/base/words.h"
#include "web/model/gallery/find_entry.h"

namespace netsplit {
namespace {

/// Each 10,000 of a chapter's order is one part. The last takes all that follows.
constexpr const char* kCourseParts[] = {later("From one server to many"), later("What gets hard"), later("The toolkit"),
                                        later("Foundations")};
constexpr std::int64_t kOrdersInPart = 10'000;

void add_list(std::vector<LessonList>& lists, LessonList list, std::span<const GalleryEntry> entries) {
  for (const GallerySection& section : list.sections)
    for (const std::size_t i : section.entries) {
      ++list.cards;
      list.done += entries[i].finished() ? 1u : 0u;
      list.minutes += entries[i].minutes;
    }
  if (list.cards > 0) lists.push_back(std::move(list));
}

}  // namespace

std::vector<LessonList> lesson_lists(std::span<const GalleryEntry> entries) {
  std::vector<LessonList> lists;
  for (const LearningPath& path : learning_paths())
    if (&path != &course_path())
      add_list(lists, {"path." + std::string(path.id), tr(path.title), &path, sections_of(path, entries)}, entries);
  GallerySection own{tr("My scenarios"), {}};
  for (std::size_t i = 0; i < entries.size(); ++i)
    if (entries[i].topic == kOwnTopic) own.entries.push_back(i);
  add_list(lists, {"own", own.title, nullptr, {own}}, entries);
  return lists;
}

std::vector<GallerySection> course_groups(std::span<const GalleryEntry> entries) {
  std::vector<GallerySection> groups = sections_of(tour_path(), entries);
  for (const char* part : kCourseParts) groups.push_back({tr(part), {}});
  groups.push_back({tr("Real outages"), {}});
  for (const PathChapter& chapter : chapters_of(course_path())) {
    const auto part = std::min(static_cast<std::size_t>(chapter.order / kOrdersInPart), std::size(kCourseParts) - 1);
    for (const std::string_view name : chapter.lessons) {
      const auto entry = find_entry(entries, name);
      if (entry && entries[*entry].topic == "on_call") groups.back().entries.push_back(*entry);
      if (entry && entries[*entry].topic == "course") groups[1 + part].entries.push_back(*entry);
    }
  }
  return groups;
}

std::vector<GallerySection> example_groups(std::span<const GalleryEntry> entries) {
  std::map<std::string, std::vector<std::size_t>> families;
  for (std::size_t i = 0; i < entries.size(); ++i)
    if (entries[i].is_example && !entries[i].is_superseded) families[entries[i].topic].push_back(i);
  std::vector<GallerySection> groups;
  for (auto& [topic, members] : families) {
    sort_stably(members, [&](std::size_t a, std::size_t b) { return entries[a].title < entries[b].title; });
    groups.push_back({topic_title(topic), std::move(members)});
  }
  return groups;
}

void arrange_by_course(std::vector<GalleryEntry>& entries) {
  auto rest = entries.begin();
  for (const PathChapter& chapter : chapters_of(course_path()))
    for (const std::string_view name : chapter.lessons) {
      const auto index = find_entry(entries, name);
      if (!index) continue;
      const auto entry = entries.begin() + static_cast<std::ptrdiff_t>(*index);
      entry->keywords.append(" ").append(chapter.title);
      std::rotate(rest++, entry, entry + 1);
    }
}

}  // namespace netsplit

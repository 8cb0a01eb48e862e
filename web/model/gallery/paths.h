#pragma once
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/scenario/scenario.h"
#include "web/model/gallery/gallery_index.h"

namespace netsplit {

/// Some lessons of a path under one heading.
struct PathChapter {
  const char* title;         ///< in English, for tr()
  std::string_view lessons;  ///< names of built-in scenarios, with spaces between them
};

/// Lessons in the order in which somebody with one purpose takes them.
struct LearningPath {
  std::string_view id;  ///< kept while somebody follows it
  const char* title;    ///< in English, for tr()
  const char* summary;
  std::span<const PathChapter> chapters;
};
std::span<const LearningPath> learning_paths();
/// Where the id of the one that is followed is kept.
inline constexpr const char* kPathPlace = "path";
/// Null when there is none of this id.
const LearningPath* find_path(std::string_view id);
std::vector<std::string_view> lessons_of(const LearningPath& path);
/// The lesson after this one; empty at the end, and when the path doesn't lead here.
std::string_view next_on(const LearningPath& path, std::string_view lesson);
/// Makes the lesson go on with what comes next on the path, if there is one and it leads here.
void lead_along(const LearningPath* path, Scenario& scenario);
/// Of a built-in scenario, by its name; the name itself when there is none.
const std::string& title_of(const std::string& scenario);

/// Its chapters, as the gallery shows them.
std::vector<GallerySection> sections_of(const LearningPath& path, std::span<const GalleryEntry> entries);
/// Goes on with what was begun on it, or with the first lesson that isn't done; nothing when all are.
std::optional<Recommendation> recommend_on(const LearningPath& path, std::span<const GalleryEntry> entries);

/// How far somebody is on a path.
struct PathProgress {
  const LearningPath* path = nullptr;
  std::size_t done = 0;
  std::size_t lessons = 0;
  std::optional<Recommendation> next;
};
PathProgress follow(const LearningPath& path, std::span<const GalleryEntry> entries);

}  // namespace netsplit

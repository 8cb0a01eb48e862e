#pragma once
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/scenario/scenario.h"
#include "web/model/gallery/gallery_index.h"

namespace netsplit {

/// The lessons of a path under one heading.
struct PathChapter {
  std::string_view title;                 ///< in English, for tr()
  std::vector<std::string_view> lessons;  ///< names of built-in scenarios
  std::int64_t order = 0;                 ///< of its first lesson
};

/// Lessons in the order for a reader with one purpose. Each scenario says in its field `gallery` where it stands.
struct LearningPath {
  std::string_view id;  ///< stored while the reader follows the path
  const char* title;    ///< in English, for tr()
  const char* summary;
};
std::span<const LearningPath> learning_paths();
/// The path that has every lesson of the course. No path has an example.
const LearningPath& course_path();
const LearningPath& tour_path();
/// The key under which the id of the followed path is stored.
inline constexpr const char* kPathPlace = "path";
/// Null when there is none of this id.
const LearningPath* find_path(std::string_view id);
std::vector<PathChapter> chapters_of(const LearningPath& path);
std::vector<std::string_view> lessons_of(const LearningPath& path);
/// The lesson after this one; empty for the last lesson, and for one that is not on the path.
std::string_view next_on(const LearningPath& path, std::string_view lesson);
/// Sets the lesson's `next`: its second part, or else its successor on the path, if it has one there. Otherwise it keeps its
/// own. `path` may be null.
void lead_along(const LearningPath* path, Scenario& scenario);
/// The title of a built-in scenario; the name itself when there is no such scenario.
std::string title_of(std::string_view scenario);

/// Its chapters, as the gallery shows them.
std::vector<GallerySection> sections_of(const LearningPath& path, std::span<const GalleryEntry> entries);
/// The path's unfinished lesson, or else the first that is not done. Nothing when all are done.
std::optional<Recommendation> recommend_on(const LearningPath& path, std::span<const GalleryEntry> entries);
/// The most recent lesson if it is unfinished, or else the one after it, or else any that is unfinished. Never one of the tour,
/// which has a place of its own. `followed` may be null.
std::optional<Recommendation> recommend(std::span<const GalleryEntry> entries, std::string_view last,
                                        const LearningPath* followed);

}  // namespace netsplit

#pragma once
#include <span>
#include <string>
#include <vector>

#include "web/model/gallery/paths.h"

// How the home screen sorts its entries.
namespace netsplit {

/// What has a page of its own: a learning path, or the reader's own scenarios.
struct LessonList {
  std::string id;  ///< "path.on_call" or "own"
  std::string title;
  const LearningPath* path = nullptr;  ///< null for one's own scenarios
  std::vector<GallerySection> sections;
  std::size_t cards = 0;
  std::size_t done = 0;
  std::int64_t minutes = 0;
};
/// None is empty.
std::vector<LessonList> lesson_lists(std::span<const GalleryEntry> entries);

/// Each lesson of the course once: the tour, the parts that follow it, and last the outages.
std::vector<GallerySection> course_groups(std::span<const GalleryEntry> entries);
/// The examples that are not superseded, by family.
std::vector<GallerySection> example_groups(std::span<const GalleryEntry> entries);
/// Sorts the entries along the course, with all others at the end, and adds their chapters to their keywords.
void arrange_by_course(std::vector<GalleryEntry>& entries);

}  // namespace netsplit

#pragma once
#include <span>
#include <string>
#include <vector>

#include "web/model/gallery/paths.h"

namespace netsplit {

/// A place on the gallery's map: a chapter, a learning path, or the reader's own scenarios.
struct MapTile {
  std::string id;  ///< "chapter.service_mesh", "path.on_call" or "own"
  std::string title;
  std::size_t part = 0;                ///< an index into map_parts()
  const LearningPath* path = nullptr;  ///< that a reader follows from here; null for one's own scenarios
  std::vector<GallerySection> sections;
  std::size_t cards = 0;
  std::size_t done = 0;
  std::int64_t minutes = 0;
  std::size_t examples = 0;  ///< A chapter has them in its last section. They count in none of the above.

  bool is_path() const { return path && path != &map_path(); }
};

/// The headings of the map, in English, for tr(). Each 10,000 of a chapter's order is one; the last has all that is no chapter.
std::span<const char* const> map_parts();
/// In the order of the parts. No tile is empty.
std::vector<MapTile> map_of(std::span<const GalleryEntry> entries);
/// The course as the home screen lists it, each lesson once: the tour, the parts of the map, and the outages.
std::vector<GallerySection> course_groups(std::span<const MapTile> tiles, std::span<const GalleryEntry> entries);
/// Sorts the entries along the map, with all others at the end, and adds their chapters to their keywords.
void arrange_by_map(std::vector<GalleryEntry>& entries);

}  // namespace netsplit

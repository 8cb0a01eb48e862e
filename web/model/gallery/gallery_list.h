#pragma once
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "web/model/gallery/gallery_index.h"
#include "web/model/gallery/lesson_lists.h"
#include "web/model/gallery/offers.h"

namespace netsplit {

// What the gallery says in words.

std::string_view why_words(Recommendation::Why why);
/// "12 lessons", or "3 of 12 done".
std::string progress_words(const LessonList& list);
std::string progress_words(const GallerySection& group, std::span<const GalleryEntry> entries);
/// What the button does that leads into the tour. `next` is nothing when all of it is done.
const char* tour_words(const std::optional<Recommendation>& next);
/// How long the lesson takes, and the reader's progress in it.
std::string facts_told(const GalleryEntry& entry);
/// The title, those facts, and the summary.
std::string told_of(const GalleryEntry& entry);

/// All that is listed, for screen readers and keyboards: JSON that web/page/gallery.js turns into links.
struct GalleryList {
  std::string_view query;
  const std::optional<Recommendation>& tour;  ///< its next lesson
  const std::optional<Recommendation>& lead;
  std::span<const GalleryOffer> offers;
  std::span<const LessonList> lists;
  std::span<const GallerySection> course;
  std::span<const GallerySection> examples;
  const LessonList* path;                 ///< the path that is shown, or null
  std::span<const GallerySection> found;  ///< by the query, or on that path. With neither, everything is listed.
};
std::string gallery_json(std::span<const GalleryEntry> entries, const GalleryList& list);

}  // namespace netsplit

#pragma once
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "web/model/gallery/gallery_index.h"
#include "web/model/gallery/paths.h"

namespace netsplit {

// What the gallery says in words.

/// The heading of a section. A topic has its folder's name and is capitalised; a chapter or a search has its heading
/// already.
std::string heading_of(const GallerySection& section);
std::string_view why_words(Recommendation::Why why);
std::string path_words(const PathProgress& way);
/// How long the lesson takes, and the reader's progress in it.
std::string facts_told(const GalleryEntry& entry);
/// The title, those facts, and the summary.
std::string told_of(const GalleryEntry& entry);

/// All that is listed, for screen readers and keyboards: JSON that web/page/gallery.js turns into links.
struct GalleryList {
  std::string_view query;
  const std::optional<Recommendation>& lead;
  const LearningPath* path;  ///< the path that is shown
  std::span<const PathProgress> ways;
  std::span<const GallerySection> sections;
};
std::string gallery_json(std::span<const GalleryEntry> entries, const GalleryList& list);

}  // namespace netsplit

#pragma once
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "web/model/gallery/gallery_index.h"

namespace netsplit {

/// What people call something, and the lessons that show it.
struct SearchTerm {
  std::string_view asked;    ///< in small letters; several, with '|' between them
  std::string_view lessons;  ///< names of built-in scenarios with spaces between them, the best first
  std::string_view missing;  ///< its name, when it has no lesson of its own yet and these are only the nearest
};
/// The one table of them, in English.
std::span<const SearchTerm> search_terms();

/// What a query has found.
struct Findings {
  std::vector<std::size_t> entries;  ///< indices, the best fit first
  std::string missing;               ///< what was asked for and isn't there yet: the entries are what is nearest
};
/// Ranks by what people call things, then by where the words stand: in a title, in what a lesson teaches, in its text. Capitals, marks,
/// endings and small words don't matter, and the last word may be half typed.
Findings look_up(std::span<const GalleryEntry> entries, std::string_view query);
/// What stands above lessons that are only the nearest.
std::string words_for_missing(std::string_view missing);

}  // namespace netsplit

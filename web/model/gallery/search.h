#pragma once
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "web/model/gallery/gallery_index.h"

namespace netsplit {

/// What a query has found.
struct Findings {
  std::vector<std::size_t> entries;  ///< indices, the best fit first
  std::string missing;  ///< the subject asked for, if it has no lesson yet; the entries are then the closest
};
/// Ranks by the search words in each scenario's field `gallery`, then by where the words occur: in the title, in its chapter
/// and what it teaches, in its text. Case, punctuation, endings and small words are ignored, and the last word may be
/// incomplete. A whole question is ranked by question_fit.h instead.
Findings look_up(std::span<const GalleryEntry> entries, std::string_view query);
/// The query with each word that finds nothing replaced by a similar one of the titles and terms. Empty if that changes nothing.
std::string respelled(std::span<const GalleryEntry> entries, std::string_view query);
/// The heading above lessons that are only close to the subject.
std::string words_for_missing(std::string_view missing);

}  // namespace netsplit

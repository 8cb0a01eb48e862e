#pragma once
#include <functional>
#include <string_view>
#include <vector>

#include "core/scenario/scenario.h"
#include "web/model/gallery/gallery_index.h"

namespace netsplit {

/// In the order of the course, from the index alone: without the reader's progress and the lessons' words. A lesson that the page does
/// not offer by itself counts as one only if the reader has begun one of its parts.
std::vector<GalleryEntry> built_in_entries(const std::function<bool(std::string_view scenario)>& is_begun);
/// Adds what the lesson teaches, and its text, for the search. REQUIRES: the entry is built in, and has_all_scenario_texts().
void read_lesson_words(GalleryEntry& entry);
/// Of one of the reader's own scenarios, with its words.
GalleryEntry own_entry(const Scenario& scenario);

}  // namespace netsplit

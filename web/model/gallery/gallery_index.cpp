#include "web/model/gallery/gallery_index.h"

#include <algorithm>
#include <utility>

#include "web/base/format.h"
#include "web/base/words.h"
#include "web/model/gallery/search.h"

namespace netsplit {

void join_parts(GalleryEntry& first, const GalleryEntry& second) {
  first.second_part = second.name;
  first.keywords += ' ' + second.title + ' ' + second.summary + ' ' + second.keywords;
  first.words += ' ' + second.words;
  first.next = second.next;
  first.minutes += second.minutes;
  first.steps += second.steps;
  first.questions += second.questions;
}

void set_progress(GalleryEntry& entry, PartProgress first, PartProgress second) {
  if (!entry.second_part.empty() && first.furthest >= entry.first_steps)
    first = {entry.first_steps + std::max(0, second.step), entry.first_steps + std::max(0, second.furthest)};
  else if (second.furthest > GalleryEntry::kNotBegun)
    first = {std::max(0, first.step), std::max(0, first.furthest)};
  entry.step = first.step;
  entry.furthest = first.furthest;
}

LessonPlace place_to_continue(const GalleryEntry& entry) {
  if (!entry.begun()) return {entry.name, 0};
  if (!entry.second_part.empty() && entry.step >= entry.first_steps)
    return {entry.second_part, entry.step - entry.first_steps};
  return {entry.name, std::max(0, entry.step)};
}

std::string topic_title(std::string_view topic) {
  constexpr std::size_t kLongestAbbreviation = 3;
  if (topic.size() > kLongestAbbreviation) return title_case(topic);
  std::string capitals;
  for (const char c : topic) capitals += c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  return capitals;
}

std::vector<GallerySection> find_entries(std::span<const GalleryEntry> entries, std::string_view query) {
  Findings findings = look_up(entries, query);
  if (findings.entries.empty()) {
    constexpr std::ptrdiff_t kMostWordsRespelled = 3;
    const std::string meant =
        std::count(query.begin(), query.end(), ' ') < kMostWordsRespelled ? respelled(entries, query) : "";
    if (!meant.empty()) findings = look_up(entries, meant);
    if (findings.entries.empty()) return {};
    return {{trf("Did you mean \xe2\x80\x9c{}\xe2\x80\x9d?", meant), std::move(findings.entries)}};
  }
  return {{findings.missing.empty() ? std::string(tr("Best matches first")) : words_for_missing(findings.missing),
           std::move(findings.entries)}};
}

}  // namespace netsplit

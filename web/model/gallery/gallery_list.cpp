#include "web/model/gallery/gallery_list.h"

#include <fmt/format.h>

#include "core/text/json_text.h"
#include "web/base/words.h"

namespace netsplit {
namespace {

void join(std::string& list, const std::string& one) { list += (list.empty() ? "" : ",") + one; }

std::string link_json(const GalleryEntry& entry) {
  const std::string words = facts_told(entry) + (entry.error.empty() ? entry.summary : entry.error);
  return fmt::format(R"({{"name":{},"title":{},"words":{}}})", quoted_json(place_to_continue(entry).scenario),
                     quoted_json(entry.title), quoted_json(words));
}

std::string section_json(std::span<const GalleryEntry> entries, const GallerySection& section, std::string_view words) {
  std::string links;
  for (const std::size_t i : section.entries) join(links, link_json(entries[i]));
  return fmt::format(R"({{"title":{},"words":{},"links":[{}]}})", quoted_json(section.title), quoted_json(words),
                     links);
}

std::string lead_json(const GalleryEntry& entry, std::string_view words) {
  const LessonPlace place = place_to_continue(entry);
  return fmt::format(R"({{"name":{},"words":{},"step":{}}})", quoted_json(place.scenario), quoted_json(words),
                     place.step);
}

std::string button_json(std::string_view id, std::string_view title, std::string_view words, std::string_view chosen) {
  return fmt::format(R"({{"id":{},"title":{},"words":{},"chosen":{}}})", quoted_json(id), quoted_json(title),
                     quoted_json(words), chosen);
}

}  // namespace

std::string_view why_words(Recommendation::Why why) {
  switch (why) {
    case Recommendation::Why::start: return tr("First lesson");
    case Recommendation::Why::go_on: return tr("Continue with");
    case Recommendation::Why::next: break;
  }
  return tr("Next for you");
}

std::string progress_words(const MapTile& tile) {
  if (!tile.path) return trf("{} in this browser", tile.cards);
  if (tile.cards == 0) return trf("{} examples", tile.examples);
  if (tile.cards == 1 && tile.done == 0) return tr("1 lesson");
  return tile.done == 0 ? trf("{} lessons", tile.cards) : trf("{} of {} done", tile.done, tile.cards);
}

const char* tour_words(const std::optional<Recommendation>& next) {
  if (!next) return tr("Take the tour again");
  return next->why == Recommendation::Why::start ? tr("Take the tour") : tr("Continue the tour");
}

std::string facts_told(const GalleryEntry& entry) {
  std::string words = entry.is_example ? tr("Example. ") : "";
  if (entry.has_lesson())
    words +=
        trf("{} minutes, {} {}. ", entry.minutes, entry.questions, entry.questions == 1 ? "question" : "questions");
  if (entry.downtime) words += trf("Your best downtime: {} s. ", *entry.downtime);
  return words + (entry.finished() ? tr("Done. ") : entry.begun() ? tr("Started. ") : "");
}

std::string told_of(const GalleryEntry& entry) { return entry.title + ". " + facts_told(entry) + entry.summary; }

std::string gallery_json(std::span<const GalleryEntry> entries, const GalleryList& list) {
  std::string tour = "null";
  std::string buttons;
  std::string sections;
  for (const GalleryOffer& offer : list.offers) join(buttons, button_json(offer.id, offer.label, offer.tip, "null"));
  const bool whole_map = list.query.empty() && !list.path;
  if (!whole_map)
    for (const GallerySection& section : list.found) join(sections, section_json(entries, section, {}));
  for (const MapTile& tile : list.tiles) {
    if (tile.is_path())
      join(buttons, button_json(tile.id, tile.title, progress_words(tile), &tile == list.path ? "true" : "false"));
    else if (whole_map)
      for (const GallerySection& section : tile.sections)
        join(sections, section_json(entries, section, &section == tile.sections.data() ? progress_words(tile) : ""));
    if (tile.path != &tour_path() || !list.query.empty()) continue;
    const bool fresh = list.tour && list.tour->why == Recommendation::Why::start;
    tour = lead_json(entries[list.tour ? list.tour->entry : tile.sections.front().entries.front()],
                     fmt::format("{}: {}", fresh ? tr("Start here") : progress_words(tile), tour_words(list.tour)));
  }
  std::string lead = "null";
  if (list.lead) {
    const GalleryEntry& entry = entries[list.lead->entry];
    lead = lead_json(entry, fmt::format("{}: {}", why_words(list.lead->why), entry.title));
  }
  return fmt::format(R"({{"query":{},"tour":{},"lead":{},"buttons":[{}],"sections":[{}]}})", quoted_json(list.query),
                     tour, lead, buttons, sections);
}

}  // namespace netsplit

#include "web/model/gallery/gallery_list.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/text/datum.h"
#include "web/base/words.h"

namespace netsplit {
namespace {

std::string count_words(std::size_t done, std::size_t all) {
  return done == 0 ? trf("{} lessons", all) : trf("{} of {} done", done, all);
}

Datum listed_section(std::span<const GalleryEntry> entries, const GallerySection& section, std::string_view words,
                     bool lists_remedies = false) {
  Datum links = Datum::list();
  const auto add = [&](std::string_view name, std::string_view title, std::string_view about) {
    links.add({}, Datum::map({{"name", name}, {"title", title}, {"words", about}}));
  };
  for (const std::size_t i : section.entries) {
    const GalleryEntry& entry = entries[i];
    add(entry.name, entry.title, facts_told(entry) + (entry.error.empty() ? entry.summary : entry.error));
    if (!entry.second_part.empty() && lists_remedies)
      add(entry.second_part, title_of(entry.second_part), tr("The remedy."));
  }
  return Datum::map({{"title", section.title}, {"words", words}, {"links", std::move(links)}});
}

Datum listed_lead(const GalleryEntry& entry, std::string_view words) {
  const LessonPlace place = place_to_continue(entry);
  return Datum::map({{"name", place.scenario}, {"words", words}, {"step", place.step}});
}

Datum listed_button(std::string_view id, std::string_view title, std::string_view words, Datum chosen) {
  return Datum::map({{"id", id}, {"title", title}, {"words", words}, {"chosen", std::move(chosen)}});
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

std::string progress_words(const LessonList& list) {
  return list.path ? count_words(list.done, list.cards) : trf("{} in this browser", list.cards);
}

std::string progress_words(const GallerySection& group, std::span<const GalleryEntry> entries) {
  const auto done = std::count_if(group.entries.begin(), group.entries.end(),
                                  [&](std::size_t i) { return entries[i].finished() || entries[i].downtime; });
  return count_words(static_cast<std::size_t>(done), group.entries.size());
}

const char* tour_words(const std::optional<Recommendation>& next) {
  if (!next) return tr("Take the tour again");
  return next->why == Recommendation::Why::start ? tr("Take the tour") : tr("Continue the tour");
}

std::string facts_told(const GalleryEntry& entry) {
  std::string words = entry.is_example ? tr("Example. ") : "";
  if (entry.has_lesson() && !entry.is_example)
    words +=
        trf("{} minutes, {} {}. ", entry.minutes, entry.questions, entry.questions == 1 ? "question" : "questions");
  if (entry.downtime) words += trf("Your best downtime: {} s. ", *entry.downtime);
  return words + (entry.finished() ? tr("Done. ") : entry.begun() ? tr("Started. ") : "");
}

std::string told_of(const GalleryEntry& entry) { return entry.title + ". " + facts_told(entry) + entry.summary; }

std::string gallery_json(std::span<const GalleryEntry> entries, const GalleryList& list) {
  Datum tour = Datum::null();
  Datum buttons = Datum::list();
  Datum sections = Datum::list();
  for (const GalleryOffer& offer : list.offers)
    buttons.add({}, listed_button(offer.id, offer.label, offer.tip, Datum::null()));
  const bool lists_all = list.query.empty() && !list.path;
  for (const LessonList& each : list.lists) {
    if (each.path && each.path != &tour_path())
      buttons.add({}, listed_button(each.id, each.title, progress_words(each), &each == list.path));
    if (!each.path && lists_all) sections.add({}, listed_section(entries, each.sections.front(), progress_words(each)));
    if (each.path != &tour_path() || !list.query.empty()) continue;
    const bool fresh = list.tour && list.tour->why == Recommendation::Why::start;
    tour = listed_lead(entries[list.tour ? list.tour->entry : each.sections.front().entries.front()],
                       fmt::format("{}: {}", fresh ? tr("Start here") : progress_words(each), tour_words(list.tour)));
  }
  if (lists_all) {
    for (const GallerySection& group : list.course)
      sections.add({}, listed_section(entries, group, progress_words(group, entries)));
    for (const GallerySection& group : list.examples)
      sections.add({}, listed_section(entries, group, tr("examples"), true));
  } else {
    for (const GallerySection& section : list.found) sections.add({}, listed_section(entries, section, {}));
  }
  Datum lead = Datum::null();
  if (list.lead) {
    const GalleryEntry& entry = entries[list.lead->entry];
    lead = listed_lead(entry, fmt::format("{}: {}", why_words(list.lead->why), entry.title));
  }
  return compact_json_of(Datum::map(
      {{"query", list.query}, {"tour", tour}, {"lead", lead}, {"buttons", buttons}, {"sections", sections}}));
}

}  // namespace netsplit

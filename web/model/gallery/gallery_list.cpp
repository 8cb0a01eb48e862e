#include "web/model/gallery/gallery_list.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/text/json_text.h"
#include "web/base/format.h"
#include "web/base/own_scenarios.h"
#include "web/base/words.h"

namespace netsplit {
namespace {

void join(std::string& list, const std::string& one) { list += (list.empty() ? "" : ",") + one; }

std::string link_json(const GalleryEntry& entry) {
  const std::string words = facts_told(entry) + (entry.error.empty() ? entry.summary : entry.error);
  return fmt::format(R"({{"name":{},"title":{},"words":{}}})", quoted_json(entry.name), quoted_json(entry.title),
                     quoted_json(words));
}

}  // namespace

std::string heading_of(const GallerySection& section) {
  const std::string& topic = section.topic;
  if (topic == kOwnTopic) return tr("My scenarios");
  if (topic.empty()) return tr("Others");
  return topic.find(' ') == std::string::npos ? topic_title(topic) : topic;
}

std::string_view why_words(Recommendation::Why why) {
  switch (why) {
    case Recommendation::Why::start: return tr("Start here");
    case Recommendation::Why::go_on: return tr("Continue with");
    case Recommendation::Why::next: break;
  }
  return tr("Next for you");
}

std::string path_words(const PathProgress& way) {
  return way.done == 0 ? trf("{} lessons", way.lessons) : trf("{} of {} lessons done", way.done, way.lessons);
}

std::string facts_told(const GalleryEntry& entry) {
  std::string words;
  if (entry.has_lesson())
    words = trf("{} minutes, {} {}. ", entry.minutes, entry.questions, entry.questions == 1 ? "question" : "questions");
  return words + (entry.finished() ? tr("Done. ") : entry.begun() ? tr("Started. ") : "");
}

std::string told_of(const GalleryEntry& entry) { return entry.title + ". " + facts_told(entry) + entry.summary; }

std::string gallery_json(std::span<const GalleryEntry> entries, const GalleryList& list) {
  std::string sections;
  for (const GallerySection& section : list.sections) {
    std::string links;
    for (const std::size_t i : section.entries) join(links, link_json(entries[i]));
    join(sections, fmt::format(R"({{"title":{},"links":[{}]}})", quoted_json(heading_of(section)), links));
  }
  std::string paths;
  for (const PathProgress& way : list.ways)
    join(paths, fmt::format(R"({{"id":{},"title":{},"words":{},"chosen":{}}})", quoted_json(way.path->id),
                            quoted_json(tr(way.path->title)), quoted_json(path_words(way)), way.path == list.path));
  std::string lead = "null";
  if (list.lead) {
    const GalleryEntry& e = entries[list.lead->entry];
    lead = fmt::format(R"({{"name":{},"title":{},"why":{},"step":{}}})", quoted_json(e.name), quoted_json(e.title),
                       quoted_json(why_words(list.lead->why)), std::max(0, e.step));
  }
  return fmt::format(R"({{"query":{},"lead":{},"paths":[{}],"sections":[{}]}})", quoted_json(list.query), lead, paths,
                     sections);
}

}  // namespace netsplit

#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace netsplit {

/// What the gallery knows about a scenario.
struct GalleryEntry {
  static constexpr int kNotBegun = -1;

  std::string name;   ///< "raft/leader_crash"
  std::string topic;  ///< "raft"
  std::string title;
  std::string summary;
  std::vector<std::string> teaches;
  std::string words;         ///< the rest of its lesson's text, for the search
  std::string next;          ///< the scenario that follows its lesson
  std::int64_t minutes = 0;  ///< 0 when it has no lesson
  int steps = 0;
  int questions = 0;
  int goals = 0;
  int step = kNotBegun;      ///< where the reader left the lesson; `steps`: at its verdict
  int furthest = kNotBegun;  ///< how far the reader has ever been
  bool breaks = false;       ///< it is meant to break a claim
  std::string error;         ///< why it can't be read; empty when it can

  bool has_lesson() const { return steps > 0; }
  bool finished() const { return has_lesson() && furthest >= steps; }
  bool begun() const { return has_lesson() && furthest > kNotBegun && !finished(); }
};

/// Sorts the entries for a learner: by topic, and within a topic along the lessons' `next`. Entries that no lesson
/// leads to keep their order.
void sort_by_path(std::vector<GalleryEntry>& entries);

/// The topics in their order, each once.
std::vector<std::string> topics_of(std::span<const GalleryEntry> entries);

/// A topic as a heading. It is in capitals where a family has that abbreviation as its title.
std::string topic_title(std::string_view topic);

/// What is shown under one heading: indices of entries.
struct GallerySection {
  std::string topic;
  std::vector<std::size_t> entries;
};
/// The entries of this topic (of all topics when it is empty) that contain every word of the query, in any order and
/// any case. A match in the title ranks above one in the text.
std::vector<GallerySection> find_entries(std::span<const GalleryEntry> entries, std::string_view query,
                                         std::string_view topic);

/// The lesson to take next.
struct Recommendation {
  enum class Why : std::uint8_t { start, go_on, next };
  Why why{};
  std::size_t entry = 0;
};
/// Prefers an unfinished lesson, the most recent one first, and then the lesson that follows the most recent one.
/// Nothing when all are done.
std::optional<Recommendation> recommend(std::span<const GalleryEntry> entries, std::string_view last);

}  // namespace netsplit

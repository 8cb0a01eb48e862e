#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace netsplit {

/// A card of the gallery: a scenario, or a lesson in two parts (core/scenario/teaching/listing.h) whose figures are those of both.
struct GalleryEntry {
  static constexpr int kNotBegun = -1;

  std::string name;   ///< "raft/leader_crash"
  std::string topic;  ///< "raft"
  std::string title;
  std::string summary;
  std::string second_part;   ///< the scenario in which the lesson goes on; empty if there is none
  std::string keywords;      ///< its chapter and what it teaches, for the search
  std::string other_words;   ///< its lesson's `keywords`, for the search
  std::string words;         ///< the rest of its lesson's text, and the names of its settings, for the search
  std::string next;          ///< the scenario that follows its lesson
  std::int64_t minutes = 0;  ///< 0 when it has no lesson
  int steps = 0;
  int first_steps = 0;  ///< how many of them the first part has
  int questions = 0;
  int step = kNotBegun;      ///< where the reader left the lesson; `steps`: at its verdict
  int furthest = kNotBegun;  ///< how far the reader has ever been
  bool breaks = false;       ///< it is meant to break a claim
  std::string error;         ///< why it can't be read; empty when it can

  bool is_exercise = false;    ///< Code to write, or a challenge to win.
  bool is_example = false;     ///< Built in, but no part of the course.
  bool is_superseded = false;  ///< Neither the examples nor the search have it.
  bool has_words = false;      ///< `words`, and what it teaches, have been read from its text.

  std::optional<int> downtime = {};  ///< The reader's best in its incident, in seconds.

  bool has_lesson() const { return steps > 0; }
  bool finished() const { return has_lesson() && furthest >= steps; }
  bool begun() const { return has_lesson() && furthest > kNotBegun && !finished(); }
};

/// Makes one card of a lesson's two parts.
void join_parts(GalleryEntry& first, const GalleryEntry& second);

/// How far the reader is in one scenario's lesson.
struct PartProgress {
  int step = GalleryEntry::kNotBegun;
  int furthest = GalleryEntry::kNotBegun;
};
/// A lesson in two parts is finished when both are, and goes on in the first that is not.
void set_progress(GalleryEntry& entry, PartProgress first, PartProgress second = {});

/// Where the reader goes on with a lesson: its beginning, unless it is begun.
struct LessonPlace {
  std::string scenario;
  int step = 0;
};
LessonPlace place_to_continue(const GalleryEntry& entry);

/// A topic as a heading. One of up to three letters is an abbreviation, and is written in capitals.
std::string topic_title(std::string_view topic);

/// What is shown under one heading: indices of entries.
struct GallerySection {
  std::string title;
  std::vector<std::size_t> entries;
};
/// What a query finds, the best match first. No section if it finds nothing.
std::vector<GallerySection> find_entries(std::span<const GalleryEntry> entries, std::string_view query);

/// The lesson to take next.
struct Recommendation {
  enum class Why : std::uint8_t { start, go_on, next };
  Why why{};
  std::size_t entry = 0;
};

}  // namespace netsplit

#pragma once
#include <array>
#include <string>
#include <vector>

#include "core/timeline/scoreboard.h"

// The table of a comparison in words: the same in the page and on the command line.
namespace netsplit {

inline constexpr std::array<std::string_view, 7> kScoreColumns{
    told_as("protocol"),    told_as("decisions"),       told_as("messages"), told_as("delays"),
    told_as("disk writes"), told_as("without service"), told_as("verdict")};

inline constexpr std::array<std::string_view, kScoreColumns.size()> kDatabaseColumns{
    told_as("database"),     told_as("commits"),         told_as("aborts"), told_as("write latency"),
    told_as("read latency"), told_as("without service"), told_as("verdict")};
inline const std::array<std::string_view, kScoreColumns.size()>& columns_of(const Score& score) {
  return score.database ? kDatabaseColumns : kScoreColumns;
}

struct ScoreCell {
  std::string text;
  std::string formula = {};  ///< "2(n-1) = 8"
  /// "8 (2(n-1) = 8)".
  std::string whole() const { return formula.empty() ? text : text + " (" + formula + ")"; }
};
std::array<ScoreCell, kScoreColumns.size()> cells_of(const Score& score);

/// Lines of text, with columns that are padded by spaces.
std::string score_table(const std::vector<Score>& scores);
/// A JSON array. Durations are in nanoseconds.
std::string score_json(const std::vector<Score>& scores);

}  // namespace netsplit

#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace netsplit {

/// How well a query matches a text, and which letters of the text it matched.
struct FuzzyMatch {
  int score = 0;
  std::vector<std::size_t> at;  ///< bytes of the text, ascending
  bool named =
      true;  ///< each query word starts at a word of the text, and continues in it or at the starts of later words
};

/// Every word that was typed must be found, in any order: its letters in the order of the text, though not side by side.
/// Letters in a row and the beginnings of words count most. Capitals are as good as small letters.
std::optional<FuzzyMatch> fuzzy_match(std::string_view typed, std::string_view text);

/// One match among several texts.
struct FuzzyFind {
  std::size_t index = 0;
  FuzzyMatch match;
};

}  // namespace netsplit

#include "web/model/gallery/search.h"

#include <algorithm>
#include <utility>

#include "core/base/sort_stably.h"
#include "core/scenario/teaching/listing.h"
#include "core/text/plain_text.h"
#include "core/text/words.h"
#include "web/base/own_scenarios.h"
#include "web/base/words.h"
#include "web/model/gallery/find_entry.h"
#include "web/model/gallery/question_fit.h"

namespace netsplit {
namespace {

// Scores for a word, by the field that contains it, and for a match with a scenario's search words.
constexpr int kInTitle = 60;
constexpr int kInName = 30;
constexpr int kInSummary = 25;
constexpr int kInOtherWords = 15;
constexpr int kInText = 6;
constexpr int kSearchPhrase = 1000;
constexpr int kBeginsTitle = 10'000;
constexpr int kLeastWordsOfTitle = 4;  ///< Fewer words are a subject, for which another lesson may be the better one.
constexpr int kPerWordOfPhrase = 100;
constexpr int kPerRank = 150;
constexpr int kInCourse = 5000;  ///< A lesson or an own scenario about the query comes before every example.
constexpr std::size_t kShortestPrefix = 3;

constexpr std::size_t kLeastWordsOfQuestion = 3;  ///< Small words aside.
constexpr int kBestAnswer = 9000;

/// The query with common abbreviations written out, as the lessons have them.
std::string written_out(std::string query) {
  constexpr std::pair<std::string_view, std::string_view> kAbbreviations[] = {
      {" k8s ", " kubernetes "}, {" o11y ", " observability "}, {" pg ", " postgres "}, {" lb ", " load balancer "}};
  for (const auto& [brief, whole] : kAbbreviations)
    if (const std::size_t at = query.find(brief); at != std::string::npos) query.replace(at, brief.size(), whole);
  return query;
}

/// The word without its inflectional ending.
std::string_view stem(std::string_view word) {
  constexpr std::size_t kLeast = 4;
  for (const std::string_view ending : {"ing", "ed", "es", "s", "e"})
    if (word.ends_with(ending) && word.size() >= kLeast + ending.size())
      return word.substr(0, word.size() - ending.size());
  return word;
}

std::vector<std::string> asked_words(std::string_view query) {
  std::vector<std::string> all;
  std::vector<std::string> telling;
  for (const std::string_view word : words_in(query)) {
    all.emplace_back(stem(word));
    if (!is_small_word(word)) telling.push_back(all.back());
  }
  return telling.empty() ? all : telling;
}

/// An entry's normalised texts, each with the score of a word found in it.
std::vector<std::pair<int, std::string>> texts_of(const GalleryEntry& entry) {
  return {{kInTitle, plain_words(entry.title)},
          {kInName, plain_words(entry.name)},
          {kInSummary, plain_words(entry.summary + ' ' + entry.keywords)},
          {kInOtherWords, plain_words(entry.other_words)},
          {kInText, plain_words(entry.words)}};
}

/// The total score of the words, or 0 unless all of them match.
int fit(const GalleryEntry& entry, std::span<const std::string> words) {
  const auto texts = texts_of(entry);
  int sum = 1;
  std::size_t found = 0;
  for (const std::string& word : words) {
    const auto has = [&](const auto& text) { return text.second.find(' ' + word) != std::string::npos; };
    const auto place = std::find_if(texts.begin(), texts.end(), has);
    if (place == texts.end()) continue;
    ++found;
    const bool whole = place->second.find(' ' + word + ' ') != std::string::npos;
    sum += place->first * 2 + (whole ? place->first / 3 : 0);
  }
  return found == words.size() ? sum : 0;
}

/// Whether its title, summary and terms have all the words.
bool has_in_heading(const GalleryEntry& entry, std::span<const std::string> words) {
  const std::string heading = plain_words(entry.title + ' ' + entry.summary + ' ' + entry.keywords);
  return std::all_of(words.begin(), words.end(),
                     [&](const std::string& word) { return heading.find(' ' + word) != std::string::npos; });
}

/// The score of the phrase that best matches the query, which contains it or is a prefix of it. 0 if none matches.
int phrase_score(std::span<const std::string> phrases, std::string_view query) {
  int best = 0;
  for (const std::string& name : phrases) {
    const std::string phrase = plain_words(name);
    const int words = static_cast<int>(std::count(phrase.begin(), phrase.end(), ' ')) - 1;
    const std::string_view typed = query.substr(0, query.size() - 1);
    if (query.find(phrase) != std::string_view::npos)
      best = std::max(best, kSearchPhrase + kPerWordOfPhrase * words);
    else if (typed.size() > kShortestPrefix && phrase.starts_with(typed))
      best = std::max(best, kSearchPhrase / 2);
  }
  return best;
}

/// A question has several words, or two and a small one. It is not just one of the scenarios' search phrases, or its beginning.
bool is_question(const std::string& query, std::size_t telling_words) {
  if (telling_words + (words_in(query).size() > telling_words ? 1 : 0) < kLeastWordsOfQuestion) return false;
  for (const ListedScenario& scenario : builtin_listings())
    for (const Listing::SearchWords& listed : scenario.listing.search)
      for (const std::string& phrase : listed.words)
        if (plain_words(phrase).starts_with(std::string_view(query).substr(0, query.size() - 1))) return false;
  return true;
}

}  // namespace

std::string words_for_missing(std::string_view missing) {
  return trf("No lesson on {} yet. The closest ones:", missing);
}

std::string respelled(std::span<const GalleryEntry> entries, std::string_view query) {
  std::string known;
  for (const GalleryEntry& entry : entries)
    if (!entry.is_superseded) known += plain_words(entry.title + ' ' + entry.name + ' ' + entry.keywords);
  const std::vector<std::string_view> vocabulary = words_in(known);
  const std::string plain = plain_words(query);
  std::string result;
  for (const std::string_view word : words_in(plain)) {
    const bool is_known = is_small_word(word) || !look_up(entries, word).entries.empty();
    const std::string_view meant = is_known ? word : nearest_name(word, vocabulary);
    result.append(result.empty() ? "" : " ").append(meant.empty() ? word : meant);
  }
  return ' ' + result + ' ' == plain ? std::string() : result;
}

Findings look_up(std::span<const GalleryEntry> entries, std::string_view asked) {
  const std::string query = written_out(plain_words(asked));
  const std::vector<std::string> words = asked_words(query);
  std::vector<std::pair<int, std::size_t>> ranks;
  for (std::size_t i = 0; i < entries.size(); ++i) ranks.emplace_back(0, i);
  Findings out;
  int best = 0;
  std::vector<int> by_phrase(entries.size());  // of the better part, so that two parts do not count twice
  std::vector<int> matched(entries.size());    // the score of its best phrase
  for (const ListedScenario& scenario : builtin_listings()) {
    int sum = 0;
    for (const Listing::SearchWords& listed : scenario.listing.search) {
      const int score = phrase_score(listed.words, query);
      const auto entry = score > 0 ? find_entry(entries, scenario.name) : std::nullopt;
      if (!entry) continue;
      // At equal scores, a subject that has a lesson wins over one that has none.
      if (score > best || (score == best && listed.instead_of.empty())) out.missing = listed.instead_of;
      best = std::max(best, score);
      matched[*entry] = std::max(matched[*entry], score);
      sum += score - kPerRank * static_cast<int>(listed.rank - 1);
      by_phrase[*entry] = std::max(by_phrase[*entry], sum);
    }
  }
  const bool is_long = std::count(query.begin(), query.end(), ' ') > kLeastWordsOfTitle;
  const bool lacks_lesson = !out.missing.empty() && words.size() < kLeastWordsOfQuestion;
  const auto fits =
      is_question(query, words.size()) && !lacks_lesson ? question_fits(entries, query) : std::vector<double>();
  for (auto& [rank, i] : ranks) {
    const bool is_own = entries[i].name.starts_with(kOwnScenarios);
    const std::string title = plain_words(entries[i].title);
    rank = (is_long && title.starts_with(query)) || (is_own && title == query) ? kBeginsTitle : 0;
    if (!fits.empty()) {
      rank += static_cast<int>(kBestAnswer * fits[i]);
      continue;
    }
    const bool is_about_it = (best > 0 && matched[i] == best) || has_in_heading(entries[i], words);
    rank += (words.empty() ? 1 : fit(entries[i], words)) + by_phrase[i] +
            (is_about_it && (is_own || is_in_course(entries[i].name)) ? kInCourse : 0);
  }
  sort_stably(ranks, [](const auto& a, const auto& b) { return a.first > b.first; });
  for (const auto& [rank, i] : ranks)
    if (rank > 0 && !entries[i].is_superseded) out.entries.push_back(i);
  return out;
}

}  // namespace netsplit

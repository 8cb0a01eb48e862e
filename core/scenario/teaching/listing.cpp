#include "core/scenario/teaching/listing.h"

#include <utility>

#include "core/scenario/built_in/built_in.h"
#include "core/scenario/fields/read_fields.h"

namespace netsplit {
namespace {

void path_position_fields(Fields& f, Listing& listing) {
  Listing::PathPosition position;
  for (const std::string_view name : {"path", "chapter", "order"}) f.required(name);
  f.word("path", position.path, kLearningPaths, "The learning path.");
  f.text("chapter", position.chapter, 80, "The heading under which the path lists it.");
  f.integer("order", position.order, 0, 1'000'000, "Its position on the whole path. Smaller numbers come first.");
  if (f.reading()) listing.paths.push_back(std::move(position));
}

void search_words_fields(Fields& f, Listing& listing) {
  Listing::SearchWords search;
  f.required("words");
  f.texts("words", search.words, "Words and phrases that people use for one subject.");
  f.integer("rank", search.rank, 1, 6, "Its position among the scenarios that these words find.");
  f.text("instead_of", search.instead_of, 40,
         "The name of that subject, if it has no lesson yet and this scenario is only close to it.");
  if (f.reading()) listing.search.push_back(std::move(search));
}

Listing listing_in(std::string_view gallery) {
  Listing listing;
  const auto parsed = JsonTree::parse(gallery);
  const auto* tree = std::get_if<JsonTree>(&parsed);
  if (!tree) return listing;
  try {
    ReadContext context;
    read_object(tree->root(), "/gallery", context, [&](Fields& f) { listing_fields(f, listing); });
  } catch (const Refusal&) {
    return {};  // Loading the scenario reports the mistake.
  }
  return listing;
}

constexpr std::string_view kSecondPart = "_cured";

std::string_view built_in_name(std::string_view name) {
  const ScenarioSummary* summary = find_summary(name);
  return summary ? summary->name : std::string_view();
}

}  // namespace

std::string_view second_part_of(std::string_view scenario) {
  return built_in_name(std::string(scenario).append(kSecondPart));
}

std::string_view first_part_of(std::string_view scenario) {
  if (!scenario.ends_with(kSecondPart) || built_in_name(scenario).empty()) return {};
  return built_in_name(scenario.substr(0, scenario.size() - kSecondPart.size()));
}

void listing_fields(Fields& f, Listing& listing) {
  f.list(
      "paths", std::size(kLearningPaths), [&](Fields& g) { path_position_fields(g, listing); },
      "The learning paths that include it.");
  f.list(
      "search", 20, [&](Fields& g) { search_words_fields(g, listing); },
      "What people type to find it, besides the words of its title and lesson.");
  f.flag("quiz", listing.quiz,
         "Whether the page offers its lesson. Without that, only an address or homework begins it.");
  f.text("superseded_by", listing.superseded_by, 60, "The lesson that has its place in the course and in the search.");
  f.flag("opens_first", listing.opens_first, "The page opens it when the address names no scenario.");
}

std::span<const ListedScenario> builtin_listings() {
  static const std::vector<ListedScenario> kAll = [] {
    std::vector<ListedScenario> all;
    for (const ScenarioSummary& summary : scenario_index()) all.push_back({summary.name, listing_in(summary.gallery)});
    return all;
  }();
  return kAll;
}

Listing listing_of(std::string_view scenario) {
  const ScenarioSummary* summary = find_summary(scenario);
  return summary ? listing_in(summary->gallery) : Listing();
}

std::string_view default_scenario() {
  for (const ListedScenario& scenario : builtin_listings())
    if (scenario.listing.opens_first) return scenario.name;
  return {};
}

}  // namespace netsplit

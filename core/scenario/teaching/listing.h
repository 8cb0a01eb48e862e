#pragma once
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace netsplit {

class Fields;

/// The field `gallery` of a scenario: where the page lists it, and what finds it. It has no effect on the run.
struct Listing {
  struct PathPosition {
    std::string path;  ///< one of kLearningPaths
    std::string chapter;
    std::int64_t order = 0;
  };
  struct SearchWords {
    std::vector<std::string> words;
    std::int64_t rank = 1;
    std::string instead_of;  ///< a subject that has no lesson yet; empty when this scenario is about the words
  };
  std::vector<PathPosition> paths;
  std::vector<SearchWords> search;
  bool opens_first = false;
  bool quiz = true;           ///< Whether the page offers its lesson unasked.
  std::string superseded_by;  ///< The lesson that has its place in the course and the search; empty for none.
};

inline constexpr std::string_view kLearningPaths[] = {"beginning", "on_call", "interview", "tour"};

void listing_fields(Fields& f, Listing& listing);

struct ListedScenario {
  std::string_view name;
  Listing listing;
};
/// Of all built-in scenarios, in the order of their names. A scenario that cannot be read has an empty listing.
std::span<const ListedScenario> builtin_listings();
/// An empty one for a scenario that is not built in.
Listing listing_of(std::string_view scenario);
/// A built-in lesson may continue in a second scenario that has the remedy: NAME_cured. Both return an empty name if there is none.
std::string_view second_part_of(std::string_view scenario);
std::string_view first_part_of(std::string_view scenario);
/// The course is the tour and the lessons in scenarios/course and scenarios/on_call. All other built-in lessons are examples.
inline bool is_in_course(std::string_view scenario) {
  return scenario.starts_with("course/") || scenario.starts_with("tour/") || scenario.starts_with("on_call/");
}

/// The name of the built-in scenario with `opens_first`; empty when there is none.
std::string_view default_scenario();

}  // namespace netsplit

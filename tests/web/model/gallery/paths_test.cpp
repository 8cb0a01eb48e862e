#include "web/model/gallery/paths.h"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <filesystem>
#include <set>

#include "core/scenario/built_in/built_in.h"
#include "core/scenario/teaching/lesson.h"
#include "core/scenario/teaching/listing.h"
#include "scenarios_embedded.h"
#include "web/model/gallery/find_entry.h"
#include "web/model/gallery/lesson_lists.h"

namespace netsplit::paths_test {

namespace {

std::vector<GalleryEntry> shelf() {
  std::vector<GalleryEntry> all;
  for (const EmbeddedScenario& embedded : embedded_scenarios()) {
    GalleryEntry& e = all.emplace_back();
    e.name = embedded.name;
    e.steps = 4;
  }
  return all;
}

}  // namespace

TEST_CASE("each lesson of a path is there, once, and belongs to the course") {
  const auto all = shelf();
  CHECK(learning_paths().size() == 4);
  for (const LearningPath& path : learning_paths()) {
    std::set<std::string_view> seen;
    for (const std::string_view name : lessons_of(path)) {
      INFO(path.id << ": " << name);
      CHECK(find_entry(all, name));
      CHECK(seen.insert(name).second);
      CHECK(is_in_course(name));
    }
  }
}

TEST_CASE("the lessons of a chapter stand together, and no two have the same position") {
  for (const LearningPath& path : learning_paths()) {
    std::set<std::string_view> titles;
    for (const PathChapter& chapter : chapters_of(path)) {
      INFO(path.id << ": " << chapter.title);
      CHECK(titles.insert(chapter.title).second);
    }
  }
  std::set<std::pair<std::string, std::int64_t>> positions;
  for (const ListedScenario& scenario : builtin_listings())
    for (const Listing::PathPosition& position : scenario.listing.paths) {
      INFO(scenario.name << " on " << position.path);
      CHECK(positions.emplace(position.path, position.order).second);
    }
  CHECK(lessons_of(*find_path("beginning")).front() == "tour/one_server");
}

TEST_CASE("the course has each of its lessons, and what is superseded lies in the archive") {
  const auto lessons = lessons_of(course_path());
  for (const EmbeddedScenario& embedded : embedded_scenarios()) {
    INFO(embedded.name << ", in its field gallery");
    const std::string better = listing_of(embedded.name).superseded_by;
    CHECK((better.empty() || (is_in_course(better) && title_of(better) != better)));
    CHECK(std::filesystem::exists(scenario_file(embedded.name)) == better.empty());
    CHECK(std::count(lessons.begin(), lessons.end(), embedded.name) == (is_in_course(embedded.name) ? 1 : 0));
  }
}

TEST_CASE("no path, search word or example leads to a superseded one") {
  for (const ScenarioSummary& scenario : scenario_index()) {
    INFO(scenario.name);
    const Listing listing = listing_of(scenario.name);
    if (listing.superseded_by.empty()) CHECK(listing_of(scenario.next).superseded_by.empty());
    if (listing.superseded_by.empty()) continue;
    CHECK(listing.paths.empty());
    CHECK(listing.search.empty());
    CHECK_FALSE(listing.quiz);
  }
}

TEST_CASE("a first part leads to its second, and that to the next card", "[full]") {
  const auto next = [](const LearningPath* path, std::string_view name) {
    auto scenario = std::get<Scenario>(load_builtin(name));
    lead_along(path, scenario);
    return scenario.lesson->next;
  };
  for (const LearningPath* path : {&course_path(), &tour_path(), static_cast<const LearningPath*>(nullptr)}) {
    CHECK(next(path, "kafka/zombie_producer") == "kafka/zombie_producer_cured");
    CHECK(next(path, "kafka/zombie_producer_cured") == "kafka/late_commit");
  }
  CHECK(next(&course_path(), "course/jitter") == "course/hedged_requests");
  CHECK(next(find_path("on_call"), "course/jitter") == "course/liveness_probe");
  CHECK(next(find_path("on_call"), "course/liveness_probe") == "course/circuit_breaker");
}

TEST_CASE("a path leads from lesson to lesson, remembers how far somebody is, and ends") {
  auto all = shelf();
  const LearningPath& path = *find_path("on_call");
  const auto lessons = lessons_of(path);
  CHECK(next_on(path, lessons[0]) == lessons[1]);
  CHECK(next_on(path, lessons.back()).empty());
  CHECK(next_on(path, "raft/steady_state").empty());
  CHECK(find_path("nowhere") == nullptr);
  using Why = Recommendation::Why;
  const auto is = [&](Why why, std::string_view name) {
    const auto next = recommend_on(path, all);
    return next && next->why == why && all[next->entry].name == name;
  };
  CHECK(is(Why::start, lessons[0]));
  const auto finish = [&](std::string_view name) { all[*find_entry(all, name)].furthest = 4; };
  finish(lessons[0]);
  CHECK(is(Why::next, lessons[1]));
  all[*find_entry(all, lessons[3])].furthest = 1;
  CHECK(is(Why::go_on, lessons[3]));
  const auto done = [&] {
    for (const LessonList& tile : lesson_lists(all))
      if (tile.path == &path) return tile.done;
    return std::size_t{0};
  };
  CHECK(done() == 1);
  for (const std::string_view name : lessons) finish(name);
  CHECK(done() == lessons.size());
  CHECK_FALSE(recommend_on(path, all));
}

}  // namespace netsplit::paths_test

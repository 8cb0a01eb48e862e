#include "web/model/gallery/paths.h"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <set>

#include "core/scenario/listing.h"
#include "scenarios_embedded.h"
#include "web/model/gallery/find_entry.h"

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

TEST_CASE("each lesson of a path is there, once, and each chapter has some") {
  const auto all = shelf();
  CHECK(learning_paths().size() == 3);
  for (const LearningPath& path : learning_paths()) {
    std::set<std::string_view> seen;
    for (const std::string_view name : lessons_of(path)) {
      INFO(path.id << ": " << name);
      CHECK(find_entry(all, name));
      CHECK(seen.insert(name).second);
    }
    for (const GallerySection& chapter : sections_of(path, all)) {
      INFO(chapter.topic);
      CHECK(chapter.entries.size() >= 3);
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
  CHECK(lessons_of(*find_path("beginning")).front() == "services/one_to_many");
}

TEST_CASE("the way from the beginning leaves out no lesson") {
  const auto lessons = lessons_of(*find_path("beginning"));
  for (const EmbeddedScenario& embedded : embedded_scenarios()) {
    if (embedded.name.starts_with("templates/")) continue;
    INFO(embedded.name << " has no position on the path \"beginning\" in its field gallery");
    CHECK(std::find(lessons.begin(), lessons.end(), embedded.name) != lessons.end());
  }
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
    const auto next = follow(path, all).next;
    return next && next->why == why && all[next->entry].name == name;
  };
  CHECK(is(Why::start, lessons[0]));
  const auto finish = [&](std::string_view name) { all[*find_entry(all, name)].furthest = 4; };
  finish(lessons[0]);
  CHECK(is(Why::next, lessons[1]));
  all[*find_entry(all, lessons[3])].furthest = 1;
  CHECK(is(Why::go_on, lessons[3]));
  CHECK(follow(path, all).done == 1);
  for (const std::string_view name : lessons) finish(name);
  CHECK(follow(path, all).done == lessons.size());
  CHECK_FALSE(follow(path, all).next);
}

}  // namespace netsplit::paths_test

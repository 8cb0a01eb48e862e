#include "core/base/cow_queue.h"

#include <catch2/catch_test_macros.hpp>
#include <deque>
#include <memory>
#include <string>

#include "core/base/rng.h"

namespace netsplit::cow_queue_test {

TEST_CASE("a queue gives and hashes what a deque does, and its copies stay as they were") {
  Rng rng{2};
  CowQueue<std::string> queue;
  std::deque<std::string> model;
  std::vector<std::pair<CowQueue<std::string>, std::deque<std::string>>> copies;
  for (int round = 0; round < 40'000; ++round) {
    // Waves: it grows over several chunks, and then is often empty.
    if (model.empty() || rng.below(100) < (round % 10'000 < 3'000 ? 75u : 35u)) {
      model.push_back("an item that is too long to lie inside a string: " + std::to_string(round));
      queue.push_back(model.back());
    } else {
      REQUIRE(queue.take_front() == model.front());
      model.pop_front();
    }
    REQUIRE(queue.size() == model.size());
    if (rng.below(400) == 0) copies.emplace_back(queue, model);
  }
  for (auto& [copy, was] : copies) {
    CHECK(hash_of(copy) == hash_of(was));
    copy.push_back("own");
    was.emplace_back("own");
    for (const std::string& item : was) REQUIRE(copy.take_front() == item);
    CHECK(copy.empty());
  }
}

TEST_CASE("a queue that nobody has copied lets go of an item when it is taken") {
  const auto token = std::make_shared<int>(0);
  CowQueue<std::shared_ptr<int>> queue;
  for (int i = 0; i < 1000; ++i) queue.push_back(token);
  for (int i = 0; i < 700; ++i) queue.take_front();
  CHECK(token.use_count() == 1 + 300);
}

}  // namespace netsplit::cow_queue_test

#include "core/edit/draft.h"

#include <catch2/catch_test_macros.hpp>

#include "core/edit/parts.h"
#include "core/scenario/run.h"

namespace netsplit {
namespace {

template <class T>
T must(Expected<T> result) {
  if (const auto* error = std::get_if<InputError>(&result)) INFO(error->line());
  const auto* error = std::get_if<InputError>(&result);
  INFO((error ? error->line() : std::string()));
  REQUIRE(std::holds_alternative<T>(result));
  return std::get<T>(std::move(result));
}

/// Somebody who draws.
struct Hand {
  std::string text = empty_draft("My system");

  std::size_t add(std::string_view kind) {
    text = must(with_part(text, *find_part_kind(kind)));
    runs();
    return parts().size() - 1;
  }
  void connect(std::size_t from, std::size_t to) {
    text = must(connected(text, from, to));
    runs();
  }
  std::vector<DraftPart> parts() const { return must(drawn_parts(text)); }
  void runs() const {
    INFO(text);
    const auto loaded = load_scenario(text, "drawn");
    const auto* error = std::get_if<InputError>(&loaded);
    INFO((error ? error->line() : std::string()));
    CHECK(error == nullptr);
  }
};

}  // namespace

TEST_CASE("API, queue, workers and a database are drawn from an empty page, and each step of it runs") {
  Hand hand;
  CHECK(is_empty_draft(hand.text));
  const std::size_t users = hand.add("client");
  const std::size_t api = hand.add("service");
  const std::size_t jobs = hand.add("queue");
  const std::size_t worker = hand.add("worker");
  const std::size_t db = hand.add("store");
  hand.connect(users, api);
  hand.connect(api, jobs);
  hand.connect(jobs, worker);  // workers take from the queue, whichever way it is drawn
  hand.connect(worker, db);
  CHECK(hand.text == R"({
  "version": 1,
  "title": "My system",
  "until": "60s",
  "nodes": [
    {"name": "users", "role": "service.client", "config": {"servers": "api", "rate": 20, "start": "1s"}},
    {"name": "api", "role": "service", "config": {"steps": [{"time": "5ms"}, {"do": "publish", "to": "jobs", "with_key": true}]}},
    {"name": "jobs", "role": "queue.broker"},
    {"name": "worker1..worker3", "role": "queue.consumer", "config": {"servers": "jobs", "workers": 4, "steps": [
      {"time": "20ms"},
      {"do": "write", "to": "db1..db3", "timeout": "400ms", "attempts": 3}]}},
    {"name": "db1..db3", "role": "raft.server", "config": {"members": "db1..db3"}}
  ],
  "network": {"default": {"latency": {"uniform": ["1ms", "2ms"]}}}
}
)");
}

TEST_CASE("a crash of one machine stays one when more machines are put beside it") {
  Hand hand;
  const std::size_t users = hand.add("client");
  const std::size_t api = hand.add("service");
  hand.connect(users, api);
  hand.text.insert(hand.text.rfind("\n}"), R"(,
  "faults": [{"at": "5s", "do": "crash", "node": "api"}])");
  hand.runs();
  hand.text = must(with_count(hand.text, api, 3));
  hand.runs();
  INFO(hand.text);
  CHECK(hand.text.find(R"("name": "api1..api3")") != std::string::npos);
  CHECK(hand.text.find(R"("servers": "api1..api3")") != std::string::npos);
  CHECK(hand.text.find(R"("do": "crash", "node": "api1")") != std::string::npos);
}

}  // namespace netsplit

#include "web/model/gallery/search.h"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <map>
#include <set>

#include "core/scenario/listing.h"
#include "core/scenario/scenario.h"
#include "scenarios_embedded.h"
#include "tests/web/app/desk.h"
#include "web/model/actions/action_search.h"
#include "web/model/gallery/find_entry.h"
#include "web/views/gallery/gallery.h"

namespace netsplit::search_test {

namespace {

/// What the gallery knows of all built-in scenarios.
const std::vector<GalleryEntry>& shelf() {
  static const std::vector<GalleryEntry> all = [] {
    Gallery gallery;
    gallery.open([](const std::string&) { return std::string(); }, {});
    gallery.refresh();
    return std::vector<GalleryEntry>(gallery.entries().begin(), gallery.entries().end());
  }();
  return all;
}

std::vector<std::string> found(std::string_view query) {
  std::vector<std::string> names;
  for (const std::size_t i : look_up(shelf(), query).entries) names.push_back(shelf()[i].name);
  return names;
}

struct Asked {
  const char* query;
  const char* lesson;  ///< one that must be found
  std::size_t among;   ///< the first so many
};

/// As people type: what they call it, questions, names of products, capitals, half a word.
constexpr Asked kAsked[] = {
    {"thundering herd", "cdn/stampede", 1},
    {"cascading failure", "course/bulkhead", 1},
    {"exactly once", "queues/once_in_effect", 1},
    {"Exactly-once delivery", "queues/once_in_effect", 1},
    {"outage", "services/retry_storm", 1},
    {"split brain", "course/split_brain", 1},
    {"split-brain", "course/split_brain", 1},
    {"eventual consistency", "dynamo/how_soon", 1},
    {"eventual consistency", "dynamo/quorums", 3},
    {"retry storm", "services/retry_storm", 1},
    {"retries", "services/in_step", 3},
    {"circuit breaker", "course/circuit_breaker", 1},
    {"why is p99 so slow", "course/hedged_requests", 1},
    {"idempotency key", "payment/idempotency_keys", 1},
    {"customer charged twice", "third_party/charged_twice", 3},
    {"CAP theorem", "replication/one_cut_five_stores", 1},
    {"cap", "replication/one_cut_five_stores", 1},
    {"linearizability", "correctness/what_linearizable_means", 1},
    {"leader election", "raft/leader_crash", 3},
    {"raft", "raft/steady_state", 1},
    {"two phase commit", "course/two_phase_commit", 1},
    {"2pc", "course/two_phase_commit", 1},
    {"distributed lock", "course/distributed_lock", 1},
    {"vector clock", "time/both_kept", 3},
    {"clock skew", "time/profile_or_password", 1},
    {"dead letter queue", "course/dead_letter_queue", 1},
    {"poison message", "queues/poison_message", 3},
    {"replication lag", "course/replication_lag", 1},
    {"read your own writes", "replication/saved_and_gone", 3},
    {"failover lost data", "replication/forty_three_seconds", 3},
    {"kafka", "kafka/where_does_it_go", 1},
    {"min.insync.replicas", "course/kafka_acks", 1},
    {"google spanner", "databases/commit_wait", 2},
    {"aurora", "databases/replica_lag", 1},  // the first of its three on the learning path
    {"repeatable read", "databases/repeatable_read_transfer", 1},
    {"hot partition", "sharding/celebrity", 1},
    {"consistent hashing", "course/consistent_hashing", 1},
    {"cache invalidation", "course/cache_invalidation", 2},
    {"expired certificate", "fallacies/expired", 1},
    {"crdt", "course/crdt", 1},
    {"saga", "course/saga", 1},
    {"transactional outbox", "course/outbox", 1},
    {"system design interview", "services/one_to_many", 3},
    {"load balanc", "services/two_choices", 3},
    {"thunder", "course/cache_stampede", 1},
    {"zero downtime deployment", "services/new_version", 3},
    {"gossip", "course/gossip", 1},
    {"flaky test", "search/worked_on_my_seed", 3},
    {"fallacies of distributed computing", "fallacies/reliable", 1},
    {"managed database", "databases/replica_lag", 11},
    {"managed databases", "databases/commit_wait", 11},
    {"consensus", "raft/steady_state", 1},
    {"clocks", "time/profile_or_password", 1},
};

}  // namespace

TEST_CASE("what people call it finds the lesson that shows it") {
  CHECK(std::size(kAsked) >= 40);
  for (const Asked& asked : kAsked) {
    const std::vector<std::string> names = found(asked.query);
    const auto place = static_cast<std::size_t>(std::find(names.begin(), names.end(), asked.lesson) - names.begin());
    std::string first;
    for (std::size_t i = 0; i < std::min<std::size_t>(3, names.size()); ++i) first += names[i] + " ";
    INFO(asked.query << " finds " << first << "and " << asked.lesson << " as number " << place + 1);
    CHECK(place < asked.among);
  }
}

TEST_CASE("the beginning of a title finds its lesson first") {
  CHECK(found("CAP: when the network splits").front() == "tour/cap");
  CHECK(found("From one server to many").front() == "tour/one_server");
  CHECK(found("Partial failure: a crash in the middle").front() == "tour/partial_failure");
}

TEST_CASE("a lesson in two parts is found once, also by the title of its second part") {
  for (const GalleryEntry& entry : shelf()) CHECK(first_part_of(entry.name).empty());
  CHECK(found(title_of("services/retry_storm_cured")).front() == "services/retry_storm");
}

TEST_CASE("the palette finds the same lessons for the same words, in the same order") {
  std::vector<Action> actions{{"play", "Play", "", request::PlayPause{}, {}}};
  for (const GalleryEntry& entry : shelf())
    actions.push_back({"open." + entry.name, "Open: " + entry.title, "", request::Open{entry.name}, {}});
  const auto listed = [&](std::string_view query) {
    std::vector<std::string> names;
    for (const FuzzyFind& one : find_actions(query, actions, shelf()).list)
      if (const auto* open = std::get_if<request::Open>(&actions[one.index].request)) names.push_back(open->scenario);
    return names;
  };
  for (const Asked& asked : kAsked) {
    INFO(asked.query);
    CHECK(listed(asked.query) == found(asked.query));
  }
  CHECK(listed("open figure 8").front() == "raft/figure_8");
  CHECK(find_actions("pulsar", actions, shelf()).missing == "Pulsar");
}

TEST_CASE("in the palette, a lesson is opened by what people call it") {
  Desk desk;
  desk.app->open_first();
  desk.rest();
  desk.press({ImGuiMod_Ctrl, ImGuiKey_K});
  desk.type("thundering herd");
  desk.press(ImGuiKey_Enter);
  desk.rest();
  CHECK(desk.state("scenario") == "cdn/stampede");
}

TEST_CASE("what isn't there yet says so, and what is nearest") {
  const auto nearest = [](std::string_view query, std::string_view missing, std::string_view lesson) {
    INFO(query);
    CHECK(look_up(shelf(), query).missing == missing);
    REQUIRE_FALSE(found(query).empty());
    CHECK(found(query).front() == lesson);
  };
  nearest("Pulsar", "Pulsar", "kafka/where_does_it_go");
  nearest("nomad", "Nomad", "kubernetes/yaml_to_pod");
  nearest("how does etcd work", "etcd", "raft/steady_state");
  nearest("tidb", "TiDB", "databases/hot_range");
  const auto sections = find_entries(shelf(), "pulsar");
  REQUIRE(sections.size() == 1);
  CHECK(sections[0].title == "No lesson on Pulsar yet. The closest ones:");
  CHECK(look_up(shelf(), "split brain").missing.empty());
  for (const char* there : {"kubernetes", "spanner", "aurora", "cockroachdb"})
    CHECK(look_up(shelf(), there).missing.empty());
}

TEST_CASE("scenarios that share a search word agree on its subject, and each has a rank of its own") {
  std::map<std::string, std::string> subjects;
  std::set<std::pair<std::string, std::int64_t>> ranks;
  for (const ListedScenario& scenario : builtin_listings())
    for (const Listing::SearchWords& listed : scenario.listing.search)
      for (const std::string& word : listed.words) {
        INFO(scenario.name << ": " << word);
        CHECK(subjects.emplace(word, listed.instead_of).first->second == listed.instead_of);
        // The course has ranks of its own, since it comes first at equal ones.
        CHECK(ranks.emplace(word, scenario.name.starts_with("course/") ? -listed.rank : listed.rank).second);
      }
  CHECK(subjects.size() > 300);
}

TEST_CASE("nonsense finds nothing, and nothing typed finds all") {
  CHECK(found("xyzzy plugh").empty());
  CHECK(found("%%%").size() == shelf().size());
  CHECK(found("").size() == shelf().size());
}

}  // namespace netsplit::search_test

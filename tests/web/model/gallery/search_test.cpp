#include "web/model/gallery/search.h"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <map>
#include <set>

#include <cstdlib>
#include <fstream>
#include "core/scenario/scenario.h"
#include "core/scenario/teaching/listing.h"
#include "core/text/words.h"
#include "scenarios_embedded.h"
#include "tests/web/app/desk.h"
#include "tests/web/app/page.h"
#include "web/model/actions/action_search.h"
#include "web/model/gallery/find_entry.h"
#include "web/views/gallery/gallery.h"

namespace netsplit::search_test {

namespace {

/// What the gallery knows of all built-in scenarios.
const std::vector<GalleryEntry>& shelf() {
  static const std::vector<GalleryEntry> all = [] {
    Page page;
    Gallery gallery(page);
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
    {"thundering herd", "course/cache_stampede", 1},
    {"cascading failure", "course/bulkhead", 1},
    {"exactly once", "course/at_least_once", 1},
    {"Exactly-once delivery", "course/at_least_once", 1},
    {"outage", "course/retry_storm", 1},
    {"split brain", "course/split_brain", 1},
    {"split-brain", "course/split_brain", 1},
    {"eventual consistency", "course/crdt", 1},
    {"eventual consistency", "course/linearizability", 5},
    {"retry storm", "course/retry_storm", 1},
    {"retries", "course/jitter", 3},
    {"circuit breaker", "course/circuit_breaker", 1},
    {"why is p99 so slow", "course/hedged_requests", 1},
    {"idempotency key", "tour/partial_failure", 1},
    {"customer charged twice", "tour/partial_failure", 3},
    {"CAP theorem", "tour/cap", 1},
    {"cap", "tour/cap", 1},
    {"linearizability", "course/linearizability", 1},
    {"leader election", "tour/consensus", 1},
    {"raft", "tour/consensus", 1},
    {"two phase commit", "course/two_phase_commit", 1},
    {"2pc", "course/two_phase_commit", 1},
    {"distributed lock", "course/distributed_lock", 1},
    {"vector clock", "course/vector_clocks", 3},
    {"clock skew", "tour/clocks", 1},
    {"dead letter queue", "course/dead_letter_queue", 1},
    {"poison message", "course/dead_letter_queue", 3},
    {"replication lag", "course/replication_lag", 1},
    {"read your own writes", "course/replication_lag", 3},
    {"failover lost data", "course/failover", 1},
    {"kafka", "tour/kafka", 1},
    {"min.insync.replicas", "course/kafka_acks", 1},
    {"google spanner", "course/truetime", 2},
    {"aurora", "tour/databases", 1},
    {"repeatable read", "course/write_skew", 1},
    {"hot partition", "course/hot_shard", 1},
    {"consistent hashing", "course/consistent_hashing", 1},
    {"cache invalidation", "course/cache_invalidation", 2},
    {"expired certificate", "fallacies/expired", 1},
    {"crdt", "course/crdt", 1},
    {"saga", "course/saga", 1},
    {"transactional outbox", "course/outbox", 1},
    {"system design interview", "tour/one_server", 3},
    {"load balanc", "course/load_balancing", 1},
    {"thunder", "course/cache_stampede", 1},
    {"zero downtime deployment", "services/new_version", 3},
    {"gossip", "course/gossip", 1},
    {"flaky test", "search/worked_on_my_seed", 3},
    {"fallacies of distributed computing", "tour/fallacies", 1},
    {"managed database", "tour/databases", 1},
    {"managed databases", "course/truetime", 11},
    {"consensus", "tour/consensus", 1},
    {"clocks", "tour/clocks", 1},
    {"k8s", "tour/kubernetes", 1},
};

}  // namespace

TEST_CASE("The title of an own scenario finds it before any lesson", "[gallery]") {
  std::vector<GalleryEntry> entries = shelf();
  entries.emplace_back().name = "mine/draft";
  for (const char* title : {"My system", "Retry storm"}) {
    entries.back().title = title;
    CHECK(look_up(entries, title).entries.at(0) == entries.size() - 1);
  }
}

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

TEST_CASE("each topic of an overview course finds its lesson first") {
  std::ifstream topics("tests/web/model/gallery/topics.txt");
  std::size_t count = 0;
  for (std::string lesson, topic; topics >> lesson && std::getline(topics, topic); ++count) {
    INFO(topic);
    CHECK(found(topic).at(0) == lesson);
  }
  CHECK(count > 90);
}

// Each line has a lesson, or several with "|" between them, and a question. NETSPLIT_QUESTIONS names another such file.
TEST_CASE("a whole question finds its lesson first") {
  const char* other = std::getenv("NETSPLIT_QUESTIONS");
  std::ifstream questions(other ? other : "tests/web/model/gallery/questions.txt");
  std::size_t count = 0;
  for (std::string lessons, question; questions >> lessons && std::getline(questions, question); ++count) {
    std::vector<std::string> names = found(question);
    names.resize(3);
    const std::vector<std::string_view> wanted = words_in(lessons, "|");
    if (std::find(wanted.begin(), wanted.end(), names[0]) == wanted.end())
      FAIL_CHECK(lessons << question << ": finds " << names[0] << ' ' << names[1] << ' ' << names[2]);
    else
      SUCCEED();
  }
  REQUIRE(count >= (other ? 1 : 60));
}

TEST_CASE("the beginning of a title finds its lesson first") {
  CHECK(found("CAP: when the network splits").front() == "tour/cap");
  CHECK(found("From one server to many").front() == "tour/one_server");
  CHECK(found("Partial failure: a crash in the middle").front() == "tour/partial_failure");
}

TEST_CASE("a lesson in two parts is found once, also by the title of its second part") {
  for (const GalleryEntry& entry : shelf()) CHECK(first_part_of(entry.name).empty());
  CHECK(found(title_of("services/cold_cache_cured")).front() == "services/cold_cache");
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
  CHECK(desk.state("scenario") == "course/cache_stampede");
}

TEST_CASE("what isn't there yet says so, and what is nearest") {
  const auto nearest = [](std::string_view query, std::string_view missing, std::string_view lesson) {
    INFO(query);
    CHECK(look_up(shelf(), query).missing == missing);
    REQUIRE_FALSE(found(query).empty());
    CHECK(found(query).front() == lesson);
  };
  nearest("Pulsar", "Pulsar", "course/kafka_partitions");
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
        // The course has ranks of its own, since it comes first.
        CHECK(ranks.emplace(word, is_in_course(scenario.name) ? -listed.rank : listed.rank).second);
      }
  CHECK(subjects.size() > 300);
}

TEST_CASE("a mistyped word gets a suggestion, with its lessons") {
  const auto sections = find_entries(shelf(), "kafak");
  REQUIRE(sections.size() == 1);
  CHECK(sections[0].title == "Did you mean “kafka”?");
  CHECK(shelf()[sections[0].entries.at(0)].name == "tour/kafka");
  CHECK(find_entries(shelf(), "xyzzy plugh").empty());
}

TEST_CASE("the home screen takes a long question whole") {
  const std::string question = "why does my consumer group keep rebalancing when one of the workers is slow to poll";
  Desk desk;
  desk.app->open_start();
  desk.rest();
  desk.type(question);
  desk.rest();
  CHECK(desk.read("gallery", "/query") == question);
}

TEST_CASE("nonsense finds nothing, and nothing typed finds all") {
  CHECK(found("xyzzy plugh").empty());
  CHECK(found("why does the xyzzy plugh frobnicate").empty());
  const auto listed =
      std::count_if(shelf().begin(), shelf().end(), [](const GalleryEntry& e) { return !e.is_superseded; });
  CHECK(std::ssize(found("%%%")) == listed);
  CHECK(std::ssize(found("")) == listed);
  CHECK(std::ssize(shelf()) > listed + 50);
}

}  // namespace netsplit::search_test

// The containers of a range beside std::map: the same answers, and the hashes that links hold.
#include <catch2/catch_test_macros.hpp>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/base/rng.h"
#include "core/protocols/cockroach/mvcc/by_txn.h"
#include "core/protocols/cockroach/mvcc/lazy_data.h"
#include "core/protocols/cockroach/mvcc/timestamp_cache.h"

namespace netsplit::cockroach::containers_test {
namespace {

using Model = std::map<std::pair<std::string, Timestamp>, TxnId>;

/// Some are longer than their abbreviations, some end in zeros, and some have bytes that are negative as a char.
std::string any_key(Rng& rng) {
  static constexpr char kBytes[] = {'\0', 'a', 'b', '\xe9'};
  std::string key = rng.below(2) == 0 ? "k" : "order/";
  for (std::uint64_t n = rng.below(6); n > 0; --n) key += kBytes[rng.below(4)];
  return key;
}

Timestamp any_time(Rng& rng) { return {ms(static_cast<std::int64_t>(rng.below(3)))}; }

Tree::Item item_of(const Model::value_type& entry) {
  return {entry.first.first, entry.first.second, Value::of(Version{entry.second})};
}

bool is(const Tree::Item* item, const Model& model, Model::const_iterator at) {
  return at == model.end() ? !item : item && *item == item_of(*at);
}

bool holds(const Tree& tree, const Model& model) {
  std::uint64_t digest = 0;
  const Tree::Item* item = tree.first_from({});
  for (auto at = model.begin(); at != model.end(); ++at, item = tree.after(*item)) {
    if (!is(item, model, at)) return false;
    digest += hash_of(*item);
  }
  return !item && tree.size() == model.size() && hash_of(tree) == hash_of(digest);
}

bool answers_alike(const Tree& tree, const Model& model, Rng& rng) {
  const std::string key = any_key(rng);
  const std::string end = any_key(rng);
  const Timestamp at = any_time(rng);
  const auto before = [&](Model::const_iterator place) {
    return place == model.begin() ? model.end() : std::prev(place);
  };
  const auto first = model.lower_bound({key, kEarliest});
  const auto latest = before(model.upper_bound({key, at}));
  return is(tree.find(key, at), model, model.find({key, at})) &&
         is(tree.first_from(key, at), model, model.lower_bound({key, at})) &&
         is(tree.last_before(key, at), model, before(model.lower_bound({key, at}))) &&
         is(tree.first_in(key, end), model, first != model.end() && first->first.first < end ? first : model.end()) &&
         is(tree.latest(key, at), model, latest != model.end() && latest->first.first == key ? latest : model.end());
}

TEST_CASE("a range's tree answers as a map while it grows and empties, and its copies stay as they were",
          "[cockroach]") {
  Rng rng{1};
  Tree tree;
  Model model;
  std::vector<std::pair<Tree, Model>> copies;
  std::size_t most = 0;
  for (TxnId step = 0; step < 12'000; ++step) {
    const std::pair place(any_key(rng), any_time(rng));
    if (rng.below(10) < (step % 6'000 < 4'000 ? 9u : 0u)) {
      tree.put(item_of({place, model[place] = step}));
    } else {
      // Mostly one that is there, and often the first, so that whole pages become empty.
      const auto near = rng.below(3) == 0 ? model.begin() : model.lower_bound(place);
      const auto gone = near == model.end() || rng.below(10) == 0 ? place : near->first;
      tree.erase(gone.first, gone.second);
      model.erase(gone);
    }
    most = std::max(most, model.size());
    REQUIRE(answers_alike(tree, model, rng));
    if (step % 500 != 499) continue;
    REQUIRE(holds(tree, model));
    copies.emplace_back(tree, model);
  }
  CHECK(most > 32 * 32);  // three levels
  CHECK(model.empty());
  for (const auto& [copy, then] : copies) {
    CHECK(holds(copy, then));
    CHECK((copy == copies[3].first) == (then == copies[3].second));
  }
}

TEST_CASE("a tree that is split and joined again equals what it was", "[cockroach]") {
  Rng rng{2};
  Tree whole;
  Model model;
  for (TxnId txn = 0; txn < 500; ++txn) {
    const std::pair place(any_key(rng), any_time(rng));
    whole.put(item_of({place, model[place] = txn}));
  }
  for (const std::string key : {"", "ka", "order/b", "z"}) {
    Tree left = whole;
    const Tree right = left.split_off(key);
    const auto cut = model.lower_bound({key, kEarliest});
    CHECK(holds(left, {model.begin(), cut}));
    CHECK(holds(right, {cut, model.end()}));
    left.absorb(right);
    CHECK(left == whole);
    left.absorb(right);
    CHECK(holds(left, model));
  }
}

TEST_CASE("a timestamp cache has the steps and the hash of a map", "[cockroach]") {
  Rng rng{3};
  TimestampCache cache;
  std::map<std::string, TimestampCache::Mark> steps{};
  const auto mark_of = [&](const std::string& key) {
    const auto after = steps.upper_bound(key);
    return after == steps.begin() ? TimestampCache::Mark{} : std::prev(after)->second;
  };
  for (TxnId txn = 0; txn < 300; ++txn) {
    const std::string key = any_key(rng);
    const std::string end = std::max(key_after(key), txn % 10 == 0 ? any_key(rng) : key);
    const TimestampCache::Mark mark{{ms(static_cast<std::int64_t>(rng.below(50)))}, txn};
    cache.add(key, end, mark);
    const auto last = steps.emplace(end, mark_of(end)).first;
    for (auto step = steps.emplace(key, mark_of(key)).first; step != last; ++step) step->second.raise(mark);
    REQUIRE(hash_of(cache.newer.steps) == hash_of(steps));
  }
}

TEST_CASE("what is kept by transaction is found and hashed as in a map", "[cockroach]") {
  Rng rng{4};
  ByTxn<int> kept;
  std::map<TxnId, int> model;
  for (int step = 0; step < 1'000; ++step) {
    const auto txn = static_cast<TxnId>(static_cast<std::uint64_t>(step) + rng.below(40));
    REQUIRE((kept.find(txn) ? *kept.find(txn) : -1) == (model.contains(txn) ? model[txn] : -1));
    kept.add(txn, step);
    model.emplace(txn, step);
    if (model.size() > 20) {
      kept.drop_first();
      model.erase(model.begin());
    }
    REQUIRE(hash_of(kept) == hash_of(model));
  }
}

TEST_CASE("batches that wait are seen by whoever looks, copies, compares or hashes", "[cockroach]") {
  const Value intent = Value::of(Intent{.txn = {.id = 7}, .at = {ms(5)}, .version = Value::of(Version{7})});
  const std::vector<Batch> batches{{.key = "x", .intent = intent},
                                   {.resolutions = {{"x", 7, true}}, .commit_at = {ms(6)}},
                                   {.key = "y", .intent = intent}};
  RangeData eager;
  for (const Batch& batch : batches) eager.apply(batch);
  const auto lazy = [&] {
    LazyData data;
    for (const Batch& batch : batches)
      CHECK(data.apply(Value::of(batch)) == (batch.intent ? Timestamp{ms(5)} : kLatest));
    return data;
  };
  CHECK(eager.size() == 1);
  CHECK(*lazy() == eager);
  CHECK(hash_of(lazy()) == hash_of(eager));
  CHECK(lazy() != LazyData{});
  const LazyData original = lazy();
  LazyData copy;
  copy = original;
  CHECK(copy.write().split_off("y").intent("y"));
  CHECK(*original == eager);
}

}  // namespace
}  // namespace netsplit::cockroach::containers_test

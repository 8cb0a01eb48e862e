#include "core/protocols/kafka/storage/batches.h"

#include <catch2/catch_test_macros.hpp>
#include <vector>

#include "core/base/rng.h"
#include "core/protocols/kafka/storage/log.h"
#include "tests/thorough.h"

namespace netsplit::kafka::batches_test {

/// What one of 100 partitions gets from a producer that goes through 10,000 keys, at ten records a batch.
std::vector<Stored> steady_batches(std::size_t how_many) {
  std::vector<Stored> all;
  std::uint32_t number = 0;
  for (std::int32_t offset = 0; all.size() < how_many; offset += 10) {
    Batch batch{.producer_epoch = 0, .producer = 7, .sequence = offset, .count = 10, .bytes = 1061};
    batch.timestamp = 3s + 1ms * offset;
    while (batch.records.size() < 10) {
      const std::uint32_t key = number++ % 10'000;
      if (Rng{key}.next() % 100 != 0) continue;
      batch.records.push_back({number, 1, key, static_cast<std::uint32_t>(batch.records.size()), 123'456, NodeId{6}});
    }
    all.push_back({offset, 1, 10, Value::of(std::move(batch))});
  }
  return all;
}

/// Mostly the usual value, or else a small one, an extreme one, or any.
template <class T>
void disturb(T& field, Rng& rng) {
  if (rng.below(12) != 0) return;
  const std::uint64_t choices[] = {rng.below(5), ~std::uint64_t{0}, std::uint64_t{1} << 63, rng.next()};
  field = static_cast<T>(choices[rng.below(4)]);
}

Stored odd_batch(const Stored& like, Offset from, Rng& rng) {
  Batch b = like.batch();
  b.records.resize(rng.below(30) == 0 ? 70 : static_cast<std::size_t>(rng.below(11)));
  if (rng.below(2) == 0)
    for (Records& r : b.records) {
      for (std::uint32_t* field : {&r.number, &r.count, &r.key, &r.delta, &r.life, &r.cents}) disturb(*field, rng);
      disturb(r.origin, rng);
      disturb(r.format, rng);
      disturb(r.kind, rng);
    }
  for (std::int32_t* field : {&b.producer_epoch, &b.sequence, &b.coordinator_epoch}) disturb(*field, rng);
  for (std::uint32_t* field : {&b.count, &b.bytes}) disturb(*field, rng);
  disturb(b.kind, rng);
  disturb(b.producer, rng);
  disturb(b.transaction, rng);
  std::int64_t at = b.timestamp.count();
  disturb(at, rng);
  b.timestamp = Time{at};
  if (rng.below(10) == 0) b.state = like.value;
  Stored stored{from + static_cast<Offset>(rng.below(2)), 1, 1 + static_cast<std::uint32_t>(rng.below(10)),
                Value::of(std::move(b))};
  disturb(stored.leader_epoch, rng);
  return stored;
}

void check_reading(const Batches& batches, const std::vector<Stored>& plain, Offset from, Rng& rng) {
  const auto first = std::find_if(plain.begin(), plain.end(), [&](const Stored& s) { return s.end() > from; });
  REQUIRE(batches.index_at(from) == static_cast<std::size_t>(first - plain.begin()));
  const Offset to = from + static_cast<Offset>(rng.below(1000));
  const auto most = static_cast<std::int64_t>(rng.below(100'000));
  AppendLog<Stored> expected;
  std::int64_t sum = 0;
  for (auto s = first; s != plain.end() && s->end() <= to && (s == first || sum + s->value.bytes() <= most); ++s) {
    expected.push_back(*s);
    sum += s->value.bytes();
  }
  std::int64_t bytes = 5;
  REQUIRE(batches.read(from, to, most, bytes) == expected);
  REQUIRE(bytes == 5 + sum);
}

TEST_CASE("the batches of a log hold, find and hash what a plain sequence does, and copies stay as they were",
          "[kafka]") {
  const std::vector<Stored> usual = steady_batches(200);
  Rng rng = Rng::stream(1, "batches");
  Batches batches;
  std::vector<Stored> plain;
  for (int step = 0; step < thorough(600, 100); ++step) {
    const Batches copy = batches;
    const std::vector<Stored> before = plain;
    const auto n = static_cast<std::size_t>(rng.below(plain.size() + 3));
    const std::uint64_t what = rng.below(4);
    if (what == 0) {
      batches.truncate(n);
      plain.resize(std::min(n, plain.size()));
    } else if (what == 1) {
      batches.drop_front(n);
      plain.erase(plain.begin(), plain.begin() + static_cast<std::ptrdiff_t>(std::min(n, plain.size())));
    } else {
      for (auto i = static_cast<std::size_t>(rng.below(usual.size())); i < usual.size(); ++i) {
        plain.push_back(odd_batch(usual[i], plain.empty() ? 0 : plain.back().end(), rng));
        batches.push_back(plain.back());
      }
    }
    const Offset end = plain.empty() ? 0 : plain.back().end();
    check_reading(batches, plain, static_cast<Offset>(rng.below(static_cast<std::uint64_t>(end) + 3)) - 1, rng);
    REQUIRE(std::equal(batches.begin(), batches.end(), plain.begin(), plain.end()));
    REQUIRE(std::equal(copy.begin(), copy.end(), before.begin(), before.end()));
    REQUIRE(hash_of(batches) == hash_of(plain));
    REQUIRE((batches == copy) == (plain == before));
    Batches packed_otherwise;
    for (const Stored& stored : plain) packed_otherwise.push_back(stored);
    REQUIRE(batches == packed_otherwise);
  }
}

TEST_CASE("a steady batch of ten records with keys packs into less than three bytes", "[kafka]") {
  const std::vector<Stored> usual = steady_batches(3 * Batches::kPerPack);
  KeyCycle cycle;
  for (std::size_t first = 0; first < usual.size(); first += Batches::kPerPack) {
    const std::span<const Stored> some(&usual[first], Batches::kPerPack);
    const PackedBatches packed = pack(some, cycle);
    const AppendLog<Stored> again = unpack(packed);
    CHECK(std::equal(again.begin(), again.end(), some.begin(), some.end()));
    if (first > 0) CHECK(packed.bytes.size() < 3 * Batches::kPerPack);
  }
}

TEST_CASE("two logs are found to part at the same offset, whether the batch there is packed or not", "[kafka]") {
  const std::vector<Stored> usual = steady_batches(220);
  for (const std::size_t parting : {0u, 63u, 64u, 130u, 192u, 219u}) {
    Batches ours;
    Batches theirs;
    for (std::size_t i = 0; i < usual.size(); ++i) {
      ours.push_back(usual[i]);
      theirs.push_back({usual[i].base, i < parting ? 1 : 2, usual[i].count, usual[i].value});
    }
    const Offset at = usual[parting].base;
    CHECK(ours != theirs);
    CHECK(first_difference(ours, ours, 2200) == kNone);
    CHECK(first_difference(ours, theirs, 2200) == at);
    theirs.drop_front(parting / 2);
    CHECK(first_difference(ours, theirs, 2200) == at);
    theirs.truncate(parting - parting / 2);
    CHECK(first_difference(ours, theirs, at) == at);
    CHECK(first_difference(theirs, ours, 2200) == kNone);
  }
}

}  // namespace netsplit::kafka::batches_test

// Compaction, and the tables that consumers build from what it leaves.
#include "core/protocols/kafka/storage/log.h"
#include "tests/protocols/kafka/shop_lab.h"
#include "tests/thorough.h"

namespace netsplit::kafka::shop_table_test {
namespace {

using namespace shop_lab;

/// A letter is a record of that key, and a capital its tombstone. Each is a batch; a space begins a new segment.
struct Letters {
  TopicConfig config;
  Log log;
  Time now = 1s;

  explicit Letters(std::string_view letters) {
    config.cleanup = Cleanup::compact;
    config.segment_ms = 500;
    config.delete_retention_ms = 10'000;
    add(letters);
  }
  void add(std::string_view letters) {
    for (const char c : letters) {
      if (c == ' ') {
        now += 1s;
        continue;
      }
      const Records record{.number = static_cast<std::uint32_t>(log.end),
                           .key = static_cast<std::uint32_t>(c | 0x20),
                           .kind = c < 'a' ? Records::Kind::tombstone : Records::Kind::value};
      log.append({log.end, 0, 1, Value::of(Batch{.count = 1, .bytes = 100, .timestamp = now, .records = {record}})},
                 config);
    }
    log.set_high_watermark(log.end);
  }
  /// Each record that is left, with its offset.
  std::string compacted() {
    log.compact(config, now);
    std::string left;
    for (const Stored& stored : log.batches)
      for (const Records& r : stored.batch().records)
        left += static_cast<char>(r.kind == Records::Kind::value ? r.key : r.key - 0x20) +
                std::to_string(stored.base + r.delta);
    return left;
  }
};

TEST_CASE("compaction keeps the last value of each key, at its offset and in its order", "[kafka]") {
  Letters letters("abca bdb e");
  CHECK(letters.compacted() == "c2a3d5b6e7");
  CHECK(letters.log.start == 0);
  CHECK(letters.log.end == 8);
}

TEST_CASE("compaction spares the active segment, and what is there replaces nothing yet", "[kafka]") {
  CHECK(Letters("aaa").compacted() == "a0a1a2");
  CHECK(Letters("aab aab").compacted() == "a1b2a3a4b5");
}

TEST_CASE("compaction waits until enough of the log is new", "[kafka]") {
  Letters letters("abcd a");
  CHECK(letters.compacted() == "a0b1c2d3a4");
  letters.add(" b");
  CHECK(letters.compacted() == "a0b1c2d3a4b5");
  letters.add("bbb e");
  CHECK(letters.compacted() == "c2d3a4b8e9");
}

TEST_CASE("a tombstone removes its key's values, and stays for delete.retention.ms after its first cleaning",
          "[kafka]") {
  Letters letters("abA b");
  letters.now += 60s;
  CHECK(letters.compacted() == "b1A2b3");
  letters.add("bbb b");
  CHECK(letters.compacted() == "A2b6b7");
  letters.now += 10s;
  letters.add("bbbbbb b");
  CHECK(letters.compacted() == "b13b14");
}

/// k9 is written at 5 s and deleted at 8 s, among four keys that are written all the time.
World tables(const std::string& faults, std::uint64_t seed, std::int64_t retention_ms = 3'000) {
  return after(
      30s,
      begin(
          R"({"name": "p", "role": "kafka.producer", "config": {"rate": 8, "keys": 4, "start": "3s", "stop": "24s"}},
        {"name": "t1..t2", "role": "kafka.consumer", "config": {"table": true, "auto.offset.reset": "earliest"}})",
          tell("5s", "p", R"("send": {"key": 9})") + "," +
              tell("8s", "p", R"("send": {"key": 9, "kind": "tombstone"})") + "," + faults,
          seed,
          fmt::format(
              R"("num.partitions": 1, "log.cleanup.policy": "compact", "log.roll.ms": 1000, "log.cleaner.backoff.ms": 1000,
                        "log.cleaner.delete.retention.ms": {})",
              retention_ms)));
}
constexpr const char* kAway =
    R"({"at": "7s", "do": "pause", "node": "t2"}, {"at": "20s", "do": "resume", "node": "t2"})";

TEST_CASE("a reader that is away for longer than delete.retention.ms keeps a deleted key, and no other does",
          "[kafka]") {
  for (std::uint64_t seed = 1; seed <= thorough<std::uint64_t>(10, 2); ++seed) {
    const World missed = tables(kAway, seed);
    REQUIRE(missed.violations().size() == 1);
    CHECK(missed.violations()[0].claim == &kNoDeletionMissed);
    CHECK(missed.violations()[0].node == missed.find("t2"));
    CHECK(node(missed, "t1").table.rows.size() == 4);
    CHECK(node(missed, "t2").table.rows.contains(9));

    const World in_time = tables(kAway, seed, 20'000);
    CHECK(broken(in_time).empty());
    CHECK(node(in_time, "t2").table == node(in_time, "t1").table);
  }
}

TEST_CASE("a table that is rebuilt from the compacted log equals one that saw every record", "[kafka]") {
  for (const std::string& fault : {crash(20'000, "t2"), tell("7s", "t2", R"("redeploy": {"for": "15s"})")}) {
    const World world = tables(fault, 1);
    CHECK(broken(world).empty());
    CHECK(node(world, "t2").table.rows == node(world, "t1").table.rows);
    CHECK(node(world, "t2").processed < node(world, "t1").processed / 2);
  }
}

TEST_CASE("a missed tombstone is no finding when its key was written again", "[kafka]") {
  const World world = tables(kAway + ("," + tell("18s", "p", R"("send": {"key": 9})")), 1);
  CHECK(broken(world).empty());
  CHECK(node(world, "t2").table.rows == node(world, "t1").table.rows);
}

}  // namespace
}  // namespace netsplit::kafka::shop_table_test

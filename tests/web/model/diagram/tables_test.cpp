#include "web/model/diagram/tables.h"

#include <catch2/catch_test_macros.hpp>
#include <catch2/generators/catch_generators.hpp>
#include <string>

#include "core/timeline/description.h"
#include "tests/web/views/scene/running_system.h"

namespace netsplit::tables_test {
namespace {

using facts::Table;

std::string rows_in_words(const Table& table) {
  std::string all;
  for (const Table::Row& row : table.rows) all += (all.empty() ? "" : "; ") + diagram::row_in_words(table, row);
  return all;
}

struct Lesson : RunningSystem {
  explicit Lesson(std::string_view name) : RunningSystem(std::get<Scenario>(load_builtin(name)).text.c_str()) {}
  Table at(Time time, std::size_t nth = 0) const {
    timeline->seek(time);
    return diagram::tables_at(*timeline).at(nth);
  }
  std::string rows(Time time, std::size_t nth = 0) const { return rows_in_words(at(time, nth)); }
  /// As the inspector has it.
  std::int64_t number(NodeId of, std::string_view field) const {
    for (const Described& item : describe_node(timeline->world(), of).role.children)
      if (item.name == field) return item.number.value();
    FAIL("no field " << field);
    return 0;
  }
};

}  // namespace

TEST_CASE("Two sessions show what they ran and got, beside the rows", "[tables][full]") {
  const Lesson doctors("databases/two_doctors");
  CHECK(doctors.rows(300ms, 0) ==
        "BEGIN; SELECT day0000, on call; SELECT day0001, on call; UPDATE day0000 = off call, ok; COMMIT, ok");
  CHECK(doctors.rows(300ms, 2) == "row day0000, committed off call; row day0001, committed off call");
  CHECK(doctors.at(900ms, 1).title == "bob");
  const Table dave = doctors.at(1450ms, 1);
  CHECK(dave.title == "dave");
  CHECK(rows_in_words(dave).ends_with(
      "COMMIT, ERROR 40001; BEGIN; SELECT night0000, off call; SELECT night0001, on call; COMMIT, ok"));
  CHECK(doctors.rows(1450ms, 2) == "row night0000, committed off call; row night0001, committed on call");
}

TEST_CASE("Going back in time takes back statements and rows", "[tables][full]") {
  const Lesson bank("databases/repeatable_read_transfer");
  CHECK(bank.rows(2600ms, 2) == "row p/cleo, committed 70; row p/dan, committed 50; row p/shop, committed 180");
  CHECK(bank.rows(1100ms, 2) == "row m/ann, committed 70; row m/bob, committed 50; row m/shop, committed 150");
  CHECK(bank.rows(205ms, 1).ends_with("UPDATE m/shop = 150, blocked"));
  CHECK(bank.rows(205ms, 2).ends_with("row m/shop, committed 100, uncommitted 130"));
  CHECK(bank.at(50ms).rows.empty());
}

TEST_CASE("An edge is stale while it serves an older version than its origin has", "[tables][full]") {
  const Lesson cdn("cdn/old_price_in_sydney");
  const auto stale = [&](Time time) {
    std::string names;
    for (const Table::Row& row : cdn.at(time).rows)
      if (row.cells[1].tone == Tone::bad) names += row.cells[0].text + ' ' + row.cells[1].text;
    return names;
  };
  CHECK(stale(19s).empty());
  CHECK(stale(25s) == "edge-syd v1 stale");
  CHECK(cdn.at(25s).rows[0].cells[1].text == "v2");
  CHECK(stale(70s).empty());
}

TEST_CASE("A pod that fits nowhere is shown with the scheduler's reason", "[tables][full]") {
  const Lesson cluster("kubernetes/yaml_to_pod");
  CHECK(cluster.at(11s).room == 0);
  const Table pending = cluster.at(25s);
  REQUIRE(pending.rows.size() == 1);
  CHECK(rows_in_words(pending).ends_with(", Pending, 3 Insufficient cpu"));
  CHECK(pending.note.value().text.ends_with("0/3 nodes are available: 3 Insufficient cpu."));
}

TEST_CASE("The copies of a volume show their log positions, and a write quorum has reached the mark",
          "[tables][full]") {
  const Lesson aurora("databases/log_only");
  const Table log = aurora.at(GENERATE(106ms, 200ms, 400ms));
  REQUIRE(log.rows.size() == 6);
  CHECK(log.marks[0].at == aurora.number(aurora.node("db"), "VDL"));
  int reached = 0;
  for (const Table::Row& row : log.rows) {
    CHECK(row.bars.at(0).to == aurora.number(row.node, "SCL"));
    reached += row.bars.at(0).to >= log.marks[0].at ? 1 : 0;
  }
  CHECK(reached >= 4);
}

TEST_CASE("What a recovery finds on three copies is not yet shown as durable", "[tables][full]") {
  const Lesson aurora("tour/databases");
  const std::int64_t before = aurora.at(9s).marks[0].at;
  aurora.timeline->act(command::Crash{aurora.node("db"), false});
  aurora.timeline->act(command::Restart{aurora.node("db")});
  CHECK(aurora.at(13s).marks[0].at == before);
}

TEST_CASE("The durable point outlasts a lost zone, the writer's crash and the repair", "[tables][full]") {
  const Lesson aurora("databases/zone_and_one_more");
  CHECK(aurora.at(3s).title == "The log: 4 of 6 copies up");
  CHECK(aurora.at(4500ms).note.value().tone == Tone::bad);
  std::int64_t durable = 0;
  for (Time time = 1s; time <= 25s; time += 1s) {
    const Table log = aurora.at(time);
    CHECK(log.rows.size() == 6);
    CHECK(log.marks[0].at >= durable);
    durable = log.marks[0].at;
    CHECK(durable < 1000);
  }
  CHECK(aurora.at(25s).title == "The log: 6 of 6 copies up");
}

TEST_CASE("Ranges show their leaseholders and their load", "[tables][full]") {
  const Lesson hot("databases/hot_range");
  const Table one = hot.at(8s);
  REQUIRE(one.rows.size() == 1);
  CHECK(one.rows[0].node == hot.node("n1"));
  CHECK(one.rows[0].bars.at(0).to > 80);
  CHECK(one.rows[0].bars.at(0).to <= 100);
  const Table two = hot.at(30s);
  REQUIRE(two.rows.size() == 2);
  CHECK(two.rows[0].bars.at(0).to > two.marks.at(0).at);
  CHECK(two.rows[1].node == hot.node("n2"));
  CHECK(two.rows[1].bars.at(0).to == 0);
}

TEST_CASE("A clock is shown against the limit at which its node stops", "[tables][full]") {
  const Lesson clocks("databases/clock_400ms_off");
  CHECK(clocks.at(2s).title == "Ranges");
  CHECK(clocks.rows(5s) == "n1, 0 ms; n2, +390 ms; n3, 0 ms");
  CHECK(clocks.at(5s).rows[1].bars.at(0).tone != Tone::bad);
  CHECK(clocks.at(10s).rows[1].bars.at(0).tone == Tone::bad);
  CHECK(clocks.at(10s, 1).rows[1].cells[3].text == "no service");
}

TEST_CASE("A commit waits until its timestamp has left the interval of its server", "[tables][full]") {
  const Lesson spanner("databases/commit_wait");
  const Table waiting = spanner.at(10019ms);
  CHECK(rows_in_words(waiting) == "wait1, waits 5 ms; wait2, ±4 ms; wait3, ±4 ms");
  CHECK(waiting.rows[0].bars.at(0).from == us(-500).count());
  CHECK(waiting.rows[0].bars.at(0).to == us(7500).count());
  CHECK(waiting.marks.at(1).at > waiting.rows[0].bars.at(0).from);
  CHECK(spanner.rows(10019ms, 1).starts_with("rush1, ±4 ms"));
  const Table done = spanner.at(10025ms);
  CHECK(done.rows[0].cells[1].text == "±4 ms");
  CHECK(done.marks.at(1).at < done.rows[0].bars.at(0).from);

  const Lesson store("time/commit_wait");
  CHECK(store.rows(29125ms).starts_with("r1, waits "));
  CHECK(store.rows(29500ms).starts_with("r1, ±6.9 ms"));
}

TEST_CASE("Each customer is shown with what it has lost of its shard", "[tables][full]") {
  const Lesson cells("aws/cells");
  const auto without_workers = [&](Time time) {
    int count = 0;
    for (const Table::Row& row : cells.at(time).rows)
      for (const Table::Text& cell : row.cells) count += cell.tone == Tone::bad ? 1 : 0;
    return count;
  };
  CHECK(without_workers(10s) == 28);
  CHECK(without_workers(25s) == 7);
  CHECK(without_workers(50s) == 1);
}

TEST_CASE("Comparisons and systems without such data have no tables", "[tables][full]") {
  const Lesson lesson(GENERATE("databases/choose_for_a_shop", "raft/leader_crash"));
  lesson.timeline->seek(100ms);
  CHECK(diagram::tables_at(*lesson.timeline).empty());
}

}  // namespace netsplit::tables_test

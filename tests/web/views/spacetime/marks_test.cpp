#include "web/views/spacetime/marks.h"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <set>

#include "tests/web/views/scene/running_system.h"

namespace netsplit::marks_test {
namespace {

using diagram::timeline::Arrow;
using diagram::timeline::Content;

struct Watched {
  RunningSystem system;
  MessageReach reach;

  explicit Watched(Time at) {
    system.timeline->seek(at);
    reach.follow(system.timeline->recorder());
  }
  const Recorder& recorder() const { return system.timeline->recorder(); }
  Content marks(Time from, Time to) const {
    Content content;
    CHECK(gather_marks(*system.timeline, reach, from, to, 100'000, content));
    return content;
  }
};

/// Sendings whose messages were under way at some moment of the stretch, by looking at every record.
std::set<RecordId> messages_in(const Recorder& recorder, Time from, Time to) {
  std::set<RecordId> found;
  recorder.for_each(0, recorder.end(), [&](RecordId id, const Record& r) {
    if (r.kind == RecordKind::sent && r.time >= from && r.time <= to) found.insert(id);
    if (r.kind != RecordKind::delivered && r.kind != RecordKind::dropped) return true;
    const Record* sent = r.cause == kNoRecord ? nullptr : recorder.find(r.cause);
    if (sent && sent->kind == RecordKind::sent && sent->time <= to && r.time >= from) found.insert(r.cause);
    return true;
  });
  return found;
}

std::set<RecordId> ids_of(const Content& marks) {
  std::set<RecordId> ids;
  for (const Arrow& arrow : marks.arrows) ids.insert(arrow.id);
  return ids;
}

}  // namespace

TEST_CASE("every message that was on its way in a stretch is an arrow, however short the stretch is") {
  const Watched run(ms(3000));
  for (const Duration span : {us(1), us(400), ms(3), ms(40), ms(700)})
    for (Time from = ms(900); from < ms(2200); from += ms(137)) {
      const Content marks = run.marks(from, from + span);
      CHECK(ids_of(marks) == messages_in(run.recorder(), from, from + span));
      CHECK(std::ranges::is_sorted(marks.arrows, {}, &Arrow::sent));
    }
}

TEST_CASE("an arrow ends where the message arrived") {
  const Watched run(ms(3000));
  const Content marks = run.marks(ms(1000), ms(1500));
  REQUIRE(marks.arrows.size() > 20);
  for (const Arrow& arrow : marks.arrows) {
    REQUIRE(arrow.end != kNoRecord);
    CHECK(arrow.lost == DropReason::none);
    CHECK(arrow.ended - arrow.sent == ms(5));
    CHECK(run.recorder().find(arrow.end)->node == arrow.to);
  }
}

TEST_CASE("what is on its way at the live edge has no end, and only there is its content known") {
  Watched run(ms(3000));
  const auto count = [&](bool has_content) {
    return std::ranges::count_if(run.marks(ms(2950), ms(3020)).arrows, [&](const Arrow& arrow) {
      return arrow.end == kNoRecord && arrow.due - arrow.sent == ms(5) &&
             static_cast<bool>(arrow.message) == has_content;
    });
  };
  const auto flying = static_cast<std::ptrdiff_t>(run.system.timeline->world().packets_in_flight());
  REQUIRE(flying > 0);
  CHECK(count(true) == flying);
  CHECK(count(false) == 0);
  run.system.timeline->seek(ms(2000));
  CHECK(count(true) == 0);
  CHECK(count(false) == flying);
}

TEST_CASE("events are marks on their nodes, setting a timer is none") {
  const Watched run(ms(3000));
  const Content marks = run.marks(Time{}, ms(3000));
  REQUIRE(!marks.events.empty());
  for (const diagram::timeline::Event& event : marks.events) {
    const Record& record = *run.recorder().find(event.id);
    CHECK(record.kind != RecordKind::armed);
    CHECK(record.kind != RecordKind::sent);
    CHECK(record.node == event.node);
  }
}

TEST_CASE("too many marks are given up, and said so") {
  const Watched run(ms(3000));
  Content marks;
  CHECK_FALSE(gather_marks(*run.system.timeline, run.reach, Time{}, ms(3000), 50, marks));
  CHECK(marks.arrows.size() + marks.events.size() == 0);
}

TEST_CASE("the density of a stretch counts all events of the rows in sight") {
  const Watched run(ms(3000));
  const auto table = EventDensity::count(run.recorder(), 7, Time{}, ms(3000), ms(10));
  std::size_t drawn = 0;
  for (const auto& bin : density_in(table, ms(1000), ms(1995), {2, 4}).bins) drawn += bin.events;
  std::size_t recorded = 0;
  run.recorder().for_each(run.recorder().first_at(ms(1000)), run.recorder().first_at(ms(2000)),
                          [&](RecordId, const Record& r) {
                            recorded += is_shown(r.kind) && index_of(r.node) >= 2 && index_of(r.node) < 4;
                            return true;
                          });
  REQUIRE(recorded > 0);
  CHECK(drawn == recorded);
}

}  // namespace netsplit::marks_test

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "tests/web/views/diagram/easel.h"

namespace netsplit::votes_test {

using Catch::Matchers::ContainsSubstring;

TEST_CASE("a read set that is too small misses the write set, and a larger one overlaps it") {
  Easel easel;
  easel.open_figure("course/quorums");
  easel.draw_end();
  CHECK(easel.marks("A quorum: db2 and db3.").size() == 1);
  CHECK(easel.marks("A quorum: db1.").size() == 1);
  CHECK(easel.marks("In both sets").empty());
  CHECK(easel.marks("The read returns $10").size() == 1);
  easel.withholds = true;
  easel.draw_end();
  CHECK_THAT(easel.said(), !ContainsSubstring("misses"));

  easel.withholds = false;
  easel.open_figure("course/quorums", {1});
  easel.draw_end();
  CHECK(easel.marks("In both sets: db2.").size() == 1);
  CHECK(easel.marks("The read returns $20").size() == 1);
}

TEST_CASE("a pip fills when its reply lands, also the one that ends the request") {
  Easel easel;
  easel.open_figure("course/quorums", {2});
  // The read leaves the router at 7.5 s, and the way to db3 takes 1.1 s.
  easel.draw(ms(9690));
  CHECK_THAT(easel.said(), ContainsSubstring("Replies to the read of price: router has 2, and needs 3."));
  easel.draw(ms(9710));
  CHECK_THAT(easel.said(), ContainsSubstring("Replies to the read of price: router has 3, and needs 3."));
}

TEST_CASE("ballots show who promised, voted, refused or was not reached, in one notation", "[full]") {
  Easel easel;
  easel.open(Easel::load("course/paxos"), DiagramKind::votes);
  easel.draw(ms(5000));
  CHECK(easel.marks("voted for pizza in ballot 1.anna").size() == 1);
  CHECK(easel.marks("A message from anna to s2 was lost").size() == 1);
  CHECK(easel.marks("voted for pizza in ballot 1.ben").size() == 2);
  CHECK_THAT(easel.said(), ContainsSubstring("s3 has promised to refuse all ballots below 1.anna."));
  CHECK_THAT(easel.said(), ContainsSubstring("chosen: pizza"));

  easel.open_figure("course/paxos");
  easel.draw_end();
  CHECK(easel.marks("refused ballot 11.ben").size() == 3);
  CHECK_THAT(easel.said(), ContainsSubstring("nothing chosen"));
}

TEST_CASE("prepared participants stay locked until their coordinator is back", "[full]") {
  Easel easel;
  easel.open_figure("course/two_phase_commit");
  easel.draw(ms(5000));
  CHECK(easel.marks("stays locked").size() == 2);
  CHECK(easel.marks("commit: lost").size() == 2);
  CHECK_THAT(easel.said(), ContainsSubstring("Blocked: hotel and car"));

  easel.open(Easel::load("course/two_phase_commit"), DiagramKind::votes);
  easel.timeline().seek(ms(5000));
  easel.timeline().act(command::Restart{easel.node("agent")});
  easel.draw(ms(7000));
  CHECK(easel.marks("stays locked").empty());
  CHECK_THAT(easel.said(), ContainsSubstring("agent has 3, and needs 3. The result: commit."));
}

TEST_CASE("two quorums that disagree share only the liar", "[full]") {
  Easel easel;
  easel.open_figure("course/byzantine_faults");
  easel.draw_end();
  CHECK_THAT(easel.said(), ContainsSubstring("Two quorums disagree: s1 voted both ways."));
  easel.open_figure("course/byzantine_faults", {1, 0});
  easel.draw_end();
  CHECK(easel.marks("A quorum:").size() == 1);
  CHECK(easel.marks("Too few for a quorum: s1 and s3.").size() == 1);
}

TEST_CASE("of three stores in one run, the votes show one") {
  Easel easel;
  easel.open(Easel::load("dynamo/quorums"), DiagramKind::votes);
  easel.draw(ms(1000));
  CHECK_THAT(easel.said(), ContainsSubstring("a1: ") && !ContainsSubstring("b1"));
}

TEST_CASE("the votes need no picture, and say when there are none", "[full]") {
  Easel easel;
  for (const char* name :
       {"raft/leader_crash", "dynamo/stand_ins", "transactions/two_phase_blocked", "agreement/adopted_value"}) {
    INFO(name);
    easel.open(Easel::load(name), DiagramKind::votes);
    for (const Point size : {Point{300, 120}, Point{900, 700}}) {
      CHECK(easel.draw(std::min<Time>(easel.to, ms(2000)), size).nodes.size() >= 3);
      CHECK_THAT(easel.said(), ContainsSubstring("and needs"));
    }
  }
  easel.open(Easel::load("course/consistent_hashing"), DiagramKind::votes);
  easel.draw(ms(100));
  CHECK(easel.said() == "No node collects votes yet. ");
}

TEST_CASE("default votes show the user and the cut, and no arrow crosses it", "[full]") {
  Easel easel;
  easel.open(Easel::load("transactions/paxos_commit"), DiagramKind::votes);
  for (const Point size : {Point{378, 520}, Point{1100, 560}}) {
    easel.draw(ms(6667), size);
    CHECK(easel.marks("client: waits").at(0).box.min.x < easel.marks("cut between a1 and a2").at(0).box.min.x);
    CHECK(easel.marks("cut between r1 and r2").size() == 1);
    CHECK(easel.marks("The last message from a1 to r2").empty());
    CHECK(easel.marks("The last message from a2 to r2").size() == 1);
    CHECK(easel.unreadable() == std::vector<std::string>());
  }
}

}  // namespace netsplit::votes_test

// A timer that fires while its node is paused or busy waits behind the messages that came before it. It is told even if one of those
// makes the role cancel it (Outbox::cancel).
#include <catch2/catch_test_macros.hpp>
#include <set>

#include "core/scenario/scenario.h"
#include "tests/runnable.h"
#include "tests/thorough.h"

namespace netsplit::late_timers_test {
namespace {

struct EndsOnce final : RecordSink {
  std::set<OpId> ended;
  std::uint64_t twice = 0;
  void record(RecordId, const Record&) override {}
  void invoked(OpId, RecordId, NodeId, Time, const Value&) override {}
  void completed(OpId op, RecordId, Time, Outcome, const Value&) override { twice += !ended.insert(op).second; }
};

/// The receiver stands still while the packet arrives and all its timers fire, and then goes on. How many operations end twice.
std::uint64_t ends_twice_after(World world, const Packet& packet) {
  EndsOnce operations;
  world.record_to(&operations);
  world.apply(command::Pause{packet.to});
  world.apply(command::Deliver{packet.id});
  for (const ArmedTimer& armed : world.timers(packet.to))
    world.apply(command::Fire{packet.to, std::string(armed.timer.label->name), armed.timer.key});
  world.apply(command::Resume{packet.to});
  for (int steps = 0; steps < 100 && world.step(); ++steps) {}
  return operations.twice;
}

}  // namespace

TEST_CASE("every role takes an answer, and then the timeout that it no longer waits for") {
  for (const EmbeddedScenario& embedded : runnable_scenarios()) {
    World world(std::get<Scenario>(load_scenario(embedded.text, embedded.name)).spec);
    // Once for each kind of message and of receiver.
    std::set<std::pair<std::string_view, std::string>> tried;
    for (int steps = 0; steps < thorough(3000, 300) && world.step(); ++steps) {
      if (steps > 200 && steps % 7 != 0) continue;
      std::vector<Packet> packets;
      world.for_each_packet([&](const Packet& p) {
        if (index_of(p.to) < world.nodes() && tried.emplace(p.message->name(), world.host(p.to).role_name).second)
          packets.push_back(p);
      });
      for (const Packet& packet : packets) {
        INFO(embedded.name << ": " << packet.message->name() << " to " << world.host(packet.to).name);
        CHECK(ends_twice_after(world, packet) == 0);
      }
    }
  }
}

}  // namespace netsplit::late_timers_test

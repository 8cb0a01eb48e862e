#include "core/protocols/clocks/time_server.h"
#include "core/protocols/clocks/time_store.h"
#include "core/protocols/clocks/time_store_claims.h"
#include "core/protocols/parts/advice/suspect.h"

namespace netsplit::clocks {
namespace {

void suspect_leap_second(NodeId id, const TimeServer& server, advice::Suspects& suspects) {
  if (server.config.leap.how != LeapSecond::How::step) return;
  suspects.push_back(
      {.node = id,
       .claims = {std::string(kExternalConsistency.name), std::string(kClockCondition.name),
                  std::string(kNoLaterWriteLost.name), "Linearizability"},
       .what = {"{} repeated a second (a leap second), and so did the clocks that follow it", called(id)},
       .change = "the leap second smeared over a day"});
}

void suspect_logical_order(NodeId id, const TimeStore& store, advice::Suspects& suspects) {
  const OrderBy order = store.config.order_by;
  if (order != OrderBy::lamport && order != OrderBy::vector) return;
  suspects.push_back(
      {.node = id,
       .claims = {std::string(kExternalConsistency.name), std::string(kNoLaterWriteLost.name), "Linearizability"},
       .what = {"{} can order only the writes that it knows about, and did not know about the earlier one", called(id)},
       .otherwise = advice::reconfigured<TimeStore>([](TimeStoreConfig& c) { c.order_by = OrderBy::truetime; })});
}

constexpr advice::Rule kRules[] = {
    {"leap-smear", "a leap smear", "the clock is up to half a second off for a day",
     advice::Fix("time.server", "leap=smear"), &advice::at_each<suspect_leap_second>},
    {"hybrid-clocks", "hybrid logical clocks", "a timestamp in each message",
     advice::Fix("time.store", "order_by=hybrid")},
    {"commit-wait", "bounded clocks and commit wait", "each write waits out the uncertainty",
     advice::Fix("time.store", "order_by=truetime"), &advice::at_each<suspect_logical_order>},
};

}  // namespace

advice::RuleTable rule_table() { return advice::table_of(kRules); }

}  // namespace netsplit::clocks

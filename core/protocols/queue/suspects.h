#pragma once
#include "core/contracts/suspect_setting.h"
#include "core/protocols/queue/broker.h"
#include "core/protocols/queue/consumer.h"
#include "core/protocols/queue/deliveries.h"

// Settings of this family that may be why a run went wrong (core/contracts/suspect_setting.h).
namespace netsplit::queue {

inline void list_suspects(const WorldSpec& spec, std::vector<SuspectSetting>& suspects) {
  for_each_of<Broker>(spec, [&](NodeId id, const Broker& broker) {
    const Duration visibility = broker.config.visibility;
    suspects.push_back({
        .node = id,
        .claims = {std::string(kDeliveredAtMostOnce.name), std::string(kAllMessagesDone.name)},
        .sign = "came back",
        .what =
            "the visibility timeout of " + called(id) + ", {}, ran out while a consumer was still working on a message",
        .cure = "consumers that extend it while they work",
        .otherwise =
            [visibility](WorldSpec& other) {
              reconfigure<Consumer>(other, [&](ConsumerConfig& c) { c.extend = visibility; });
            },
        .limit = visibility,
    });
    if (broker.config.fifo) return;
    suspects.push_back({
        .node = id,
        .claims = {std::string(kInOrderWithinAGroup.name)},
        .what =
            called(id) +
            " had given out a message before an earlier one of its group was done, and the later one was done first",
        .cure = "a queue that keeps each group in order",
        .otherwise = [](WorldSpec& other) { reconfigure<Broker>(other, [](BrokerConfig& c) { c.fifo = true; }); },
    });
  });
}

}  // namespace netsplit::queue

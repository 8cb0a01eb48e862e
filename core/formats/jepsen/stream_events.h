#pragma once
#include <optional>
#include <string_view>

#include "core/formats/jepsen/jepsen_events.h"

// Jepsen's and Maelstrom's workload for Kafka:
//   {:process 0, :type :ok, :f :txn, :value [[:send key [offset value]] [:poll {key [[offset value] ...]}]]}
namespace netsplit {

/// Whether a history that has this event is one of sends and polls; nothing when the event doesn't say.
std::optional<bool> tells_of_streams(const JepsenEvent& event);

Expected<ReadHistory> read_streams(JepsenEvents& events, std::string_view format);

}  // namespace netsplit

#pragma once
#include <cstdint>
#include <string_view>

#include "core/protocols/datadog/messages.h"

// What the roles emit for the claims. An agent also emits each Payload that it makes.
namespace netsplit::datadog {

struct AgentStarted {
  static constexpr std::string_view kName = "agent started";
  void describe(Describer&) const {}
  bool operator==(const AgentStarted&) const = default;
};

struct DatagramRead {
  static constexpr std::string_view kName = "datagram read";
  NodeId client = kNobody;
  Time bucket{};
  Datagram datagram;
  void describe(Describer& d) const { d.node("client", client); }
  bool operator==(const DatagramRead&) const = default;
};

/// Something did not fit into one of an agent's two bounded queues.
struct Overflow {
  static constexpr std::string_view kName = "agent overflow";
  bool of_retry_queue = false;  ///< Otherwise of the receive buffer.
  void describe(Describer&) const {}
  bool operator==(const Overflow&) const = default;
};

struct PointStored {
  static constexpr std::string_view kName = "point stored";
  Context context;
  std::uint64_t total = 0;  ///< The weight of all points of the series.
  void describe(Describer& d) const { d.text("metric", kMetricNames[context.metric]); }
  bool operator==(const PointStored&) const = default;
};

}  // namespace netsplit::datadog

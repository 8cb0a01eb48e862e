#pragma once
#include <vector>

#include "core/protocols/kafka/clients/connection.h"

// What brokers ask of the active controller (KIP-631, KIP-497).
namespace netsplit::kafka {

struct RegisterBroker {
  static constexpr std::string_view kName = "broker registration";
  Header header;
  std::uint64_t incarnation = 0;
  BrokerEpoch clean_epoch = kNone;  ///< in which it last shut down with everything on disk
  std::string rack = {};
  void describe(Describer& d) const { d.flag("clean shutdown", clean_epoch != kNone); }
  bool operator==(const RegisterBroker&) const = default;
};
struct BrokerHeartbeat {
  static constexpr std::string_view kName = "broker heartbeat";
  Header header;
  BrokerEpoch epoch = kNone;
  bool want_shutdown = false;
  void describe(Describer& d) const { d.flag("wants to shut down", want_shutdown); }
  bool operator==(const BrokerHeartbeat&) const = default;
};
/// Held until there is something newer. The response has the image that the log's records would lead to.
struct FetchMetadata {
  static constexpr std::string_view kName = "metadata fetch";
  Header header;
  Offset offset = 0;
  void describe(Describer& d) const { d.number("offset", offset); }
  bool operator==(const FetchMetadata&) const = default;
};
/// The response is the metadata with or without the change.
struct AlterPartition {
  static constexpr std::string_view kName = "alter partition";
  struct Part {
    PartitionId partition = 0;
    Epoch partition_epoch = 0;
    std::vector<std::pair<NodeId, BrokerEpoch>> isr;
    bool operator==(const Part&) const = default;
  };
  Header header;
  std::vector<Part> parts;
  void describe(Describer& d) const;
  bool operator==(const AlterPartition&) const = default;
};
struct CreateTopics {
  static constexpr std::string_view kName = "create topics";
  Header header;
  std::vector<NewTopic> topics;
  void describe(Describer& d) const { d.number("topics", as_number(topics.size())); }
  bool operator==(const CreateTopics&) const = default;
};

}  // namespace netsplit::kafka

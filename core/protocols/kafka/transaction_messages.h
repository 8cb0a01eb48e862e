#pragma once
#include "core/protocols/kafka/groups/group_messages.h"

// What producers and leaders ask of a transaction's coordinator, and what it asks of leaders (KIP-98, KIP-890).
namespace netsplit::kafka {

/// Without a transactional id any broker answers. With a producer and its epoch it asks for the next epoch (KIP-360).
struct InitProducerId {
  static constexpr std::string_view kName = "init producer id";
  Header header;
  Transactor by;
  Duration timeout{};
  void describe(Describer& d) const { d.text("transactional id", by.id); }
  bool operator==(const InitProducerId&) const = default;
};
/// To InitProducerId and to EndTxn.
struct ProducerEpoch {
  static constexpr std::string_view kName = "producer id and epoch";
  Header header;
  ProducerId producer = kNone;
  Epoch epoch = kNone;
  void describe(Describer& d) const { d.number("epoch", epoch); }
  bool operator==(const ProducerEpoch&) const = default;
};
struct AddPartitionsToTxn {
  static constexpr std::string_view kName = "add partitions to txn";
  Header header;
  Transactor by;
  Partitions partitions;
  bool verify_only = false;
  std::uint32_t serial = 0;  ///< of a leader that asks: which request waits for this
  void describe(Describer& d) const;
  bool operator==(const AddPartitionsToTxn&) const = default;
};
struct EndTxn {
  static constexpr std::string_view kName = "end txn";
  Header header;
  Transactor by;
  bool commit = false;
  void describe(Describer& d) const { d.text("result", commit ? "commit" : "abort"); }
  bool operator==(const EndTxn&) const = default;
};
struct WriteTxnMarkers {
  static constexpr std::string_view kName = "write txn markers";
  Header header;
  Transactor by;
  bool commit = false;
  bool new_epoch = false;  ///< the transaction itself had an older epoch than its markers
  PartitionId home = 0;
  Epoch coordinator_epoch = 0;
  Partitions partitions;
  void describe(Describer& d) const { d.text("result", commit ? "commit" : "abort"); }
  bool operator==(const WriteTxnMarkers&) const = default;
};

}  // namespace netsplit::kafka

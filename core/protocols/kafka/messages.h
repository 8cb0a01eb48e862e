#pragma once
#include <optional>
#include <string>
#include <vector>

#include "core/base/append_log.h"
#include "core/protocols/kafka/clients/connection.h"

// What clients and followers ask of a partition's leader. One request has many partitions, and a batch for each.
namespace netsplit::kafka {

/// The response to any request that fails as a whole.
struct Refused {
  static constexpr std::string_view kName = "error response";
  Header header;
  Error error = Error::none;
  void describe(Describer& d) const { d.text("error", name_of(error), Tone::bad); }
  bool operator==(const Refused&) const = default;
};
/// The response to any request that succeeds with nothing to tell.
struct Accepted {
  static constexpr std::string_view kName = "ok response";
  Header header;
  void describe(Describer&) const {}
  bool operator==(const Accepted&) const = default;
};

struct Metadata {
  static constexpr std::string_view kName = "metadata request";
  Header header;
  std::vector<std::string> topics;  ///< those that don't exist are created
  void describe(Describer& d) const;
  bool operator==(const Metadata&) const = default;
};
/// To clients from a broker, and to brokers from the controller.
struct MetadataResponse {
  static constexpr std::string_view kName = "metadata";
  Header header;
  Value image;  ///< nothing: no news
  void describe(Describer& d) const { image.describe(d); }
  std::uint32_t wire_bytes() const { return 40 + image.bytes(); }
  bool operator==(const MetadataResponse&) const = default;
};

enum class Acks : std::uint8_t { none, leader, all };

struct Produce {
  static constexpr std::string_view kName = "produce";
  struct Part {
    PartitionId partition = 0;
    std::uint64_t serial = 0;  ///< the producer's own
    Value batch;
    bool operator==(const Part&) const = default;
  };
  Header header;
  Acks acks = Acks::all;
  Duration timeout{};
  std::string transactional_id;
  std::vector<Part> parts;
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const;
  bool operator==(const Produce&) const = default;
};
/// Also to markers. With acks=0 it stands for TCP's acknowledgement, and the application never learns of it.
struct ProduceResponse {
  static constexpr std::string_view kName = "produce response";
  struct Part {
    PartitionId partition = 0;
    Error error = Error::none;
    Offset base = kNone;
    bool operator==(const Part&) const = default;
  };
  Header header;
  std::vector<Part> parts;  ///< in the order of the request
  Duration throttle{};
  void describe(Describer& d) const;
  bool operator==(const ProduceResponse&) const = default;
};

struct Fetch {
  static constexpr std::string_view kName = "fetch";
  struct Part {
    PartitionId partition = 0;
    Epoch leader_epoch = kNone;
    Offset offset = 0;
    Epoch last_epoch = kNone;       ///< of what lies before the offset
    Offset high_watermark = kNone;  ///< as far as it is known
    bool operator==(const Part&) const = default;
  };
  Header header;
  BrokerEpoch broker_epoch = kNone;  ///< of a follower
  bool committed_only = false;
  std::string group;  ///< only watchers read it
  Duration wait{};
  std::int64_t min_bytes = 1;
  std::int64_t partition_bytes = 0;
  std::vector<Part> parts;  ///< sorted
  bool by_follower() const { return broker_epoch != kNone; }
  const Part* part(PartitionId id) const;
  void describe(Describer& d) const;
  bool operator==(const Fetch&) const = default;
};
/// Leaves out partitions of which there is nothing new to say.
struct FetchResponse {
  static constexpr std::string_view kName = "fetch response";
  struct Part {
    PartitionId partition = 0;
    Error error = Error::none;
    Offset log_start = 0;
    Offset log_end = 0;
    Offset high_watermark = 0;
    Offset last_stable = 0;
    std::optional<EpochEnd> diverging;
    AppendLog<Stored> batches;
    std::vector<Aborted> aborted;
    bool operator==(const Part&) const = default;
  };
  Header header;
  std::vector<Part> parts;  ///< sorted
  std::uint32_t bytes = 0;
  Duration throttle{};
  const Part* part(PartitionId id) const;
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const { return 60 + bytes; }
  bool operator==(const FetchResponse&) const = default;
};

/// A place in a partition, with the leader epoch by which a reader notices that the log was cut there (KIP-320).
struct Position {
  PartitionId partition = 0;
  Offset offset = kNone;
  Epoch epoch = kNone;
  bool operator==(const Position&) const = default;
};
struct ListOffsets {
  static constexpr std::string_view kName = "list offsets";
  Header header;
  bool latest = false;
  bool committed_only = false;
  Partitions partitions;
  void describe(Describer& d) const { d.text("which", latest ? "latest" : "earliest"); }
  bool operator==(const ListOffsets&) const = default;
};
/// To ListOffsets and to OffsetFetch. Those that can't be told are missing.
struct Offsets {
  static constexpr std::string_view kName = "offsets";
  Header header;
  std::vector<Position> positions;
  void describe(Describer& d) const;
  bool operator==(const Offsets&) const = default;
};

}  // namespace netsplit::kafka

#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/contracts/kv.h"
#include "core/contracts/logical_clocks.h"

// Writes with the times that they are ordered by, and the messages that carry them.
namespace netsplit::clocks {

/// How a store tells which of two writes to one key is the later one.
enum class OrderBy : std::uint8_t {
  arrival,     ///< the one that comes in last, at each replica for itself
  wall_clock,  ///< by the clock of the replica that took it
  lamport,
  vector,    ///< the one that knows of the other; if neither does, both are kept
  hybrid,    ///< by the clock, but never earlier than what was known
  truetime,  ///< by a clock that knows how wrong it may be, and waits until nobody can doubt it
};
inline constexpr std::string_view kOrders[] = {"arrival", "wall_clock", "lamport", "vector", "hybrid", "truetime"};

/// When a write was made. All stores keep the vector clock, so that the claims can tell who knew of whom; `vector` alone
/// decides by it.
struct Stamp {
  HybridTime time;
  NodeId replica = kNobody;  ///< that took it
  VectorClock seen;          ///< what that one had seen, this write included
  std::uint64_t number() const { return seen.of(replica); }
  /// This write was made by somebody who knew of the other one.
  bool knows(const Stamp& other) const { return seen.of(other.replica) >= other.number(); }
  bool operator==(const Stamp&) const = default;
};
/// In the total order of Lamport's paper: by time, and by place where that is the same. A replica knows in which order it took two writes
/// at the same moment.
inline bool earlier(const Stamp& a, const Stamp& b) {
  if (a.time != b.time) return a.time < b.time;
  return a.replica == b.replica ? a.number() < b.number() : a.replica < b.replica;
}
std::string text_of(const Stamp& stamp, OrderBy order, const Describer& d);
/// Whether a single stamp decides which write is kept.
inline bool is_decided_by_stamp(OrderBy order) { return order != OrderBy::arrival && order != OrderBy::vector; }
/// With a time of day only to the millisecond. `replica` is the name of the stamp's. REQUIRES: stamps decide.
std::string short_text_of(const Stamp& stamp, OrderBy order, const std::string& replica);

struct Write {
  std::string key;
  std::string value;
  bool erases = false;
  Stamp stamp;
  std::uint32_t wire_bytes() const;
  bool operator==(const Write&) const = default;
};

/// What a client has heard of, to be sent along to the next replica that it asks: messages carry clocks.
struct Heard {
  HybridTime time;
  VectorClock writes;
  void merge(const Heard& other);
  void describe(Describer& d) const;
  bool operator==(const Heard&) const = default;
};
struct InformedRequest {
  static constexpr std::string_view kName = "request and clock";
  kv::Request request;
  Heard heard;
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const { return request.wire_bytes() + 16 + heard.writes.wire_bytes(); }
  bool operator==(const InformedRequest&) const = default;
};
struct InformedReply {
  static constexpr std::string_view kName = "reply and clock";
  kv::Reply reply;
  Heard heard;
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const { return reply.wire_bytes() + 16 + heard.writes.wire_bytes(); }
  bool operator==(const InformedReply&) const = default;
};

/// Replica to replica: what everybody is known to have. It answers whoever has sent writes.
struct Receipt {
  static constexpr std::string_view kName = "receipt";
  MatrixClock known;
  HybridTime time;
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const { return 16 + known.wire_bytes(); }
  bool operator==(const Receipt&) const = default;
};
/// Writes that the other one may lack.
struct Gossip {
  static constexpr std::string_view kName = "writes";
  std::vector<Write> writes;  ///< those of one replica in their order, without a gap
  Receipt receipt;
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const;
  bool operator==(const Gossip&) const = default;
};

}  // namespace netsplit::clocks

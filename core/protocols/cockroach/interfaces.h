#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "core/base/value.h"
#include "core/protocols/cockroach/config.h"
#include "core/protocols/cockroach/event.h"
#include "core/sim/outbox.h"

// The interfaces between the transaction layer and the replicated ranges. The node calls the functions below, but never from within a
// call of a Sender or a Replica.
//
// RangeData (mvcc/range_data.h): what a range replicates. It starts empty, and is cheap to copy.
//   void apply(const Batch&)
//   RangeData split_off(const std::string& key);  void absorb(const RangeData& right);  std::size_t size() const, in keys
// Evaluator (mvcc/evaluator.h): a leaseholder's in-memory state. It is dropped when the lease ends and when the range splits or
// merges. Its callers then retry, and its proposals are applied before the next evaluator starts, or never.
//   void start(Timestamp low_water)         any key may have been read up to that timestamp
//   Timestamp high_water() const            the highest timestamp in its cache, or the low-water mark
//   void evaluate(Caller, const KvRequest&, Replica&);  void applied(ProposalId, Replica&)
//   void answered(RequestId, const KvAnswer&, Replica&);  void wake(Replica&)
//   static Value follower_read(const RangeData&, const Span& range, const KvRequest&)     empty: ask the leaseholder
// Gateway (gateway.h): the connections of clients, and their transactions.
//   void start(Sender&);  bool receive(NodeId from, const Value&, Sender&);  bool timeout(Timer, Sender&)     false: not for the gateway
//   void answered(RequestId, const KvAnswer&, Sender&);  void describe(Describer&) const
namespace netsplit::cockroach {

struct RangeData;

/// The keys in [key, end).
struct Span {
  std::string key;
  std::string end;  ///< empty: unbounded
  bool contains(const std::string& k) const { return key <= k && (end.empty() || k < end); }
  bool operator==(const Span&) const = default;
};

using RequestId = std::uint64_t;   ///< never 0, and never used again by that node
using ProposalId = std::uint64_t;  ///< never 0, and rising

struct KvRequest {
  /// The request goes to the range that has this key. Evaluation cuts a longer span at the end of that range.
  std::string key;
  Value body;
  Timestamp timestamp = kEarliest;        ///< the highest one that it reads at; the lease must cover it
  std::optional<Timestamp> nearest = {};  ///< if set, any replica that has closed it may serve the read
  bool operator==(const KvRequest&) const = default;
};

struct KvAnswer {
  Value body;      ///< empty: the range was silent for too long. The request may have been evaluated, or may yet be
  Span span = {};  ///< of the range that answered
  bool operator==(const KvAnswer&) const = default;
};

struct Caller {
  NodeId node = kNobody;
  RequestId id = 0;
  bool operator<(const Caller& o) const { return node != o.node ? node < o.node : id < o.id; }
  bool operator==(const Caller&) const = default;
};

/// What the node offers to a gateway, and to a leaseholder that pushes other transactions.
class Sender {
 public:
  virtual const NodeConfig& config() const = 0;
  /// For the gateway's clients and timers, and for notes. Nodes talk to each other only through `send`.
  virtual Outbox& out() = 0;
  /// Reads the node's hybrid clock, which is updated by every message from another node.
  virtual Timestamp now() = 0;
  /// `answered` is called once, unless the request is cancelled. It may be evaluated several times, even later, and requests
  /// overtake each other. While a leaseholder keeps it waiting, it does not time out.
  virtual RequestId send(KvRequest request) = 0;
  /// The leaseholder is not told.
  virtual void cancel(RequestId id) = 0;
  /// Whether the table is GLOBAL: its closed timestamps lead the present, so that `nearest` is of use for reads of the present.
  virtual bool global() const = 0;
  void emit(TxnEvent event) { out().emit(std::move(event)); }

 protected:
  ~Sender() = default;
};

/// What the node offers to an Evaluator. The lease is valid during each call.
class Replica : public Sender {
 public:
  virtual const Span& span() const = 0;
  /// The state after all applied log entries.
  virtual const RangeData& data() const = 0;
  /// Later than every timestamp at which earlier leaseholders of these keys have served.
  virtual Timestamp lease_start() const = 0;
  /// Whether the lease lasts beyond the timestamp. Check it before reading above KvRequest::timestamp.
  virtual bool covers(Timestamp timestamp) const = 0;
  /// New intents and values that are proposed during this call of the Evaluator must lie above this timestamp.
  virtual Timestamp closed() const = 0;
  /// Batches are applied once and in the order of their proposals, each followed by `applied`, as long as the Evaluator lives.
  virtual ProposalId propose(Value batch) = 0;
  /// Every caller has to be answered, now or later. Until then, repetitions of its request are not evaluated.
  virtual void answer(Caller caller, Value body) = 0;
  /// `wake` is called after `wait`, or sooner. There is only one timer, and this resets it.
  virtual void wake_after(Duration wait) = 0;

 protected:
  ~Replica() = default;
};

}  // namespace netsplit::cockroach

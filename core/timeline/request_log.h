#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "core/base/append_log.h"
#include "core/base/sketch.h"
#include "core/contracts/slow_requests.h"
#include "core/scenario/measures/service_log.h"
#include "core/timeline/health_limits.h"

namespace netsplit {

/// The requests of a group that ended in one interval of time.
struct RequestBucket {
  Time from{};
  Time to{};
  std::uint32_t succeeded = 0;
  std::uint32_t failed = 0;       ///< refused, or ended without an answer
  std::int64_t latency_us = 0;    ///< the sum, over those that succeeded
  Time first_failure = kForever;  ///< when the earliest of the failed ones was sent
  Time last_failure{};            ///< when the latest of them was sent
  std::uint32_t slow = 0;         ///< successful ones that took longer than RequestGroup::slow_above
  Time first_slow = kForever;     ///< when the earliest of those was sent
};

/// What happened to the requests of clients that have one role and one name but for a number: c1, c2 and c3.
struct RequestGroup {
  NodeId first = kNobody;
  NodeId last = kNobody;
  std::uint32_t members = 0;
  bool long_polls = false;  ///< an answer may take long because there is nothing to tell
  std::uint64_t succeeded = 0;
  std::uint64_t failed = 0;
  std::uint64_t unanswered = 0;
  std::uint64_t pending = 0;
  Sketch latency;
  /// These three are fixed at the first fault that follows enough requests.
  Time calm_until{};
  Duration calm_p99{};
  Duration slow_above = kForever;
  checkers::Gaps gaps;
  AppendLog<checkers::Gap> outages;  ///< ended gaps that were long enough to notice
  struct ClientOutage {
    checkers::Gap gap;
    NodeId client = kNobody;
  };
  AppendLog<ClientOutage> client_outages;  ///< the same of single members; overlapping ones are merged
  AppendLog<RequestBucket> buckets;        ///< without empty ones
  RequestBucket newest;
};

/// Counts the requests of all clients as a run goes on, in memory that does not grow with their number. A copy is a snapshot.
class RequestLog {
 public:
  RequestLog(const std::vector<HostSpec>& hosts, const HealthLimits& limits);

  /// False for records that need not be passed to `take`.
  bool wants(const Record& r) const {
    return r.kind == RecordKind::invoked || r.kind == RecordKind::crashed || r.kind == RecordKind::removed ||
           r.kind == RecordKind::paused || r.kind == RecordKind::command || r.kind == RecordKind::created ||
           (has_exchanges_ && is_of_exchange(r));
  }
  void take(const Record& r);
  /// `Outcome::pending`: an attempt failed and the client tries again. It is still unserved, but no request of its user has failed.
  void completed(OpId op, Time at, Outcome outcome);

  const std::vector<RequestGroup>& groups() const { return groups_; }
  /// The group's `client_outages`, and those that have not ended.
  std::vector<RequestGroup::ClientOutage> client_outages(std::size_t group, Time now) const;
  /// The client whose request has been pending for longest, and when it was sent; kNobody if there is none.
  std::pair<NodeId, Time> oldest_pending() const;
  std::size_t footprint() const;

 private:
  static constexpr std::uint32_t kNoGroup = UINT32_MAX;
  struct Client {
    std::uint32_t group = kNoGroup;
    std::uint32_t pending = 0;
    Time exchange_began = kForever;  ///< kForever while it waits for no answer of an Exchange
    checkers::Gaps gaps;
  };
  struct PendingOperation {
    OpId op = 0;
    NodeId client = kNobody;  ///< kNobody once it has ended
    Time began{};
  };

  bool is_of_exchange(const Record& r) const {
    return (r.kind == RecordKind::sent || r.kind == RecordKind::delivered || r.kind == RecordKind::fired) &&
           index_of(r.node) < kinds_->size() && (*kinds_)[index_of(r.node)].exchange;
  }
  void end_calm();
  void take_exchange(const Record& r, const Exchange& exchange);
  void begin(NodeId client, Time at);
  void end(NodeId client, Time began, Time at, Outcome outcome);
  void abandon(NodeId client, Time at);
  void count(RequestGroup& group, Time began, Time at, Outcome outcome) const;
  template <class Change>
  void change_gaps(NodeId client, Time at, const Change& change);
  bool is_client_outage(const RequestGroup& group, checkers::Gap gap) const;

  HealthLimits limits_;
  checkers::ClientKinds kinds_;
  bool has_exchanges_ = false;
  std::vector<Client> clients_;  ///< by node
  std::vector<RequestGroup> groups_;
  std::vector<PendingOperation> operations_;  ///< sorted by id
  std::size_t ended_operations_ = 0;          ///< entries of operations_ that wait to be removed
};

}  // namespace netsplit

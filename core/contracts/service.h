#pragma once
#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/describer.h"
#include "core/base/ids.h"
#include "core/base/rng.h"
#include "core/base/shared.h"
#include "core/base/time.h"
#include "core/base/value.h"

// What any service answers, whatever it does and whatever stands before it: so that a client, a load balancer, a cache or
// a retry policy can be put in front of any other.
namespace netsplit::service {

/// How a call ended, as its caller learns of it. The names are those of gRPC's status codes where there is one.
enum class Status : std::uint8_t {
  ok,
  failed,       ///< something went wrong on the way to the answer: whether anything was done is not known (INTERNAL)
  unavailable,  ///< surely not done: nobody was there to do it (UNAVAILABLE)
  overloaded,   ///< surely not done: shed, or over a limit of requests (RESOURCE_EXHAUSTED)
  late,         ///< no answer in time: it may have been done, or may yet be (DEADLINE_EXCEEDED)
  denied,       ///< not allowed: asking again does not help (PERMISSION_DENIED)
};
std::string_view name_of(Status status);
/// Whether asking again may help. It may also do the same thing twice.
constexpr bool may_retry(Status status) { return status != Status::ok && status != Status::denied; }
/// Whether nothing can have been done.
constexpr bool surely_not_done(Status status) {
  return status == Status::unavailable || status == Status::overloaded || status == Status::denied;
}

struct Header {
  std::string name;  ///< In lower case.
  std::string value;
  bool operator==(const Header&) const = default;
};

/// What a request is routed by.
struct RequestHead {
  std::string path;  ///< Empty if the caller gave none.
  std::vector<Header> headers;
  bool is_private = false;      ///< The answer is for one user, so no shared cache may keep it.
  bool wants_versions = false;  ///< The answer is to say which versions of the data it was made of.
  bool operator==(const RequestHead&) const = default;
};

/// The Request::step_seed of one part of what `whole` stands for. Never 0.
constexpr std::uint64_t seed_of_part(std::uint64_t whole, std::uint64_t part) {
  return Rng{Rng{whole}.next() ^ part}.next() | 1;
}

struct Request {
  static constexpr std::string_view kName = "request";
  std::uint64_t id = 0;         ///< the caller's, of this attempt: the reply names it
  std::uint64_t operation = 0;  ///< the same for all attempts, and for all calls made for its sake: an idempotency key
  std::uint32_t key = 0;        ///< what it is about: a page, a customer
  std::uint32_t bytes = 200;    ///< on the wire
  /// So long the caller will wait, from when it was sent; kLongest: for ever. A remaining time and not a moment, because
  /// clocks differ (as gRPC's grpc-timeout).
  Duration patience = kLongest;
  std::uint8_t attempt = 1;
  std::uint8_t hops = 0;  ///< services that it came through
  bool writes = false;    ///< it changes something
  NodeId twin = kNobody;  ///< a tied request: who has another copy of it, which is not needed once this one is begun
  std::uint64_t twin_id = 0;
  Value body;  ///< what a certain service wants to know besides
  Shared<RequestHead> head = {};
  Duration timeout = kLongest;  ///< As `patience`, but only the caller's own host reads it.
  /// Decides which steps with a `chance` it needs, so that each retry and hedge needs the same, at any server. The first caller on
  /// its way that may send it twice sets this. While it is 0, servers draw for themselves.
  std::uint64_t step_seed = 0;
  void describe(Describer& d) const;
  Request tampered(std::uint64_t fresh) const;
  Value error_reply(ConnectionError error) const;
  TcpUse tcp_use() const { return {.kind = TcpUse::Kind::request, .timeout = std::min(patience, timeout)}; }
  std::uint32_t wire_bytes() const { return bytes + body.bytes(); }
  bool operator==(const Request&) const = default;
};

struct Reply {
  static constexpr std::string_view kName = "reply";
  std::uint64_t id = 0;
  Status status = Status::ok;
  bool degraded = false;      ///< a substitute: a fallback, a stale copy
  std::uint32_t bytes = 200;  ///< on the wire
  std::uint64_t version = 0;  ///< of what was asked for, where it has versions
  Duration age{};             ///< how long ago it was made, where it may come from a cache
  Value body;
  ConnectionError error = ConnectionError::none;  ///< Set if no process has made this reply.
  TcpUse tcp_use() const { return {error == ConnectionError::none ? TcpUse::Kind::reply : TcpUse::Kind::reset}; }
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const { return bytes + body.bytes(); }
  bool operator==(const Reply&) const = default;
};

/// The caller no longer wants this answer. Or, of a tied request: another server has begun it, so that whoever has not
/// begun it needn't.
struct Cancel {
  static constexpr std::string_view kName = "cancel";
  std::uint64_t id = 0;
  NodeId caller = kNobody;  ///< a tied request: whose it is, as the sender is another server
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const { return 40; }
  bool operator==(const Cancel&) const = default;
};

/// A health check, and its answer.
struct Probe {
  static constexpr std::string_view kName = "probe";
  std::uint32_t number = 0;
  bool queues = false;  ///< It waits for the CPU behind earlier requests, as an HTTP check does.
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const { return 60; }
  Value error_reply(ConnectionError error) const;
  bool operator==(const Probe&) const = default;
};
struct ProbeRefused {
  static constexpr std::string_view kName = "probe refused";
  std::uint32_t number = 0;
  void describe(Describer& d) const { d.number("number", number); }
  std::uint32_t wire_bytes() const { return 60; }
  bool operator==(const ProbeRefused&) const = default;
};
struct Alive {
  static constexpr std::string_view kName = "alive";
  std::uint32_t number = 0;
  std::uint32_t present = 0;  ///< requests that are here
  std::uint32_t places = 0;   ///< of which so many are in work at once; 0: no limit
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const { return 60; }
  bool operator==(const Alive&) const = default;
};

/// Whoever measures a machine asks what it has done, and learns it as sums since it was started.
struct Scrape {
  static constexpr std::string_view kName = "scrape";
  std::uint32_t number = 0;
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const { return 60; }
  bool operator==(const Scrape&) const = default;
};
struct Usage {
  static constexpr std::string_view kName = "usage";
  std::uint32_t number = 0;
  Time at{};                    ///< on its clock, which never jumps
  std::uint64_t requests = 0;   ///< that have come
  std::uint64_t ended = 0;      ///< that were let in and have left
  std::uint64_t time_here = 0;  ///< of these, in nanoseconds; wraps around
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const { return 100; }
  bool operator==(const Usage&) const = default;
};

/// What a client asks a service for, for its history.
struct Call {
  static constexpr std::string_view kName = "call";
  std::uint32_t key = 0;
  bool writes = false;
  Shared<RequestHead> head = {};
  void describe(Describer& d) const;
  bool operator==(const Call&) const = default;
};

/// What came of it.
struct Outcome {
  static constexpr std::string_view kName = "outcome";
  Status status = Status::ok;
  bool degraded = false;
  std::uint64_t version = 0;
  Duration age{};
  std::uint32_t attempts = 0;
  void describe(Describer& d) const;
  bool operator==(const Outcome&) const = default;
};

}  // namespace netsplit::service

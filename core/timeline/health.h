#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/contracts/health_probe.h"
#include "core/timeline/resources/account.h"

// Claims say whether the protocol was correct. Health says what its users got. Every command and the page read this one result.
namespace netsplit {

enum class HealthStatus : std::uint8_t { unknown, healthy, degraded, down };
std::string_view name_of(HealthStatus status);

/// A time in which a group of clients was not served well, or in which a probe saw one condition.
struct HealthPeriod {
  std::string kind;     ///< of clients: kOutage, kErrors or kSlow; else HealthCondition::kind
  std::string subject;  ///< the group of clients, or HealthCondition::subject
  Severity severity = Severity::degraded;
  Time from{};
  Time to{};
  bool ongoing = false;   ///< it had not ended at `to`
  bool alarm = false;     ///< it makes health bad; a short failover does not
  bool starting = false;  ///< the subject has never worked
  NodeId node = kNobody;
  std::string symptom;         ///< a clause without the times: "users: 1,204 of 3,611 requests failed (33 %)"
  std::string cause;           ///< a clause; empty if no probe knows it
  std::uint64_t requests = 0;  ///< of clients: those that ended in it
  std::uint64_t failed = 0;    ///< of them, those that were refused or got no answer
  std::string reason = {};     ///< HealthCause::reason
  std::string brief = {};      ///< of clients: the symptom without their name, and with a share in place of counts

  Duration length() const { return to - from; }
  bool of_clients() const { return kind == kOutage || kind == kErrors || kind == kSlow; }
  bool operator==(const HealthPeriod&) const = default;

  static constexpr std::string_view kOutage = "outage";
  static constexpr std::string_view kErrors = "errors";
  static constexpr std::string_view kSlow = "slow";
  static constexpr std::string_view kSlowerThanCalm = "slower than calm";  ///< A `reason` of kSlow.
};

/// What one group of clients got in the whole run.
struct ClientHealth {
  std::string name;       ///< "users", "c1..c3"
  NodeId node = kNobody;  ///< the first of them
  std::uint64_t succeeded = 0;
  std::uint64_t failed = 0;      ///< refused
  std::uint64_t unanswered = 0;  ///< ended without an answer
  std::uint64_t pending = 0;
  Duration median{};  ///< latency of those that succeeded
  Duration p99{};
  bool is_job = false;  ///< It makes a request or two beside the users, so its fate is no alarm.

  std::uint64_t ended() const { return succeeded + failed + unanswered; }
  bool operator==(const ClientHealth&) const = default;
};

struct RunHealth {
  HealthStatus status = HealthStatus::unknown;  ///< that of the worst alarm up to `at`, whether it has ended or not
  Time at{};
  std::string unknown_because;  ///< a clause; empty unless the status is unknown
  std::vector<ClientHealth> clients;
  std::vector<std::string> checked;   ///< what probes examined: "workloads"
  std::vector<HealthPeriod> periods;  ///< by their beginning; those of Severity::none are in `causes`
  std::vector<HealthPeriod> causes;
  std::vector<resource::Use> resources;  ///< Their accounts up to `at`.
  std::vector<std::string> node_names;   ///< By node, if there are resources.

  bool is_bad() const { return status == HealthStatus::degraded || status == HealthStatus::down; }
  /// The most severe alarm, and of those the longest. Null if there is none.
  const HealthPeriod* worst() const;
  /// A lasting slowdown that is too mild for an alarm. Such a run is not called healthy. Null if there is none.
  const HealthPeriod* mild_slowdown() const;
  /// For how long some alarm was on.
  Duration bad_for() const;
  /// Puts a period in its place, and lets an alarm worsen the status.
  void add(HealthPeriod period);
  bool operator==(const RunHealth&) const = default;
};

/// A moment or a length, rounded to about three digits.
std::string health_time_text(Duration d);
/// "from 10 s to 1 min (50 s)", "since 10 s (50 s)" or "at 10 s".
std::string times_text(const HealthPeriod& period);
/// The symptom and the times, as a clause.
std::string period_text(const HealthPeriod& period);
/// ", with a median latency of 9 s", of the slowest group of users. Empty if nobody would notice it.
std::string latency_text(const RunHealth& health);
/// "1,640 of 1,800 requests succeeded (9 % failed)", of all users; or what was checked in their place.
std::string service_text(const RunHealth& health);
/// "healthy", or "slower than before" for a mild slowdown; else the status.
std::string_view status_text(const RunHealth& health);
/// The status and its main reason in one line, which every command and the page show: "down: users: no request succeeded, ...".
std::string health_line(const RunHealth& health);

}  // namespace netsplit

#pragma once
#include <string_view>

// Names of fields and notes that mean the same in every family. A role that uses them in `describe` gets explanations of
// overload, retries, tail latency and replication lag from `why`. Scenarios and records contain these names, so they never change.
namespace netsplit::standard {

// A server. All but kWaiting count from the start of the node.
inline constexpr std::string_view kWaiting = "waiting";  ///< requests or messages that are queued now
inline constexpr std::string_view kRequests = "requests";
inline constexpr std::string_view kOk = "ok";
inline constexpr std::string_view kTurnedAway = "turned away";

// Durations of answered requests.
inline constexpr std::string_view kLatencyPrefix = "latency, ";
inline constexpr std::string_view kMedianLatency = "latency, median";

// A caller has these and kOk in one group for each callee. The group's name lists the nodes that it calls: "calls to #2 #3".
inline constexpr std::string_view kAttempts = "attempts";
inline constexpr std::string_view kRetries = "retries";
inline constexpr std::string_view kLateAnswers = "answers after the timeout";
/// How unevenly a caller's requests are spread over its servers.
inline constexpr std::string_view kSpreadOfLoad = "spread of load";

// A message broker.
inline constexpr std::string_view kPublished = "published";
inline constexpr std::string_view kAcknowledged = "acknowledged";
inline constexpr std::string_view kRedelivered = "handed out again";
/// The note of a consumer that failed to handle a message. Its value is the number of the message.
inline constexpr std::string_view kHandlingFailed = "failed";

// A replica that applies a log.
inline constexpr std::string_view kLastPosition = "last position";  ///< of the newest entry that it has received
inline constexpr std::string_view kApplied = "applied";  ///< the position of the newest entry that it has applied

}  // namespace netsplit::standard

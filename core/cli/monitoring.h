#pragma once
#include <cstdint>
#include <optional>
#include <string>

#include "core/cli/program.h"
#include "core/formats/openmetrics.h"
#include "core/promql/rules/flaws.h"
#include "core/text/json_text.h"

// The commands that read a run's monitoring. Their Input was read with InputArguments::monitored.
namespace netsplit::cli {

struct AlertsRequest {
  Input what;
  LoadOptions load;
  std::optional<Time> until;
  std::string seeds;  ///< As typed; empty if they were not.
  unsigned jobs = 0;
  bool json = false;
  bool verbose = false;
  std::string export_tests;  ///< A path, or empty.
};
/// Says whether the alerts paged for the outages of a run, how late, and how often for nothing.
int alerts(const AlertsRequest& request);
/// Says when each rule fires. REQUIRES: the input has `lone_rules`.
int explain_alerts(const AlertsRequest& request);
/// Adds a flaw's fields to the open object.
JsonText& put_flaw(JsonText& json, const promql::rules::Flaw& flaw);

struct QueryRequest {
  Input what;
  LoadOptions load;
  std::string query;
  std::string node;  ///< Empty: the first that stores metrics.
  std::optional<Time> at;
  std::optional<Time> from;  ///< Set for a range query.
  std::optional<Duration> step;
  std::uint64_t samples = 50'000'000;
  bool truth = false;
  bool json = false;
};
/// Plays a run up to a moment, and answers a query in PromQL.
int query_metrics(const QueryRequest& request);

/// Prints what the first store of the run holds at its end.
int export_metrics(const ExportRequest& request, const Source& source);

}  // namespace netsplit::cli

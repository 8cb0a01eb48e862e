#pragma once
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.h"

namespace CLI {
class App;
}
namespace netsplit::drill {
class DrillSearch;
struct Sources;
}  // namespace netsplit::drill

namespace netsplit::cli {

struct DrillRequest {
  std::vector<std::string> words;        ///< files, folders, a scenario's name or a link
  std::vector<std::string> settings;     ///< PATH=VALUE
  std::vector<std::string> assumptions;  ///< ID[:SUBJECT]=VALUE
  std::vector<std::string> parts;        ///< the results of shards
  std::string accept;                    ///< a file; empty: the usual one, if it exists
  std::string format = "text";
  std::string fix;  ///< the file for the diff
  std::string page;
  std::string shard;
  int seeds = 0;
  std::optional<std::uint64_t> first_seed;  ///< the scenario's unless given
  unsigned jobs = 0;
  std::string fail_on = "error";
  std::vector<std::string> excludes;  ///< patterns of paths
  std::string space;                  ///< the namespace of objects that name none
  std::string baseline;               ///< an earlier report
  std::optional<Duration> time;
  bool init = false;
  bool render = false;
  bool verbose = false;
};
void describe_drill(CLI::App& command, DrillRequest& request);

/// Reads what the request names. Reports bad input, and then returns nothing. `warnings` gets a sentence for files that are left out.
std::optional<drill::Sources> read_drill_sources(const DrillRequest& request, std::vector<std::string>& notes,
                                                 std::vector<std::string>& warnings);

/// Does the search's current round. Returns false if it was stopped.
using DrillWork = std::function<bool(drill::DrillSearch&)>;
/// Without `work`, the runs are done on threads. `quiet`: prints no report.
int run_drill(const DrillRequest& request, const DrillWork& work = {}, bool quiet = false);

}  // namespace netsplit::cli

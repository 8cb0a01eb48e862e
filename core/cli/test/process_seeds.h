#pragma once
#include <string>

#include "core/cli/test/test.h"
#include "core/cli/test/test_report.h"

namespace netsplit::cli {

/// Runs the seeds of `--bin`, in real or virtual time. Logs go into a new folder in `log_parent`, unless that is empty.
/// Throws a Refusal if the program cannot be started. REQUIRES: the test is an empty recording.
TestReport test_processes(const TestRequest& request, const Scenario& test, const std::string& log_parent);

}  // namespace netsplit::cli

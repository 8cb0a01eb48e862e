#pragma once
#include <CLI/CLI.hpp>

#include <cstdint>
#include <optional>
#include <string>

#include "core/cli/test/live_run.h"

namespace netsplit::cli {

struct TestRequest {
  TestPlan plan;
  std::string exercise;  ///< In place of the plan.
  std::string script;
  std::string binary;
  LiveOptions live;  ///< Its command has only the arguments.
  std::uint64_t first_seed = 1;
  std::optional<std::uint64_t> seeds;
  unsigned jobs = 0;
  bool skips_shrinking = false;
  std::string out;
  std::string format = "text";
};

void describe_test(CLI::App& app, TestRequest& request);
int run_test(const TestRequest& request);

}  // namespace netsplit::cli

#pragma once
#include <CLI/CLI.hpp>

#include "core/cli/aws/aws_iam.h"
#include "core/cli/aws/aws_reach.h"
#include "core/cli/aws/aws_tree.h"

// `netsplit aws`: questions about AWS, answered from files. Nothing here calls AWS.
namespace netsplit::cli {

struct AwsArguments {
  IamArguments iam;
  ReachArguments reach;
  TreeArguments tree;
};

/// Declares the command and its subcommands.
void describe_aws(CLI::App& app, AwsArguments& arguments);
/// Runs the subcommand that was given to `command`.
int run_aws(const CLI::App& command, const AwsArguments& arguments);

}  // namespace netsplit::cli

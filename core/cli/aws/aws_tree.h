#pragma once
#include <CLI/CLI.hpp>
#include <optional>
#include <string>
#include <vector>

// `netsplit aws tree`
namespace netsplit::cli {

struct TreeArguments {
  std::vector<std::string> paths;
  std::vector<std::string> imports;
  std::vector<std::string> parameters;
  std::optional<std::string> lose;
  std::string format;
};

void describe_aws_tree(CLI::App& aws, TreeArguments& arguments);
int aws_tree(const TreeArguments& arguments);

}  // namespace netsplit::cli

#pragma once
#include <CLI/CLI.hpp>
#include <string>
#include <vector>

// `netsplit aws reach`
namespace netsplit::cli {

struct ReachArguments {
  std::string from;
  std::string to;
  std::vector<std::string> paths;
  std::vector<std::string> imports;
  std::string port;
  std::string protocol = "tcp";
  std::string source_ports;
  std::vector<std::string> parameters;
  std::vector<std::string> from_groups;
  std::vector<std::string> to_groups;
  bool ipv4 = false;
  std::vector<std::string> assumptions;
  std::string format;
};

void describe_aws_reach(CLI::App& aws, ReachArguments& arguments);
int aws_reach(const ReachArguments& arguments);

}  // namespace netsplit::cli

#pragma once
#include <CLI/CLI.hpp>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "core/aws/cloud/cloud.h"
#include "core/aws/network/load.h"
#include "core/text/refusal.h"

// What `--input` of `netsplit aws` names. The functions throw a Refusal whose path is the file or the option at fault.
namespace netsplit::cli {

/// The cloud of one scenario, or else files.
struct AwsInput {
  std::shared_ptr<const aws::Cloud> cloud;
  std::vector<aws::network::InputFile> files;
};

inline constexpr std::string_view kNetworkEndings[] = {".json", ".yaml", ".yml", ".template"};

/// Takes the files with these endings from folders. A file may have `most` bytes.
std::vector<aws::network::InputFile> read_aws_files(const std::string& path, std::span<const std::string_view> endings,
                                                    std::size_t most, bool with_subfolders = false);
/// `imports` are the files of `--aws`, which go into the scenario.
AwsInput read_aws_input(const std::vector<std::string>& words, const std::vector<std::string>& imports,
                        std::span<const std::string_view> endings, std::size_t most);
void describe_aws_imports(CLI::App& command, std::vector<std::string>& imports);
void describe_template_parameters(CLI::App& command, std::vector<std::string>& settings);
/// Each setting is NAME=VALUE.
aws::network::Parameters template_parameters(const std::vector<std::string>& settings);
void say_unused(const std::vector<std::string>& files);

/// The node with this name, or all of a group's.
std::vector<std::size_t> machines_called(const aws::Cloud& cloud, std::string_view name);

[[noreturn]] inline void refuse_file(const std::string& file, const InputError& error) {
  refuse(file, error.path.empty() ? error.message : error.line());
}

template <class T>
T value_or_refuse(Expected<T> result) {
  if (auto* error = std::get_if<InputError>(&result)) throw Refusal{std::move(*error)};
  return std::get<T>(std::move(result));
}

}  // namespace netsplit::cli

#pragma once
#include <CLI/CLI.hpp>
#include <optional>
#include <string_view>
#include <vector>

#include "core/text/input_error.h"

namespace netsplit::cli {

/// Makes `--help` list the commands by task, and gives each command an example. REQUIRES: all commands are declared.
void add_tasks_and_examples(CLI::App& app);

/// The error for arguments in which a word stands in the place of a command, and is none.
std::optional<InputError> unknown_command(const CLI::App& app, const std::vector<std::string_view>& arguments);

}  // namespace netsplit::cli

#pragma once
#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include <charconv>
#include <functional>
#include <limits>
#include <optional>
#include <string>
#include <system_error>
#include <vector>

#include "core/cli/input.h"
#include "core/text/plain_text.h"
#include "core/timeline/assessment.h"

// The options that several commands have, each declared once. Of two names, the second is an earlier spelling.
namespace netsplit::cli {

/// An option that is a whole number from `least` to `most`. (The library's own would take -1 for the largest there is.)
template <class Number, class Taken = Number>
CLI::Option* add_number(CLI::App& app, const std::string& name, Taken& taken, const std::string& doc, Number least = 0,
                        Number most = std::numeric_limits<Number>::max()) {
  const auto take = [&taken, name, least, most](const std::string& typed) {
    Number number{};
    const char* const end = typed.data() + typed.size();
    const auto read = std::from_chars(typed.data(), end, number);
    if (read.ec != std::errc{} || read.ptr != end || number < least || number > most)
      throw CLI::ValidationError(
          name, fmt::format("found {}, expected a whole number from {} to {}", in_quotes(typed), least, most));
    taken = number;
  };
  return app.add_option_function<std::string>(name, take, doc)->type_name("NUMBER");
}

/// Declares what to run: the words, the importers' flags, --set and --assume. Returns the option of the words.
CLI::Option* add_input(
    CLI::App& app, InputArguments& input, std::vector<std::string>& settings,
    const std::string& doc = "A built-in scenario or a link; or files and folders, and - for standard input");
void add_set(CLI::App& app, std::vector<std::string>& settings);
void add_assume(CLI::App& app, std::vector<std::string>& assumptions);
void add_allow_code(CLI::App& app);
/// Opens the project (project.h) of each input among the parsed arguments. Until then, no file can be read.
void open_typed_projects(const CLI::App& app);
void add_require(CLI::App& app, search::Require& require);
void add_jobs(CLI::App& app, unsigned& jobs);
/// --format with text, json and these others; and --json.
void add_format(CLI::App& app, std::string& format, const std::vector<std::string>& others = {});

/// --seeds where a number alone is a count. `take` gets the count, and the first seed if a range was given.
void add_seed_count(CLI::App& app, const std::string& doc, std::uint64_t most,
                    const std::function<void(std::uint64_t count, std::optional<std::uint64_t> first)>& take);

}  // namespace netsplit::cli

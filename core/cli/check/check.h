#pragma once
#include <chrono>
#include <string>
#include <string_view>
#include <vector>

#include "core/checkers/consistency/levels.h"
#include "core/checkers/transactions/transactions.h"
#include "core/cli/program.h"
#include "core/formats/prepared_history.h"
#include "core/text/json_text.h"

// What the parts of `netsplit check` share: reading is one, and each kind of history has another.
namespace netsplit::cli {

/// A history, and the name of the file that it stood in: a file that was asked for, or one out of a folder.
struct HistorySource {
  std::string name;
  ReadHistory read;
};
/// Reads a file of any format, or looks in a folder of results for the files that hold the history.
Expected<HistorySource> open_history(const std::string& path);

/// A history with what was asked of it.
struct CheckTask {
  const CheckRequest& request;
  const PreparedHistory& history;
  const ReadHistory& read = history.read;

  /// Opens the object; one of several says which file it is about.
  JsonText& begin_answer(JsonText& json) const;
  /// A line for each assumption, and one for what the verdict makes of failed compare-and-sets.
  std::string assumptions() const;
  void put_assumptions(JsonText& json) const;
};

/// Milliseconds since it was made.
class Stopwatch {
 public:
  double ms() const {
    return std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - begin_).count();
  }

 private:
  std::chrono::steady_clock::time_point begin_ = std::chrono::steady_clock::now();
};

/// The exit status.
int check_operations(const CheckRequest& request, PreparedHistory& history);
int check_transactions(const CheckTask& task, const checkers::TransactionHistory& history);
int check_streams(const CheckTask& task, const checkers::streams::StreamHistory& history);

/// A level other than linearizability, and all of them.
int check_weaker(const CheckTask& task, std::string_view level);
int check_strongest(const CheckTask& task);
int status_of(checkers::Answer answer);

/// What --level knows for each kind of history; kStrongest asks which of the others hold.
inline constexpr std::string_view kStrongest = "strongest";
std::vector<std::string> operation_levels();
std::vector<std::string> transaction_levels();

/// "1 process", "2 processes". Without `many`, the plural adds an "s".
std::string count_with_noun(std::uint64_t count, std::string_view one, std::string_view many = {});
/// "3 operations (and 1 that failed) of 2 processes"
std::string operation_counts(const PreparedHistory& history);

/// "    line 7, process 1  read x: 1\n"
std::string line_of(const checkers::Call& call, const checkers::History& history);
std::string who(const checkers::Call& call, const checkers::History& history);
void put_call(JsonText& json, std::string_view name, const checkers::Call& call, const checkers::History& history);

/// Says that the level is none of these.
int wrong_level(const CheckTask& task, std::string_view kind, const std::vector<std::string>& levels);

}  // namespace netsplit::cli

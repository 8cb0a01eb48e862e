#pragma once
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/checkers/history.h"
#include "core/checkers/stream_history.h"
#include "core/checkers/transactions.h"
#include "core/scenario/scenario.h"

namespace netsplit {

/// Somebody's history, and what it was taken for.
struct ReadHistory {
  /// Of operations on single objects, of transactions, or of sends and polls.
  std::variant<checkers::History, checkers::TransactionHistory, checkers::streams::StreamHistory> history;
  std::string format;   ///< "operations in a Jepsen log"
  std::string model{};  ///< what the objects are, when the file says it
  /// Compare-and-sets that failed, and nobody says why: the value differed, or something went wrong. They are no part of
  /// the history. Here they are answered as if the value had differed.
  std::vector<checkers::Call> failed_swaps{};
  /// Where an operation ends at the very time at which another begins, nobody knows which came first. The history then has
  /// them in some order, and these are the same calls without it. Empty when there is no such choice.
  std::vector<checkers::Call> by_time_alone{};
  std::string level{};  ///< what its tool asks of it, when that is something else than of others
};

/// One way to write a history down. Each has a reader of its own, and a line in the table of read_history.cpp.
struct HistoryFormat {
  std::string_view name;  ///< what people call it: "Jepsen log"
  /// Whether the text is meant to be this, even if it is damaged. It must be quick with a gigabyte, and say no to what is
  /// meant to be any of the others: a test shows the sample of each format to all.
  bool (*recognises)(std::string_view text);
  /// The text is in UTF-8 with lines that end in \n (see text_encoding.h). Never throws; errors name a line.
  Expected<ReadHistory> (*read)(std::string_view text);
};
std::span<const HistoryFormat> history_formats();

/// Reads a history in the format that recognises it.
Expected<ReadHistory> read_history(std::string_view text);

/// This project's own JSON, which `history_json` writes.
bool is_history_json(std::string_view text);
Expected<ReadHistory> read_history_json(std::string_view text);

/// Takes failed compare-and-sets for what they may be: proof that the value differed.
void believe_failed_swaps(ReadHistory& read);

}  // namespace netsplit

#pragma once
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/checkers/history/history.h"
#include "core/checkers/streams/stream_history.h"
#include "core/checkers/transactions/transactions.h"
#include "core/formats/event_times.h"
#include "core/scenario/scenario.h"

namespace netsplit {

/// Of operations on single objects, of transactions, or of sends and polls.
using AnyHistory = std::variant<checkers::History, checkers::TransactionHistory, checkers::streams::StreamHistory>;

/// Something that a verdict relies on and that the history does not state.
struct HistoryAssumption {
  std::string_view topic;   ///< for programs: "initial", "model", "order", "columns", "outcomes", "values", "processes"
  std::string text;         ///< one line
  std::string option = {};  ///< how to state otherwise: "--model names another"
  std::string with_option() const { return option.empty() ? text : text + " (" + option + ')'; }
};

/// The same file under another guess. A verdict stands only if every other reading gives it too.
struct OtherReading {
  AnyHistory history;
  checkers::Answer disputes = checkers::Answer::holds;  ///< the only verdict that this reading can overturn
  std::string why;                                      ///< what the verdict depends on, and what would decide it
  const checkers::ModelEntry* model = nullptr;          ///< null: the same as for the main reading
  bool real_time_only = false;                          ///< it matters to linearizability alone
  bool adds_empty_reads = false;  ///< it is the main reading and some more reads that found nothing
};

/// What a format says about the values that keys hold at the start.
enum class FirstValues : std::uint8_t {
  empty,  ///< nothing, unless the user says otherwise
  open,   ///< the format does not say; its tests start with nothing or with 0
  fixed,  ///< the reader has applied the format's own rule
};

/// Somebody's history as it stands in the file. prepare_history makes it ready for a checker.
struct ReadHistory {
  AnyHistory history;
  std::string format;   ///< "operations in a Jepsen log"
  std::string model{};  ///< what the objects are, when the file says it
  /// Compare-and-sets that failed, and nobody says why: the value differed, or something went wrong. They are no part of
  /// the history. Here they are answered as if the value had differed.
  std::vector<checkers::Call> failed_swaps{};
  /// Where an operation ends at the very time at which another begins, nobody knows which came first. The history then has
  /// them in some order, and these are the same calls without it. Empty when there is no such choice.
  std::vector<checkers::Call> by_time_alone{};
  std::string level{};  ///< what its tool asks of it, when that is something else than of others
  FirstValues first_values = FirstValues::empty;
  std::vector<checkers::Call> failed_calls{};  ///< all that failed, and are therefore no part of the history
  bool appends_repeat = false;                 ///< transactions appended one value to one list more than once
  std::optional<EventTimes> event_times{};     ///< if the history is in the order of the file's lines
  std::vector<HistoryAssumption> assumed{};
  std::vector<OtherReading> others{};
  std::string not_understood{};    ///< input that could change any verdict; empty when there is none
  std::string times_too_coarse{};  ///< why its times cannot show that real time was kept; empty when they can
  /// Levels below linearizability take a first value for nothing. If every nothing in the history stands for one value, this is it.
  checkers::Atom first_value = checkers::kNothing;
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

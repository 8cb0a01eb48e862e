#pragma once
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/formats/csv/csv_duration.h"
#include "core/formats/history_events.h"
#include "core/formats/read_history.h"

// The headings and cells of a history in CSV, in all the spellings that people and spreadsheets use.
namespace netsplit {

enum class CsvColumn : std::uint8_t {
  process,
  f,
  key,
  value,
  expected,
  start,  ///< also the time of a row that is one event
  end,    ///< or the duration, in a table that has `durations`
  transaction,
  // These are not kept in a row's fields.
  time,
  type,
  success,
  failed,
  error,
  result,
};

struct CsvRow {
  std::uint32_t line = 0;
  HistoryEvent::Type type = HistoryEvent::Type::ok;  ///< from all columns that tell an outcome
  bool has_error = false;                            ///< the row says what went wrong
  bool may_be_missing = false;                       ///< as in HistoryEvent
  bool said_ok = false;                              ///< a cell says that the operation succeeded
  bool unclear = false;  ///< an error that does not say whether the operation happened; `type` is info
  /// The operation is in lower case, and a value that means nothing is empty.
  std::array<std::string, static_cast<std::size_t>(CsvColumn::time)> fields;

  const std::string& at(CsvColumn column) const { return fields[static_cast<std::size_t>(column)]; }
  std::string& at(CsvColumn column) { return fields[static_cast<std::size_t>(column)]; }
};

struct CsvTable {
  std::vector<std::optional<CsvColumn>> columns;  ///< nothing for one that is ignored
  std::optional<CsvDurations> durations;          ///< if it has those in place of ends
  std::vector<CsvRow> rows;
  std::vector<HistoryAssumption> assumed;
  std::string not_understood;  ///< as in ReadHistory

  bool has(CsvColumn column) const;
  /// A row is the beginning or the end of an operation, not a whole one.
  bool of_events() const { return !has(CsvColumn::start) && !has(CsvColumn::transaction); }
};

/// How many lines stand above the table; nothing when the text is no table of a history.
std::optional<std::size_t> csv_title_lines(std::string_view text);
Expected<CsvTable> read_csv_table(std::string_view text);

/// Whether this operation has an old and a new value.
inline bool is_csv_swap(std::string_view f) { return f == "cas" || f.starts_with("compare"); }

}  // namespace netsplit

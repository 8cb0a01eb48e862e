#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/scenario/scenario.h"

namespace netsplit {

/// The rows of a table as spreadsheets save it (RFC 4180): fields between commas, semicolons or tabs, those with one of these or a
/// line break in them in quotation marks. Which of the three it is, the first row says, or a line `sep=;` before it.
class CsvRows {
 public:
  /// `title_lines`: so many lines above the first row are skipped.
  explicit CsvRows(std::string_view text, std::size_t title_lines = 0);
  /// The next row that isn't empty, its fields without blanks around them. False at the end, or at an error.
  bool next(std::vector<std::string>& fields);
  std::uint32_t line() const { return line_; }  ///< where the last row began
  char separator() const { return separator_; }
  const std::optional<InputError>& error() const { return error_; }

 private:
  std::string_view take_line();
  bool take_quoted(std::string& field);
  bool take_row(std::vector<std::string>& fields);

  std::string_view rest_;
  std::uint32_t line_ = 0;
  std::uint32_t next_line_ = 1;
  char separator_ = ',';
  std::optional<InputError> error_;
};

}  // namespace netsplit

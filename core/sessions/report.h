#pragma once
#include <span>
#include <string>
#include <vector>

#include "core/base/describer.h"
#include "core/sessions/play.h"

// The answers of several runs of a script, side by side.
namespace netsplit::sessions {

/// For people. Neighbouring levels of a product share a column if all their answers are the same.
struct AnswerTable {
  struct Cell {
    std::vector<std::string> lines;
    Tone tone = Tone::plain;
  };
  struct Column {
    std::vector<std::string> heading;  ///< the product, and then its levels
    std::vector<Cell> cells;           ///< one for each step
  };
  std::vector<Column> columns;
  std::vector<std::string> notes;  ///< the errors in full, and what was assumed
};
AnswerTable answer_table(const Script& script, std::span<const Run> runs);

/// The table and its notes, in columns of a fixed-width font. Each line ends with a line feed.
std::string table_text(const Script& script, const AnswerTable& table);
/// Every answer of every run, as the manual describes it.
std::string answers_json(const Script& script, std::span<const Run> runs);
/// Parses and plays a text for a page: the products to choose from, and then an "error", or the table's "columns", "rows" and
/// "notes". The lists are as for play_all.
std::string page_json(std::string_view text, std::string_view products, std::string_view levels);

}  // namespace netsplit::sessions

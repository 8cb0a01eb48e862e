#include "web/model/diagram/tables.h"

#include <algorithm>
#include <utility>

#include "core/protocols/tables.h"

namespace netsplit::diagram {
namespace {

/// Puts the client's latest finished operations before the one that is open.
void complete_transcript(const Timeline& timeline, const facts::Table::Transcript& transcript, facts::Table& table) {
  constexpr OpId kOperationsLookedAt = 32;
  const World& world = timeline.world();
  const Recorder& recorder = timeline.recorder();
  const std::vector<facts::Table::Row> open = std::exchange(table.rows, {});
  const OpId from = world.operations() - std::min(world.operations(), kOperationsLookedAt);
  for (OpId id = std::max(from, recorder.first_operation()); id < world.operations(); ++id) {
    const auto index = static_cast<std::size_t>(id - recorder.first_operation());
    if (index >= recorder.operations().size()) break;
    // The recorder also knows what comes after the moment shown.
    const Operation& op = recorder.operations()[index];
    if (op.client == transcript.client && op.completed_record < world.records())
      transcript.add(world, op.client, op.outcome == Outcome::ok, op.result, table);
  }
  table.rows.insert(table.rows.end(), open.begin(), open.end());
}

}  // namespace

std::vector<facts::Table> tables_at(const Timeline& timeline) {
  std::vector<facts::Table> all = tables_of(timeline.world());
  for (facts::Table& table : all)
    if (table.transcript) complete_transcript(timeline, *table.transcript, table);
  return all;
}

std::string row_in_words(const facts::Table& table, const facts::Table::Row& row) {
  std::string words;
  for (std::size_t i = 0; i < row.cells.size(); ++i) {
    if (row.cells[i].text.empty()) continue;
    if (!words.empty()) words += ", ";
    if (i < table.columns.size() && !table.columns[i].empty()) words += table.columns[i] + ' ';
    words += row.cells[i].text;
  }
  return words;
}

std::string table_in_words(const facts::Table& table) {
  std::string all = table.title + '.';
  for (const facts::Table::Row& row : table.rows)
    all += ' ' + row_in_words(table, row) + (&row == &table.rows.back() ? '.' : ';');
  for (const facts::Table::Mark& mark : table.marks)
    if (!mark.label.empty()) all += " (" + mark.label + ')';
  return table.note && !table.note->text.empty() ? all + ' ' + table.note->text : all;
}

}  // namespace netsplit::diagram

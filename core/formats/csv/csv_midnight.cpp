#include "core/formats/csv/csv_midnight.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "core/formats/timestamp.h"

namespace netsplit {
namespace {

constexpr std::int64_t kSecondsAnHour = 3600;

struct TimeOfDayCell {
  std::string* text = nullptr;
  std::int64_t second = 0;
  std::uint32_t line = 0;
};

/// In the order of the lines; none if any time in the table has another form.
std::vector<TimeOfDayCell> times_of_day(CsvTable& table) {
  std::vector<TimeOfDayCell> cells;
  for (CsvRow& row : table.rows)
    for (const CsvColumn column : {CsvColumn::start, CsvColumn::end}) {
      std::string& text = row.at(column);
      if (text.empty()) continue;
      const auto time = parse_time(text);
      if (!time || !time->of_day()) return {};
      cells.push_back({&text, time->at.whole, row.line});
    }
  return cells;
}

}  // namespace

void settle_midnight(CsvTable& table) {
  const std::vector<TimeOfDayCell> cells = times_of_day(table);
  std::vector<std::int64_t> sorted;
  for (const TimeOfDayCell& cell : cells) sorted.push_back(cell.second);
  std::sort(sorted.begin(), sorted.end());
  if (sorted.empty() || sorted.back() - sorted.front() <= 12 * kSecondsAnHour) return;
  // So long a pause within a day is a short run across midnight.
  const auto pause = std::adjacent_find(sorted.begin(), sorted.end(),
                                        [](std::int64_t a, std::int64_t b) { return b - a >= 18 * kSecondsAnHour; });
  const auto jump = std::adjacent_find(cells.begin(), cells.end(), [&](const TimeOfDayCell& a, const TimeOfDayCell& b) {
    return a.second - b.second > 6 * kSecondsAnHour || b.second - a.second >= 18 * kSecondsAnHour;
  });
  if (jump == cells.end()) return;
  const std::uint32_t line = (jump + 1)->line;
  if (pause != sorted.end() && cells.front().second > *pause) {
    for (const TimeOfDayCell& cell : cells) cell.text->insert(0, cell.second > *pause ? "2000-01-01 " : "2000-01-02 ");
    table.assumed.push_back({"order", fmt::format("the times run across midnight (line {})", line)});
  } else if (table.not_understood.empty()) {
    table.not_understood = fmt::format(
        "the times of day may run across midnight (line {}); give them dates, as in 2026-12-22 10:46:01", line);
  }
}

}  // namespace netsplit

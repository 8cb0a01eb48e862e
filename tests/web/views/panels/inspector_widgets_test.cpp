#include "web/views/panels/inspector_widgets.h"

#include <array>
#include <catch2/catch_test_macros.hpp>

namespace netsplit::inspector_widgets_test {
namespace {

std::vector<std::size_t> lines(const std::vector<TableColumn>& columns) {
  std::vector<std::size_t> found;
  for (const TableColumn& c : columns) found.push_back(c.line);
  return found;
}

TEST_CASE("columns of a table that don't fit beside each other go on below") {
  constexpr std::array<float, 5> kWidths{40, 60, 70, 50, 300};
  CHECK(lines(lay_columns(kWidths, 600)) == std::vector<std::size_t>{0, 0, 0, 0, 0});
  CHECK(lines(lay_columns(kWidths, 250)) == std::vector<std::size_t>{0, 0, 0, 0, 1});
  CHECK(lines(lay_columns(kWidths, 120)) == std::vector<std::size_t>{0, 0, 1, 1, 2});
  for (float room = 20; room < 700; room += 7) {
    const std::vector<TableColumn> columns = lay_columns(kWidths, room);
    for (std::size_t i = 0; i < columns.size(); ++i) {
      INFO("column " << i << " in " << room);
      constexpr float kGap = 12;  // what follows the last one may stick out
      CHECK(columns[i].x + columns[i].width <= room + kGap);
      if (i > 0 && columns[i].line == columns[i - 1].line)
        CHECK(columns[i].x >= columns[i - 1].x + columns[i - 1].width);
    }
  }
}

}  // namespace
}  // namespace netsplit::inspector_widgets_test

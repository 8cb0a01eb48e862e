#include "core/protocols/parts/find_by_id.h"

#include <catch2/catch_test_macros.hpp>

namespace netsplit::find_by_id_test {

TEST_CASE("a node is found in a group, whether that is in a row, has gaps or is in no order") {
  struct Item {
    NodeId node = kNobody;
  };
  for (const std::vector<std::size_t>& numbers : {std::vector<std::size_t>{}, {3, 4, 5}, {1, 2, 6, 7}, {5, 2, 6, 0}}) {
    std::vector<Item> group;
    for (const std::size_t number : numbers) group.push_back({node_id(number)});
    for (std::size_t wanted = 0; wanted < 9; ++wanted)
      CHECK(find_in_group(group, node_id(wanted), &Item::node) - group.begin() ==
            std::find(numbers.begin(), numbers.end(), wanted) - numbers.begin());
  }
}

}  // namespace netsplit::find_by_id_test

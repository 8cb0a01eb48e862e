#pragma once
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/scenario/scenario.h"

namespace netsplit::lesson {

/// What a lesson can measure or show in a run.
struct Inventory {
  using Values = std::vector<std::pair<std::string, std::string>>;  ///< Paths, each with its value.
  struct Node {
    std::string name;
    Values fields;
    Values lists;  ///< Logs, and columns of tables.
  };
  /// The records of one kind and label.
  struct Records {
    std::uint64_t count = 0;
    Time first{};
    std::set<std::string> nodes;
    Values fields;  ///< Of the first that has each. For `sent`, those of the message.
  };
  std::vector<Node> nodes;
  std::map<std::pair<RecordKind, std::string>, Records> records;
};

/// The nodes at this moment, and the records up to it.
Inventory inventory_of(const Scenario& scenario, Time at);
std::string inventory_json(const Inventory& inventory);

}  // namespace netsplit::lesson

#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/describer.h"
#include "core/sim/world.h"

namespace netsplit {

/// The copies of a replicated log, as their servers describe them. If several roles keep a log, those of the first.
struct ReplicaLogs {
  static constexpr std::size_t kMostNodes = 16;
  static constexpr std::size_t kMostCopies = 7;

  struct Copy {
    NodeId node = kNobody;
    std::string name;
    bool down = false;            ///< The entries are those that it had when it crashed.
    std::vector<Cell> entries;    ///< the last ones
    std::string without_entries;  ///< what it has in their place: "empty", "lost in the crash"
    std::uint64_t snapshot = 0;   ///< the last position that its snapshot covers; 0 without one
  };
  std::vector<Copy> copies;
  std::uint64_t last = 0;       ///< the highest position in any copy
  std::string_view group_name;  ///< "term", "view" or "epoch"; empty if the servers name none of these
};

/// No copies if the system has more nodes or copies than the limits allow.
ReplicaLogs replica_logs_of(const World& world);
/// A sentence for each copy, for the text view.
std::string replica_logs_in_words(const ReplicaLogs& logs);

}  // namespace netsplit

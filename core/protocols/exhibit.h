#pragma once
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/sim/world.h"

// The data that a run is about, as small tables that the stage shows beside the nodes. A row may have a bar on an axis that all
// rows share. A family that has such data sets Family::exhibits. Looking changes nothing.
namespace netsplit {

struct Exhibit {
  struct Text {
    std::string text;
    Tone tone = Tone::plain;
  };
  /// What lies beyond the axis is drawn at its end.
  struct Bar {
    std::int64_t from = 0;
    std::int64_t to = 0;
    Tone tone = Tone::plain;
  };
  struct Row {
    std::vector<Text> cells;
    std::optional<Bar> bar = {};  ///< stands before the last cell
    NodeId node = kNobody;        ///< that the row is about
    /// Replaces the node's standing on the stage, where the node itself cannot know it.
    Text standing = {};
  };
  /// A line across all bars.
  struct Mark {
    std::string label;
    std::int64_t at = 0;
    Tone tone = Tone::plain;
  };

  std::string title;
  std::vector<std::string> columns = {};  ///< may be empty
  std::vector<Row> rows = {};
  /// How many rows to keep room for, so that the stage stays still. 0: it is not worth any room yet.
  std::size_t room = 0;
  bool transcript = false;  ///< the cells are code, and the last rows matter most
  std::int64_t low = 0;     ///< the axis; there is none unless `high` is above this
  std::int64_t high = 0;
  std::vector<Mark> marks = {};
  Text note = {};  ///< a sentence below the rows

  bool has_axis() const { return high > low; }
};

struct EndedOperation {
  NodeId client = kNobody;
  Outcome outcome = Outcome::pending;
  const Value* result = nullptr;
};

struct ExhibitSource {
  const World& world;
  std::span<const EndedOperation> ended;  ///< the latest operations, oldest first

  /// Null for a node of another role, and for one that does not exist now.
  template <class R>
  const R* role(std::size_t node) const {
    return world.state(node_id(node)) == HostState::absent ? nullptr : world.role(node_id(node)).as<R>();
  }
  const std::string& name(NodeId node) const { return world.host(node).name; }
};

inline constexpr std::size_t kMostExhibitRows = 7;

/// None for a system that is too large, or in which several families compete for the room, as in a comparison.
std::vector<Exhibit> exhibits_of(const ExhibitSource& source);

/// "4 ms", "0.6 ms": to a tenth of a millisecond.
std::string in_milliseconds(Duration d);

}  // namespace netsplit

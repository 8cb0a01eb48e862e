#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/describer.h"
#include "core/base/ids.h"
#include "core/base/value.h"

namespace netsplit {
class World;
}

namespace netsplit::facts {

/// Data that a run is about, as a small table. A row may have bars on an axis that all rows share.
struct Table {
  static constexpr std::size_t kMostRows = 7;

  struct Text {
    std::string text;
    Tone tone = Tone::plain;
  };
  /// What lies beyond the axis is drawn at its end. A plain bar is a place that is free.
  struct Bar {
    std::int64_t from = 0;
    std::int64_t to = 0;
    Tone tone = Tone::plain;
    std::string text = {};
  };
  struct Row {
    std::vector<Text> cells;
    std::vector<Bar> bars = {};              ///< They stand before the last cell.
    NodeId node = kNobody;                   ///< That the row is about.
    std::optional<std::int64_t> limit = {};  ///< A line across its bars.
  };
  /// A line across all bars.
  struct Mark {
    std::string label;
    std::int64_t at = 0;
    Tone tone = Tone::plain;
  };
  /// The rows are what a client has done. Its role knows only the operation that is open, so the finished ones come from the run.
  struct Transcript {
    NodeId client = kNobody;
    /// Appends the rows of one finished operation.
    void (*add)(const World& world, NodeId client, bool ok, const Value& result, Table& table) = nullptr;
  };

  std::string title;
  std::vector<std::string> columns = {};  ///< May be empty.
  std::vector<Row> rows = {};
  /// How many rows to keep room for, so that the picture stays still; of more, the last are shown. 0: it is not worth any room yet.
  std::size_t room = 0;
  std::int64_t low = 0;  ///< The axis; there is none unless `high` is above this.
  std::int64_t high = 0;
  std::vector<Mark> marks = {};
  std::vector<Text> key = {};     ///< What the tones of the bars stand for.
  std::optional<Text> note = {};  ///< A sentence below the rows. An empty one keeps its room.
  std::optional<Transcript> transcript = {};

  bool has_axis() const { return high > low; }
};

}  // namespace netsplit::facts

#pragma once
#include <optional>
#include <string>
#include <vector>

#include "web/model/diagram/log_history.h"
#include "web/model/diagram/log_traffic.h"
#include "web/views/diagram/user_look.h"

namespace netsplit::diagram::logs {

/// The height of a line of small text under or over a row.
inline constexpr float kTextLine = 18;

struct Row {
  const LogHistory::Copy* copy = nullptr;
  Box label = {};
  float y = 0;  ///< Of its middle.
};

/// The rows of one log, which share their columns.
struct Block {
  const LogHistory::Log* log = nullptr;
  std::vector<Row> rows = {};
  std::vector<const LogTraffic::Group*> groups = {};
  std::vector<const LogHistory::Loss*> losses = {};
  bool is_plain = false;  ///< It is one row, which bears the log's name.
  float top = 0;          ///< Of its heading.
  float tray = 0;         ///< The middle of the line for its losses.
  double first = 0;       ///< The position at the left edge. It has a fraction while the columns scroll.
  float right = 0;        ///< Where its empty cells end.
};

/// Where the parts of a log diagram are at one moment.
struct Grid {
  /// Rows that stand in one zone or region.
  struct Band {
    std::string name;
    Box box;
    NodeId first = kNobody;
  };
  /// A node that keeps no log.
  struct Client {
    NodeId node = kNobody;
    Box box = {};
  };

  std::vector<Block> blocks;
  std::vector<Band> bands;
  std::vector<Client> clients;
  bool names_bands = false;
  bool has_column = false;  ///< The clients stand right of the cells. Otherwise they are a line at the top.
  bool has_list = false;    ///< In place of that line, each has a line of its own, which tells its links in words.
  /// The `short_group` of all recent entries, if they agree. The legend names it, so the cells need not.
  std::optional<std::string> usual_group;
  Box footer;
  float left = 0;  ///< This and the next: the edges of the cells.
  float right = 0;
  float snapshots = 0;  ///< The width of a column between the labels and the cells; 0 while no copy has a snapshot.
  float pitch = 0;
  Point cell;
  std::size_t left_out = 0;  ///< Rows and clients.

  /// The left edge of a position's column.
  float x(const Block& block, double position) const {
    return left + static_cast<float>(position - block.first) * pitch;
  }
  Box box(const Block& block, float y, double position) const {
    return box_around({x(block, position) + pitch / 2, y}, cell);
  }
  Box box(const Block& block, float y, const facts::LogEntry& entry) const {
    return box(block, y, static_cast<double>(entry.position));
  }
  bool shows(const Box& box) const { return box.min.x >= left - 1 && box.max.x <= right + 1; }
};

Grid lay_out(const LogHistory& history, const LogTraffic& traffic, const Subject& subject, const Moment& moment,
             const Canvas& canvas);

}  // namespace netsplit::diagram::logs

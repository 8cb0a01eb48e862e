#pragma once
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/value.h"
#include "core/sim/role.h"

// A cluster that runs manifests can be looked at as its own tools would show it. Looking changes nothing, and sends no message.
// A line that changes the cluster becomes a request to one of its nodes.
namespace netsplit {

class World;

/// The answer to a typed line.
struct Printout {
  struct Row {
    std::vector<std::string> cells;
    Tone tone = Tone::plain;
    std::string opens = {};  ///< the line that tells more of it; may be empty
  };
  struct Block {
    std::string title = {};
    std::vector<std::string> columns = {};  ///< none: each row is a name and its value, or one sentence
    std::vector<Row> rows = {};
    std::size_t left_out = 0;  ///< further rows
    bool by_time = false;      ///< the latest row is the last, where a terminal ends
  };
  std::vector<Block> blocks;
  std::string error = {};  ///< one line; then there are no blocks
};

/// What to tell which node, for a line that changes the cluster.
struct ConsoleChange {
  NodeId node = kNobody;
  Value request = {};
  std::string error = {};  ///< one line; then there is no request
};

/// A cluster that has a console.
struct Console {
  std::string_view machine;  ///< the role that has tenants
};

/// The lines that can be typed into it.
struct ConsoleCommands {
  std::span<const std::string_view> usual;  ///< lines that are worth a button
  /// No table has more than `most` rows. For a change: what it has printed since it was last made.
  Printout (*answer)(std::string_view line, std::span<const Role* const> roles, Time now, std::size_t most);
  /// Nothing for a line that asks for no change.
  std::optional<ConsoleChange> (*change)(std::string_view line, std::span<const Role* const> roles, Time now);
};

Printout ask_console(const ConsoleCommands& console, const World& world, std::string_view line,
                     std::size_t most = SIZE_MAX);
std::optional<ConsoleChange> change_asked(const ConsoleCommands& console, const World& world, std::string_view line);

/// In characters, with the names of the columns.
std::vector<std::size_t> column_widths(const Printout::Block& block);
/// As a terminal shows it, without the ends of the lines.
std::vector<std::string> printed_lines(const Printout& printout);

}  // namespace netsplit

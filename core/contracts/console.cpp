#include "core/contracts/console.h"

#include <algorithm>

#include "core/sim/world.h"

namespace netsplit {
namespace {

std::vector<const Role*> roles_in(const World& world) {
  std::vector<const Role*> roles;
  for (std::size_t i = 0; i < world.nodes(); ++i) roles.push_back(&world.role(node_id(i)));
  return roles;
}

}  // namespace

Printout ask_console(const ConsoleCommands& console, const World& world, std::string_view line, std::size_t most) {
  return console.answer(line, roles_in(world), world.now(), most);
}

std::optional<ConsoleChange> change_asked(const ConsoleCommands& console, const World& world, std::string_view line) {
  return console.change(line, roles_in(world), world.now());
}

std::vector<std::size_t> column_widths(const Printout::Block& block) {
  std::vector<std::size_t> widths;
  const auto widen = [&](const std::vector<std::string>& cells) {
    widths.resize(std::max(widths.size(), cells.size()));
    for (std::size_t i = 0; i < cells.size(); ++i) widths[i] = std::max(widths[i], cells[i].size());
  };
  widen(block.columns);
  for (const Printout::Row& row : block.rows) widen(row.cells);
  return widths;
}

std::vector<std::string> printed_lines(const Printout& printout) {
  if (!printout.error.empty()) return {printout.error};
  std::vector<std::string> lines;
  for (const Printout::Block& block : printout.blocks) {
    const bool titled = !block.title.empty();
    if (titled)
      lines.push_back(block.title + (block.rows.empty() ? ":  <none>" : ":"));
    else if (!lines.empty())
      lines.emplace_back();
    if (block.rows.empty()) continue;
    const std::vector<std::size_t> widths = column_widths(block);
    const auto add = [&](const std::vector<std::string>& cells) {
      std::string& line = lines.emplace_back(titled ? "  " : "");
      for (std::size_t i = 0; i < cells.size(); ++i)
        line.append(cells[i]).append(widths[i] - cells[i].size() + (titled ? 2 : 3), ' ');
      line.erase(line.find_last_not_of(' ') + 1);
    };
    if (!block.columns.empty()) add(block.columns);
    for (const Printout::Row& row : block.rows) add(row.cells);
    if (block.left_out > 0) lines.push_back((titled ? "  and " : "and ") + std::to_string(block.left_out) + " more");
  }
  return lines;
}

}  // namespace netsplit

// Copies of a log from different moments or runs, and where they differ.
#include <algorithm>

#include "web/base/words.h"
#include "web/views/diagram/log/log_diagram.h"
#include "web/views/diagram/log/log_painter.h"

namespace netsplit::diagram {
namespace logs {
namespace {

const facts::LogEntry* still_entry(const LogStill& still, std::uint64_t position) {
  const auto& entries = still.copy.entries;
  const auto found =
      std::find_if(entries.begin(), entries.end(), [&](const auto& e) { return e.position == position; });
  return found == entries.end() ? nullptr : &*found;
}

/// What a copy has compacted is not known, so it does not count as a difference.
bool differs(const LogStill& still, const facts::LogEntry& entry) {
  const facts::LogEntry* own = still_entry(still, entry.position);
  return own ? own->version != entry.version : entry.position >= still.copy.end;
}

}  // namespace

void Painter::paint_still(const Block& block, const Row& row, const LogStill& still, const LogStill& other) {
  paint_node_label(canvas_, still.look, still.node, row.label);
  const auto frame = [&](const Box& box, bool dashed) {
    canvas_.box(box.grown(1), {.line = canvas_.tone(Tone::bad), .width = 2, .dashed = dashed});
  };
  for (const Cell& cell : row.copy->cells) {
    const Box box = grid_.box(block, row.y, cell.entry);
    if (!grid_.shows(box)) continue;
    const bool is_open = still.copy.committed && cell.entry.position >= *still.copy.committed;
    paint_entry(cell.entry, box, {.solid = is_open ? 0.0f : 1.0f});
    std::string words = entry_sentence(block, row, cell) + (is_open ? tr(" It is not committed.") : "");
    if (differs(other, cell.entry)) {
      frame(box, false);
      words += tr(" The other log differs here.");
    }
    canvas_.explain(box, std::move(words));
  }
  for (const facts::LogEntry& entry : other.copy.entries)
    if (const Box box = grid_.box(block, row.y, entry); entry.position >= still.copy.end && grid_.shows(box))
      frame(box, true);
}

void Painter::paint_stills(const LogStill& upper, const LogStill& lower) {
  if (grid_.blocks.empty() || grid_.blocks.front().rows.size() < 2) return;
  const Block& block = grid_.blocks.front();
  paint_still(block, block.rows[0], upper, lower);
  paint_still(block, block.rows[1], lower, upper);
  paint_heading(block);
  paint_legend();
}

}  // namespace logs

void paint_log_stills(const Moment& moment, Canvas& canvas, const LogStill& upper, const LogStill& lower) {
  LogHistory history;
  history.add_still(upper.node, upper.copy);
  history.add_still(lower.node, lower.copy);
  const DiagramSpec spec{.nodes = {moment.name(upper.node), moment.name(lower.node)}};
  const LessonPicture picture;
  const Subject subject{spec, picture};
  const LogTraffic traffic;
  logs::Painter(traffic, logs::lay_out(history, traffic, subject, moment, canvas), subject, moment, canvas)
      .paint_stills(upper, lower);
}

}  // namespace netsplit::diagram

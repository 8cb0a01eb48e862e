#include "web/views/scene/paint/log_card.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "web/base/words.h"
#include "web/views/common/log_marks.h"

namespace netsplit {
namespace {

constexpr float kLogCardLine = 16;  ///< of the positions above the rows, and of the legend below them
constexpr float kInLogEntry = 4;    ///< left and right of an entry's text

/// "t2" for an entry of term 2.
std::string group_tag(const ReplicaLogs& logs, const Cell& entry) {
  return logs.group_name.empty() ? "" : fmt::format("{}{} ", logs.group_name.front(), entry.group);
}

}  // namespace

/// The positions in sight, and where they stand.
struct LogCard::Columns {
  std::uint64_t first = 1;
  std::uint64_t count = 0;
  float snapshots = 0;  ///< the left edge of their column, which stands before the entries
  float left = 0;
  float width = 0;
  std::uint64_t newest_group = 0;
  const Cell* tagged = nullptr;  ///< The newest entry, if those in sight differ in their terms and so show them.
  bool any_uncommitted = false;

  float x(std::uint64_t position) const { return left + width * static_cast<float>(position - first); }
};

void LogCard::look(const StageContext& context) {
  constexpr float kWidestName = 90;
  constexpr float kWidestEntry = 110;
  const Fonts& fonts = context.ui.theme.fonts;
  logs_ = replica_logs_of(context.timeline.world());
  rows_ = std::max(rows_, logs_.copies.size());
  name_width_ = std::max(name_width_, text_width(fonts.semibold12, tr("Logs")));
  entry_width_ = std::max(entry_width_, text_width(fonts.regular12, "t1 k0=a10"));
  for (const ReplicaLogs::Copy& copy : logs_.copies) {
    name_width_ = std::max(name_width_, std::min(text_width(fonts.semibold12, copy.name), kWidestName));
    if (copy.snapshot > 0)
      snapshot_width_ = std::max(snapshot_width_, text_width(fonts.regular12, tr("snapshot")) + 2 * kInLogEntry);
    for (const Cell& entry : copy.entries) {
      const float width = text_width(fonts.regular12, group_tag(logs_, entry) + entry.text);
      entry_width_ = std::max(entry_width_, std::min(width, kWidestEntry));
    }
  }
}

Box LogCard::follow(const StageContext& context, const Box& stage) {
  constexpr float kWidestLogCard = 760;
  constexpr float kLeastAboveLogs = 150;
  constexpr float kLeastRoomyForLogs = 460;
  box_ = {};
  if (!context.shows_logs) return stage;
  if (const std::uint64_t hash = context.timeline.world().records_hash(); hash != records_hash_ || rows_ == 0) {
    records_hash_ = hash;
    look(context);
  }
  const bool roomy = stage.size().y >= kLeastRoomyForLogs;
  const float gap = roomy ? 8 : 4;
  padding_ = roomy ? 10 : 3;
  pitch_ = roomy ? 26 : 17;
  const float height = 2 * (padding_ + kLogCardLine) + pitch_ * static_cast<float>(rows_);
  if (rows_ == 0 || stage.size().y - height - gap < kLeastAboveLogs) return stage;
  const float width = std::floor(std::min(stage.size().x - 2 * gap, kWidestLogCard));
  const Point min{std::round(stage.centre().x - width / 2), std::floor(stage.max.y) - gap - height};
  box_ = {min, min + Point{width, height}};
  return {stage.min, {stage.max.x, min.y}};
}

void LogCard::add_boxes(std::vector<Box>& taken) const {
  if (box_.size().x > 0) taken.push_back(box_);
}

Box LogCard::row(std::size_t i) const {
  const float y = box_.min.y + padding_ + kLogCardLine + pitch_ * static_cast<float>(i);
  return {{box_.min.x + padding_ + kInLogEntry, y}, {box_.max.x - padding_, y + pitch_}};
}

LogCard::Columns LogCard::columns() const {
  Columns c;
  c.snapshots = std::round(row(0).min.x + name_width_ + 10);
  c.left = c.snapshots + (snapshot_width_ > 0 ? std::round(snapshot_width_) + 10 : 0);
  c.width = std::ceil(entry_width_) + 2 * kInLogEntry + 2;
  c.count = static_cast<std::uint64_t>(std::max(1.0f, (row(0).max.x - c.left) / c.width));
  c.first = logs_.last > c.count ? logs_.last - c.count + 1 : 1;
  const Cell* newest = nullptr;
  bool differ = false;
  for (const ReplicaLogs::Copy& copy : logs_.copies)
    for (const Cell& entry : copy.entries) {
      if (entry.position < c.first) continue;
      c.any_uncommitted = c.any_uncommitted || !entry.settled;
      differ = differ || (newest && newest->group != entry.group);
      if (!newest || entry.group > newest->group) newest = &entry;
    }
  if (newest) c.newest_group = newest->group;
  if (differ && !logs_.group_name.empty()) c.tagged = newest;
  return c;
}

void LogCard::draw_copy(const StageContext& context, const Columns& columns, std::size_t i) const {
  const Theme& theme = context.ui.theme;
  ImDrawList& list = *ImGui::GetWindowDrawList();
  ImFont* font = theme.fonts.regular12;
  const ReplicaLogs::Copy& copy = logs_.copies[i];
  const Box line = row(i);
  const float y = theme.snap(line.centre().y - 7.5f);
  const ImU32 ink = copy.down ? theme.colours.muted : theme.colours.text;
  const ImU32 name_ink = copy.down ? theme.tone(Tone::bad) : ink;
  draw_text_cut(list, theme.fonts.semibold12, {line.min.x, y}, name_width_ + 1,
                context.selection.is_node(copy.node) ? theme.colours.accent : name_ink, copy.name);
  if (copy.snapshot > 0) {
    const Box box{{columns.snapshots, line.min.y + 1}, {columns.left - 10, line.max.y - 1}};
    const std::string text = trf("to {}", copy.snapshot);
    draw_entry_box(list, theme, px(box.min), px(box.max), theme.colours.muted, true);
    draw_text_cut(list, font, {box.min.x + kInLogEntry, y}, box.size().x - kInLogEntry, ink, text);
    context.ui.log.add(fmt::format("stage.snapshot.{}.{}", copy.name, copy.snapshot), px(box.min), px(box.max));
  }
  const std::uint64_t end = copy.entries.empty() ? copy.snapshot : copy.entries.back().position;
  if (copy.entries.empty() || end < columns.first)
    draw_text(list, font, {columns.left, y}, theme.colours.muted,
              end == 0 ? copy.without_entries : trf("ends at {}", end));
  const Point pointer = point(ImGui::GetIO().MousePos);
  const bool hovered = ImGui::IsWindowHovered() && line.contains(pointer);
  for (const Cell& entry : copy.entries) {
    if (entry.position < columns.first) continue;
    const float x = columns.x(entry.position);
    const Box box{{x, line.min.y + 1}, {x + columns.width - 2, line.max.y - 1}};
    draw_entry_box(list, theme, px(box.min), px(box.max), faded(theme.kind_hue(entry.group), copy.down ? 0.5f : 1.0f),
                   entry.settled);
    const std::string text = (columns.tagged ? group_tag(logs_, entry) : "") + entry.text;
    const float width = std::min(text_width(font, text), entry_width_);
    draw_text_cut(list, font, {theme.snap(box.centre().x - width / 2), y}, entry_width_ + 1, ink, text);
    context.ui.log.add(fmt::format("stage.entry.{}.{}.{}", copy.name, entry.position, text), px(box.min), px(box.max));
    if (!hovered || !box.contains(pointer) || context.ui.touch || !begin_tooltip(context.ui)) continue;
    paragraph(context.ui, font, theme.colours.text, copy.name + ", " + entry.detail);
    end_tooltip();
  }
  if (!hovered) return;
  ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
  if (ImGui::IsMouseClicked(ImGuiMouseButton_Left)) context.selection.node(copy.node);
}

void LogCard::draw(const StageContext& context) const {
  if (box_.size().x <= 0) return;
  const Theme& theme = context.ui.theme;
  ImDrawList& list = *ImGui::GetWindowDrawList();
  ImFont* font = theme.fonts.regular12;
  list.AddRectFilled(px(box_.min), px(box_.max), theme.colours.surface, Theme::kCorner);
  list.AddRect(px(box_.min), px(box_.max), theme.colours.hairline, Theme::kCorner);
  context.ui.log.add("stage.logs", px(box_.min), px(box_.max));
  const Columns c = columns();
  const float top = box_.min.y + padding_;
  draw_text(list, theme.fonts.semibold12, {row(0).min.x, top}, theme.colours.text, tr("Logs"));
  if (snapshot_width_ > 0) draw_text(list, font, {c.snapshots + kInLogEntry, top}, theme.colours.muted, tr("snapshot"));
  for (std::uint64_t position = c.first; position < c.first + c.count; ++position) {
    const std::string number = std::to_string(position);
    const float x = theme.snap(c.x(position) + (c.width - 2 - text_width(font, number)) / 2);
    draw_text(list, font, {x, top}, theme.colours.muted, number);
  }
  for (std::size_t i = 0; i < logs_.copies.size(); ++i) draw_copy(context, c, i);
  if (logs_.last == 0) return;
  Point at{row(0).min.x, row(rows_).min.y + std::min(padding_ - 2, 4.0f)};
  const auto name = [&](bool committed, std::string_view words) {
    draw_entry_box(list, theme, px(at + Point{0, 3}), px(at + Point{14, 13}), theme.kind_hue(c.newest_group),
                   committed);
    draw_text(list, font, px(at + Point{18, 0}), theme.colours.muted, words);
    at.x += std::round(text_width(font, words)) + 30;
  };
  name(true, tr("known to be committed"));
  if (c.any_uncommitted) name(false, tr("not yet"));
  if (!c.tagged) return;
  draw_text_cut(list, font, px(at), row(0).max.x - at.x, theme.colours.muted,
                fmt::format("{}= {} {}", group_tag(logs_, *c.tagged), logs_.group_name, c.tagged->group));
}

}  // namespace netsplit

// The cards of a picture at one moment.
#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <numeric>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/sort_stably.h"
#include "core/lesson/picture_reader.h"

namespace netsplit::lesson {
namespace {

using CardKind = LessonPicture::Card::Kind;

double share_of(std::int64_t part, std::int64_t whole) {
  return whole > 0 ? std::clamp(static_cast<double>(part) / static_cast<double>(whole), 0.0, 1.0) : 0;
}

std::string rounded_time(Duration time) { return reading_of(Amount{Amount::Unit::duration, time.count(), {}}).text; }

void mark_differences(ShownCard& card) {
  for (ShownCard::Row& row : card.rows) {
    const ShownCard::Row& first = card.rows.front();
    if (card.kind == CardKind::values && row.cells[0].text != first.cells[0].text) row.cells[0].tone = Tone::bad;
    for (ShownCard::Slot& slot : row.slots) {
      const auto same = [&](const ShownCard::Slot& other) {
        return other.position == slot.position && other.content.text == slot.content.text;
      };
      const bool comparable = first.slots.empty() || slot.position >= first.slots.front().position;
      if (card.kind == CardKind::log && comparable && std::none_of(first.slots.begin(), first.slots.end(), same))
        slot.content.tone = Tone::bad;
    }
  }
}

std::string card_line(const ShownCard& card) {
  std::string line = card.title + (card.kind == CardKind::chart ? ". In all:" : ".");
  for (const ShownCard::Row& row : card.rows) {
    if (!row.label.empty()) line += ' ' + row.label + ':';
    for (const ShownCard::Slot& slot : row.slots)
      if (!slot.content.text.empty()) line += " [" + slot.content.text + ']';
    for (const ShownText& cell : row.cells)
      if (!cell.text.empty()) line += ' ' + cell.text + (&cell == &row.cells.back() ? "" : ",");
    line += ';';
  }
  for (const ShownCard::Series& series : card.series)
    line += fmt::format(" {}: {};", series.name.text,
                        std::accumulate(series.counts.begin(), series.counts.end(), std::int64_t{0}));
  line.back() = '.';
  return card.note && !card.note->text.empty() ? line + ' ' + card.note->text : line;
}

}  // namespace

void PictureReader::read_countdown(const LessonPicture::Row& row, ShownCard::Row& shown) {
  const Scope scope{shown.node};
  std::optional<Countdown> timer = timer_of(shown.node, row.timer);
  const Duration size{number(row.size, scope)};
  if (const auto begun = since_.find(&row); begun != since_.end())
    timer = {begun->second + size - timeline_->world().now(), size};
  if (const auto left = values_.read(row.count, scope); left && left->number) timer = {Duration{*left->number}, size};
  const Duration left = timer ? std::max(Duration{}, timer->left) : Duration{};
  ShownText& cell = shown.cells[0];
  if (row.value.text.empty()) cell.text = timer ? rounded_time(left) : "–";
  if (timer && left == Duration{} && cell.tone == Tone::plain) cell.tone = Tone::bad;
  const Duration whole = timer && row.size.empty() ? timer->whole : size;
  shown.bars.push_back({share_of(left.count(), whole.count()), cell.tone == Tone::plain ? Tone::waiting : cell.tone});
}

/// Slots, a tally or a bar. Too many slots become a bar.
void PictureReader::read_slots(const LessonPicture::Row& row, ShownCard& card) {
  constexpr std::int64_t kMostSlots = 60;
  ShownCard::Row& shown = card.rows.back();
  ShownText& cell = shown.cells[0];
  const Scope scope{shown.node};
  const std::int64_t size = number(row.size, scope);
  const std::int64_t needed = number(row.needed, scope);
  const bool as_bar = card.kind == CardKind::bars || size > kMostSlots || size <= 0;
  const std::vector<Cell> holders = row.list.empty() ? std::vector<Cell>() : values_.list(row.list, shown.node);
  const std::int64_t counted = std::max<std::int64_t>(0, number(row.count, scope));
  std::int64_t taken = counted + std::ssize(holders);
  if (card.kind == CardKind::tally && cell.tone == Tone::plain && taken > 0)
    cell.tone = taken >= needed ? Tone::good : Tone::waiting;
  const auto add = [&](std::int64_t count, ShownText content) {
    if (content.tone == Tone::plain) content.tone = cell.tone == Tone::plain ? Tone::active : cell.tone;
    if (as_bar) return shown.bars.push_back({share_of(count, size), content.tone});
    for (; count > 0 && std::ssize(shown.slots) < size; --count) shown.slots.push_back({content, true});
  };
  add(counted, {});
  for (const Cell& holder : holders) add(1, reworded(holder.text));
  for (const LessonPicture::Part& part : row.parts) {
    const std::int64_t count = std::max<std::int64_t>(0, number(part.count, scope));
    add(count, {{}, part.tone});
    taken += count;
    const auto known =
        std::find_if(card.series.begin(), card.series.end(), [&](const auto& s) { return s.name.text == part.label; });
    if (known != card.series.end())
      known->counts.push_back(count);
    else if (!part.label.empty())
      card.series.push_back({{part.label, part.tone}, {count}});
  }
  if (!as_bar) shown.slots.resize(static_cast<std::size_t>(size));
  if (needed > 0) shown.mark = share_of(needed, size);
  if (!row.value.text.empty()) return;
  cell.text = fmt::format("{} / {}", taken, size);
  if (card.kind == CardKind::bars)
    cell.text = row.parts.empty() ? filled('{' + row.count + '}', scope).text : std::to_string(taken);
}

/// The group of a cell is its owner's index. A cell with that node's name is the node's own place.
void PictureReader::read_ring(const LessonPicture::Row& row, ShownCard::Row& shown) {
  const World& world = timeline_->world();
  for (const Cell& cell : values_.list(row.list, shown.node)) {
    if (cell.group >= world.nodes()) continue;
    const NodeId owner = node_id(static_cast<std::size_t>(cell.group));
    shown.slots.push_back(
        {reworded(cell.text), cell.settled, cell.position, owner, cell.text == world.host(owner).name});
  }
  sort_stably(shown.slots, [](const auto& a, const auto& b) { return a.position < b.position; });
}

void PictureReader::read_row(const LessonPicture::Row& row, ShownCard& card) {
  constexpr std::size_t kMostEntries = 24;
  const World& world = timeline_->world();
  const Scope scope{world.find(row.node)};
  if ((!row.node.empty() && scope.node == kNobody) || !applies(row.value, scope)) return;
  card.rows.push_back(
      {row.label.empty() ? row.node : filled(row.label, scope).text, scope.node, {filled(row.value, scope)}});
  ShownCard::Row& shown = card.rows.back();
  shown.off = scope.node != kNobody && is_off(world.state(scope.node));
  if (const std::string& state = values_.described(scope.node).standing; state == "down" || state == "paused")
    shown.label += fmt::format(" ({}{})", row.label.empty() ? "" : row.node + ' ', state);
  if (card.kind == CardKind::values) return;
  if (card.kind == CardKind::countdown) return read_countdown(row, shown);
  if (card.kind == CardKind::ring) return read_ring(row, shown);
  if (card.kind != CardKind::log) return read_slots(row, card);
  const std::vector<Cell> log = values_.list(row.list, scope.node);
  for (const Cell& entry : std::span(log).last(std::min(log.size(), kMostEntries)))
    shown.slots.push_back({reworded(entry.text), entry.settled, entry.position});
}

/// The first row names the columns.
void PictureReader::read_table(const LessonPicture::Card& card, ShownCard& shown) {
  shown.rows.resize(1);
  ++shown.room;
  for (const std::string& column : card.columns) {
    const std::vector<Cell> cells = values_.list(card.table + '/' + column, timeline_->world().find(card.node));
    const auto last = std::span(cells).last(std::min(cells.size(), shown.room - 1));
    shown.rows.resize(std::max(shown.rows.size(), last.size() + 1));
    shown.rows[0].cells.push_back({reworded(column).text});
    for (std::size_t i = 0; i < last.size(); ++i) shown.rows[i + 1].cells.push_back(reworded(last[i].text));
  }
}

ShownCard PictureReader::read_card(const LessonPicture::Card& card, const Totals& totals) {
  ShownCard shown{card.kind, card.title, static_cast<std::size_t>(card.lines)};
  if (card.kind == CardKind::table) {
    read_table(card, shown);
  } else if (card.kind == CardKind::ledger) {
    for (const auto& [entry, record] : totals.lines)
      shown.rows.push_back({rounded_time(record.time), kNobody, {filled(entry->line, scope_of(*timeline_, record))}});
  } else if (card.kind == CardKind::chart) {
    shown.from = card.from;
    auto bars = static_cast<std::int64_t>(bars_of(card));
    // A long chart without an end grows with the run, so that its first bars are not squeezed into a corner.
    constexpr std::int64_t kStretch = 30;
    if (const std::int64_t passed = std::max(timeline_->world().now() - card.from, Duration{}) / card.bar_width;
        !card.to && bars > 3 * kStretch / 2)
      bars = std::min(bars, (passed / kStretch + 1) * kStretch);
    shown.to = card.from + card.bar_width * bars;
    for (std::size_t i = 0; i < card.entries.size(); ++i) {
      shown.series.push_back({{card.entries[i].line.text, card.entries[i].line.tone}, totals.counts[i]});
      shown.series.back().counts.resize(static_cast<std::size_t>(bars));
    }
  } else {
    for (const LessonPicture::Row& row : card.rows) read_row(row, shown);
    if (card.kind != CardKind::ring) shown.room = shown.rows.size();
    if (card.compares) mark_differences(shown);
  }
  if (card.note.text.empty()) return shown;
  Scope scope{timeline_->world().find(card.node)};
  scope.add("total", std::to_string(totals.sum));
  shown.note = applies(card.note, scope) ? filled(card.note, scope) : ShownText{};
  return shown;
}

std::vector<std::string> picture_lines(const ShownPicture& picture, const World& world) {
  std::vector<std::string> lines;
  for (const auto& [id, node] : picture.nodes) {
    for (const ShownText& caption : node.captions) lines.push_back(world.host(id).name + ": " + caption.text);
    if (!node.callout.text.empty()) lines.push_back(world.host(id).name + ": " + node.callout.text);
  }
  for (const ShownCard& card : picture.cards) lines.push_back(card_line(card));
  return lines;
}

}  // namespace netsplit::lesson

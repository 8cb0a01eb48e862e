// A lesson's card as a table.
#include <algorithm>
#include <cmath>
#include <limits>

#include "web/model/diagram/tables.h"

namespace netsplit::diagram {
namespace {

using facts::Table;
using lesson::ShownCard;
using CardKind = LessonPicture::Card::Kind;

constexpr std::int64_t kCardAxis = 10'000;

std::int64_t on_card_axis(double share) { return std::llround(share * kCardAxis); }

Table::Bar slot_bar(const ShownCard::Slot& slot, std::uint64_t place, std::uint64_t places) {
  const auto pitch = kCardAxis / static_cast<std::int64_t>(places);
  const std::int64_t from = pitch * static_cast<std::int64_t>(place);
  const Tone tone = slot.content.tone == Tone::plain && slot.filled ? Tone::active : slot.content.tone;
  return {from, from + pitch - std::min<std::int64_t>(pitch / 5, 150), tone, slot.content.text};
}

/// Slots have one size in all rows. In logs, equal positions share a column, and the newest are in sight.
void add_card_rows(const ShownCard& card, Table& table) {
  constexpr std::uint64_t kLogColumns = 6;
  std::uint64_t places = 1;
  std::uint64_t oldest = std::numeric_limits<std::uint64_t>::max();
  std::uint64_t end = 0;
  for (const ShownCard::Row& row : card.rows) {
    places = std::max<std::uint64_t>(places, row.slots.size());
    if (row.slots.empty()) continue;
    oldest = std::min(oldest, row.slots.front().position);
    end = std::max(end, row.slots.back().position + 1);
  }
  const std::uint64_t first = std::max(oldest, end - std::min(end, kLogColumns));
  for (const ShownCard::Row& row : card.rows) {
    Table::Row& made = table.rows.emplace_back(Table::Row{{{row.label}, row.cells.front()}});
    for (std::size_t i = 0; i < row.slots.size(); ++i)
      if (card.kind != CardKind::log)
        made.bars.push_back(slot_bar(row.slots[i], i, places));
      else if (row.slots[i].position >= first)
        made.bars.push_back(slot_bar(row.slots[i], row.slots[i].position - first, kLogColumns));
    double reached = 0;
    for (const ShownCard::Bar& bar : row.bars) {
      if (bar.share > 0) made.bars.push_back({on_card_axis(reached), on_card_axis(reached + bar.share), bar.tone});
      reached += bar.share;
    }
    const double width = row.slots.empty() ? 1 : static_cast<double>(row.slots.size()) / static_cast<double>(places);
    if (row.mark) made.limit = on_card_axis(*row.mark * width);
  }
}

/// An owner has the arc that ends at its place.
void add_ring_rows(const std::vector<ShownCard::Slot>& places, Table& table) {
  const auto row_of = [&](NodeId owner) {
    return std::find_if(table.rows.begin(), table.rows.end(), [&](const Table::Row& row) { return row.node == owner; });
  };
  std::int64_t from = 0;
  for (const ShownCard::Slot& place : places) {
    if (!place.is_owner) continue;
    if (row_of(place.owner) == table.rows.end()) table.rows.push_back({{place.content, {}}, {}, place.owner});
    const std::int64_t to = on_card_axis(std::ldexp(static_cast<double>(place.position), -64));
    row_of(place.owner)->bars.push_back({from, to, Tone::active});
    from = to;
  }
  if (!table.rows.empty()) table.rows.front().bars.push_back({from, kCardAxis, Tone::active});
  for (const ShownCard::Slot& place : places)
    if (const auto row = row_of(place.owner); !place.is_owner && row != table.rows.end())
      row->cells.back().text += (row->cells.back().text.empty() ? "" : " ") + place.content.text;
  table.room = table.rows.size();
}

}  // namespace

facts::Table table_of(const lesson::ShownCard& card) {
  if (card.kind == CardKind::chart) return {.title = {}, .rows = {{{card.note.value_or(Table::Text{})}}}, .room = 1};
  Table table{.title = card.title, .room = card.room, .note = card.note};
  if (card.kind == CardKind::table) {
    for (const Table::Text& name : card.rows.front().cells) table.columns.push_back(name.text);
    for (std::size_t i = 1; i < card.rows.size(); ++i) table.rows.push_back({card.rows[i].cells});
    --table.room;
  } else if (card.kind != CardKind::ring) {
    add_card_rows(card, table);
  } else if (!card.rows.empty()) {
    add_ring_rows(card.rows.front().slots, table);
  }
  if (card.kind != CardKind::table && card.kind != CardKind::values && card.kind != CardKind::ledger)
    table.high = kCardAxis;
  for (const ShownCard::Series& series : card.series) table.key.push_back(series.name);
  // A card whose rows do not apply now keeps its title and its note.
  table.room = std::max<std::size_t>(table.room, 1);
  return table;
}

}  // namespace netsplit::diagram

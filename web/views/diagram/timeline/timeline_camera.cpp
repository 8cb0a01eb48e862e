// What a timeline has only with a camera: the cursor, single events, their density, the causal cone, and picking.
#include <algorithm>
#include <array>
#include <bit>
#include <cmath>
#include <limits>

#include "web/base/format.h"
#include "web/base/words.h"
#include "web/views/diagram/timeline/timeline_sheet.h"

namespace netsplit::diagram::timeline {
namespace {

constexpr Point kPickedSize{12, 12};

/// From 0 to 1, by its logarithm. The scale ends at a power of two, so that it holds still while the reader pans.
float share_of_most(std::uint32_t count, std::uint32_t most) {
  return std::log2(1.0f + static_cast<float>(count)) / std::log2(1.0f + static_cast<float>(std::bit_ceil(most)));
}

}  // namespace

ImU32 past_ink(const Palette& colours) { return colours.accent; }
ImU32 future_ink(const Palette& colours) { return colours.kinds[1]; }

void Sheet::paint_cone(const Row& row) {
  const auto band = [&](Time begin, Time end, ImU32 ink) {
    canvas_.box({{x(std::max(begin, from_)), row.y - 4}, {x(std::min(end, until())), row.y + 4}},
                {.fill = faded(ink, 0.55f), .corner = 0});
  };
  band(Time{}, row.line->past_until, past_ink(canvas_.colours()));
  band(row.line->future_from, kForever, future_ink(canvas_.colours()));
}

void Sheet::paint_density() {
  const auto width = content_.density.width;
  const auto& bins = content_.density.bins;
  std::uint32_t most_events = 4;
  std::uint32_t most_crossing = 4;
  for (const Density::Bin& bin : bins) {
    most_events = std::max(most_events, bin.events);
    most_crossing = std::max(most_crossing, bin.crossing);
  }
  const Palette& colours = canvas_.colours();
  for (const Density::Bin& bin : bins) {
    const Row& row = *row_of(bin.node);
    const auto fill = [&](float above, float below, ImU32 ink) {
      // Whole pixels, so that neighbours meet without a seam.
      canvas_.box({{std::round(x(bin.begin)), row.y - above}, {std::round(x(bin.begin + width)), row.y + below}},
                  {.fill = ink, .corner = 0});
    };
    const auto column = [&](std::uint32_t count, ImU32 ink) {
      const float half = std::max(1.0f, pitch_ * 0.4f * share_of_most(count, most_events));
      if (count > 0) fill(half, half, ink);
    };
    if (bin.crossing > 0) fill(0, pitch_, faded(colours.muted, 0.2f * share_of_most(bin.crossing, most_crossing)));
    const Time middle = bin.begin + width / 2;
    column(bin.events, canvas_.tint(middle <= row.line->past_until    ? past_ink(colours)
                                    : middle >= row.line->future_from ? future_ink(colours)
                                                                      : colours.muted,
                                    0.6f));
    column(bin.lost, canvas_.tone(Tone::bad));
  }
}

void Sheet::paint_event(const Event& event) {
  const Row* row = row_in_sight(event.node);
  if (!row) return;
  const Point at{x(event.at), row->y};
  const Palette& colours = canvas_.colours();
  const ImU32 ink = emphasised(event.tone == Tone::plain ? colours.muted : canvas_.tone(event.tone), event.emphasis);
  if (event.emphasis == Emphasis::strong) canvas_.circle(at, 9, {.fill = faded(colours.accent, 0.45f)});
  if (event.shape == Event::Shape::dot) canvas_.circle(at, 2.5f, {.fill = ink});
  if (event.shape == Event::Shape::timer) canvas_.circle(at, 3.5f, {colours.background, ink});
  if (event.shape != Event::Shape::diamond) return;
  canvas_.polygon(std::array{at - Point{0, 6}, at + Point{6, 0}, at + Point{0, 6}, at - Point{6, 0}},
                  {ink, colours.background, 1});
}

/// It comes before the ticks, which give way to it.
void Sheet::word_cursor() {
  const Time now = moment_.world().now();
  if (now < from_ || now > to_) return;
  const Type type{canvas_.colours().background, 12, true, Type::Align::centre};
  const std::string words = format_moment(now);
  const float half = canvas_.width_of(words, type) / 2 + 6;
  const Box box = box_around({std::min(std::max(x(now), plot_.min.x + half), plot_.max.x - half), plot_.max.y + 9},
                             {2 * half, kAxisHeight - 2});
  canvas_.box(box, {.fill = canvas_.colours().text, .corner = 4});
  canvas_.text(box.centre(), words, type);
  canvas_.reserve(box);
}

void Sheet::describe_view() {
  constexpr std::ptrdiff_t kMostToldEvents = 4;
  canvas_.say(trf("A timeline of {} rows, from {} to {}.", rows_.size(), time_text(from_), time_text(to_)));
  if (messages_ > 0) canvas_.say(trf("Messages sent: {}. Lost: {}.", messages_, lost_));
  if (!content_.density.bins.empty()) canvas_.say(tr("There are too many events to draw one by one."));
  std::vector<const Event*> past;
  for (const Event& event : content_.events)
    if (event.at <= moment_.world().now() && event.shape == Event::Shape::diamond) past.push_back(&event);
  for (auto event = past.end() - std::min(std::ssize(past), kMostToldEvents); event != past.end(); ++event)
    canvas_.say(trf("At {}: {}.", time_text((*event)->at), (*event)->sentence));
}

void Sheet::paint_with_camera() {
  word_cursor();
  paint_frame();
  describe_view();
  const Box inside{plot_.min, plot_.max + Point{4, 0}};
  canvas_.clip(inside);
  paint_density();
  for (const Row& row : rows()) paint_cone(row);
  paint_shapes();
  for (const Event& event : content_.events) paint_event(event);
  const float cursor = x(moment_.world().now());
  if (moment_.world().now() < moment_.now)
    canvas_.box({{cursor, inside.min.y}, inside.max},
                {.fill = faded(canvas_.colours().background, 0.55f), .corner = 0});
  canvas_.line({cursor, plot_.min.y}, {cursor, plot_.max.y}, {canvas_.colours().text, 1.5f});
  canvas_.unclip();
  paint_words();
}

/// An end within `to_ends`, or else a line if nothing has been found. Of ends at one point, that whose line is nearest.
void Sheet::pick_message(Point point, float slack, float to_ends, Pick& found) const {
  std::pair least{to_ends, std::numeric_limits<float>::max()};
  const PlacedArrow* nearest = nullptr;
  const auto take = [&](const PlacedArrow& placed, NodeId node, Time at, RecordId record, Point place) {
    found = {node, at, record, {}, box_around(place, kPickedSize), sentence_of(placed)};
  };
  for (const PlacedArrow& placed : arrows_) {
    const Arrow& arrow = *placed.arrow;
    const float to_line = distance_to_segment(point, placed.from, placed.to);
    const auto consider = [&](NodeId node, Time at, RecordId record) {
      const Point end{x(at), row_of(node)->y};
      const std::pair away{distance(end, point), to_line};
      if (away >= least) return;
      least = away;
      take(placed, node, at, record, end);
    };
    consider(arrow.from, arrow.sent, arrow.id);
    if (arrow.end != kNoRecord && arrow.lost == DropReason::none) consider(arrow.to, arrow.ended, arrow.end);
    if (to_line > slack) continue;
    slack = to_line;
    nearest = &placed;
  }
  if (nearest && found.record == kNoRecord)
    take(*nearest, nearest->arrow->from, nearest->arrow->sent, nearest->arrow->id, point);
}

Pick Sheet::pick(Point point, float slack) const {
  const double share = std::clamp((point.x - plot_.min.x) / plot_.size().x, 0.0f, 1.0f);
  Pick found{kNobody, from_ + std::chrono::duration_cast<Duration>((to_ - from_) * share)};
  for (const Row& row : rows())
    if (std::abs(row.y - point.y) <= pitch_ / 2) found.node = row.node;
  if (!plot_.contains(point)) return found;
  const auto width = content_.density.width;
  const auto& bins = content_.density.bins;
  for (const Density::Bin& bin : bins) {
    if (bin.node != found.node || found.at < bin.begin || found.at >= bin.begin + width) continue;
    found.box = box_around({point.x, row_of(bin.node)->y}, kPickedSize);
    found.sentence =
        trf("{}: {} events in {}. Messages lost: {}. Zoom in to see them one by one.", name_of_line(bin.node),
            format_count(bin.events), short_duration(width), format_count(bin.lost));
  }
  float least = slack;
  for (const auto& [number, placed] : bars_) {
    const float away = std::max({0.0f, placed.box.min.x - point.x, point.x - placed.box.max.x});
    if (placed.bar->node != found.node || away > least) continue;
    least = away;
    found = {found.node, found.at, kNoRecord, number, placed.box, sentence_of(*placed.bar)};
  }
  if (found.bar) return found;
  least = slack + 4;
  bool yields = true;
  for (const Event& event : content_.events) {
    const Row* row = row_in_sight(event.node);
    const Point at{x(event.at), row ? row->y : 0};
    if (!row || distance(at, point) > least) continue;
    least = distance(at, point);
    // The end of an arrow is its send or its receipt, and not a timer of the same moment, which may come on either side of it.
    yields = event.shape == Event::Shape::timer;
    found = {event.node,
             event.at,
             event.id,
             {},
             box_around(at, kPickedSize),
             trf("At {}: {}.", format_moment(event.at), event.sentence)};
  }
  pick_message(point, slack + 1, yields ? least : std::nextafter(least, -1.0f), found);
  return found;
}

}  // namespace netsplit::diagram::timeline

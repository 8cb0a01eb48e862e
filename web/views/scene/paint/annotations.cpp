// What a lesson's picture, and the gauges, add among the nodes.
#include "web/views/scene/paint/annotations.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <span>
#include <string>
#include <string_view>

#include "web/base/format.h"
#include "web/base/words.h"
#include "web/model/nodes/gauges.h"
#include "web/views/scene/layout/blocks.h"

namespace netsplit {
namespace {

/// Most tasks that wait for the CPU are requests that the role has not seen yet, so they count too.
std::int64_t waiting_at(const Picture& p, NodeId node) {
  if (const auto told = p.lesson ? p.lesson->of(node).queue : std::nullopt) return *told;
  if (!p.has_gauges(node) || is_off(p.world().state(node))) return 0;
  return static_cast<std::int64_t>(p.traffic.piles.of(node).size() + p.world().waiting(node));
}

diagram::Type pill_type(const Picture& p) {
  const bool is_large = p.lesson && p.frame.disc >= 18 && p.pane.size().x >= 500;
  return {0, is_large ? 14 : 12, p.lesson != nullptr, diagram::Type::Align::centre};
}

Point pill_size(const Picture& p, const diagram::Canvas& canvas, std::string_view text) {
  return {std::ceil(canvas.width_of(text, pill_type(p))) + 12,
          static_cast<float>(pill_type(p).size) + (p.lesson ? 7.0f : 4.0f)};
}

void paint_pill(const Picture& p, diagram::Canvas& canvas, Point min, const lesson::ShownText& text, float corner,
                const std::string& id) {
  min = {std::round(min.x), std::round(min.y)};
  const Box box{min, min + pill_size(p, canvas, text.text)};
  paint_toned_box(canvas, box, text.tone, corner);
  canvas.text(box.centre(), text.text, pill_type(p));
  p.context.ui.log.add(id + text.text, px(box.min), px(box.max));
}

void paint_timer(const Picture& p, diagram::Canvas& canvas, NodeId node, float left) {
  const Station& station = p.frame.stations[index_of(node)];
  const float width = std::clamp(station.radius * 0.16f, 2.5f, 5.0f);
  const float radius = station.radius + width + 1;
  canvas.circle(station.centre, radius, {0, faded(p.colours().muted, 0.2f), width});
  canvas.arc(station.centre, radius, left, {canvas.tone(Tone::waiting), width});
  p.context.ui.log.add("stage.timer." + p.world().host(node).name, px(station.centre),
                       px(station.centre + Point{left * radius, 1}));
}

/// The nearest place around the node that covers least. Lines count a little, since messages travel on them.
Box callout_place(const Picture& p, const Station& station, Point size, std::span<const Box> taken) {
  constexpr int kDirections = 12;
  constexpr float kCostOfLine = 120;
  Box best;
  float least = std::numeric_limits<float>::max();
  for (const float gap : {18.0f, 48.0f, 90.0f})
    for (int i = 0; i < kDirections; ++i) {
      const Point way = on_circle({}, 1, -kPi / 2 + 2 * kPi * static_cast<float>(i) / kDirections);
      const float reach = station.radius + gap;
      const Box box =
          box_within(p.pane, station.centre + Point{way.x * (reach + size.x / 2), way.y * (reach + size.y / 2)}, size);
      float cost = 3 * covered_area(box.grown(4), taken) + 4 * gap + 10 * way.y;
      for (const Station& other : p.frame.stations)
        if (other.seen() && box.grown(12).contains(lerp(station.centre, other.centre, 0.5f))) cost += kCostOfLine;
      if (cost < least) best = box;
      least = std::min(least, cost);
    }
  return best;
}

Box paint_callout(const Picture& p, diagram::Canvas& canvas, NodeId node, std::span<const Box> taken) {
  const lesson::ShownText& sentence = p.lesson->of(node).callout;
  const Station& station = p.frame.stations[index_of(node)];
  const bool small = p.pane.size().x < 500 || p.pane.size().y < 240;
  const diagram::Type type{0, small ? 12 : 14};
  const float pitch = small ? 16 : 20;
  const Point padding = small ? Point{5, 2} : Point{10, 7};
  const std::vector<std::string_view> lines = canvas.lines_of(sentence.text, small ? 170.0f : 220.0f, type);
  Point size{0, pitch * static_cast<float>(lines.size())};
  for (const std::string_view line : lines) size.x = std::max(size.x, canvas.width_of(line, type) + 2);
  const Box box = callout_place(p, station, size + padding * 2, taken);
  const Tone tone = sentence.tone == Tone::plain ? Tone::active : sentence.tone;
  const Point edge{std::clamp(station.centre.x, box.min.x, box.max.x),
                   std::clamp(station.centre.y, box.min.y, box.max.y)};
  canvas.line(station.centre + unit(edge - station.centre) * (station.radius + 2), edge, {canvas.tone(tone), 2});
  paint_toned_box(canvas, box, tone, Theme::kCorner);
  for (std::size_t i = 0; i < lines.size(); ++i)
    canvas.text(box.min + padding + Point{0, pitch * (static_cast<float>(i) + 0.5f)}, lines[i], type);
  p.context.ui.log.add("stage.callout." + p.world().host(node).name, px(box.min), px(box.max));
  return box;
}

/// The content travels beside its arrow, on the side where it covers less. Older messages get the room first.
void paint_contents(const Picture& p, diagram::Canvas& canvas, std::vector<Box>& taken) {
  constexpr std::size_t kMostPills = 10;
  std::vector<Box> pills;
  for (const FlightView& flight : p.frame.flights) {
    lesson::ShownText content = *p.lesson->content_of(flight.packet.id);
    if (content.text.empty() || p.dims(flight.packet.from) || p.dims(flight.packet.to) || pills.size() == kMostPills)
      continue;
    if (content.tone == Tone::plain) content.tone = Tone::active;
    const Point size = pill_size(p, canvas, content.text);
    const Point way = unit(flight.curve.d - flight.curve.a);
    const Point aside{-way.y * (size.x / 2 + 8), way.x * (size.y / 2 + 8)};
    const float clear = std::min(0.5f, (std::abs(way.x) * size.x + std::abs(way.y) * size.y) / 2 /
                                           (distance(flight.curve.a, flight.curve.d) + 1));
    const Point at = flight.curve.at(std::clamp(flight.progress, clear, 1 - clear));
    const auto cost = [&](const Box& box) { return covered_area(box, taken) + 100 * covered_area(box, pills); };
    const Box right = box_within(p.pane, at + aside, size);
    const Box left = box_within(p.pane, at - aside, size);
    const Box& box = cost(left) + 60 < cost(right) ? left : right;
    if (covered_area(box, pills) > 0) continue;
    pills.push_back(box);
    paint_pill(p, canvas, box.min, content, size.y / 2, "stage.message.");
  }
  taken.insert(taken.end(), pills.begin(), pills.end());
}

}  // namespace

float covered_area(const Box& box, std::span<const Box> others) {
  float area = 0;
  for (const Box& other : others)
    if (box.overlaps(other))
      area += (std::min(box.max.x, other.max.x) - std::max(box.min.x, other.min.x)) *
              (std::min(box.max.y, other.max.y) - std::max(box.min.y, other.min.y));
  return area;
}

Box box_within(const Box& pane, Point centre, Point size) {
  const Point min{std::round(std::max(pane.min.x + 4, std::min(centre.x - size.x / 2, pane.max.x - 4 - size.x))),
                  std::round(std::max(pane.min.y + 4, std::min(centre.y - size.y / 2, pane.max.y - 4 - size.y)))};
  return {min, min + size};
}

void paint_toned_box(diagram::Canvas& canvas, const Box& box, Tone tone, float corner) {
  const bool plain = tone == Tone::plain;
  canvas.box(box, {mixed(canvas.colours().raised, canvas.tone(tone), plain ? 0 : 0.22f),
                   plain ? canvas.colours().faint : canvas.tone(tone), tone == Tone::bad ? 2.0f : 1.0f, false, corner});
}

void leave_out_hidden(const LessonPicture& picture, const LivePicture& live, Frame& frame) {
  const auto hidden = [&](NodeId a, NodeId b) {
    return !frame.stations[index_of(a)].seen() || !frame.stations[index_of(b)].seen();
  };
  std::erase_if(frame.links, [&](const LinkView& link) { return hidden(link.from, link.to); });
  std::erase_if(frame.flights, [&](const FlightView& f) {
    return hidden(f.packet.from, f.packet.to) || !live.content_of(f.packet.id);
  });
  std::erase_if(frame.falls, [&](const FallView& fall) {
    const auto is_it = [&](const LessonPicture::Message& m) { return m.type == "*" || m.type == fall.label->name; };
    // A dropped message has no fields any more, so the first entry of its type decides.
    const auto first = std::find_if(picture.messages.begin(), picture.messages.end(), is_it);
    return first == picture.messages.end() ? !picture.messages.empty() : first->hidden;
  });
}

std::vector<lesson::ShownText> captions_of(const Picture& p, NodeId node) {
  if (p.lesson && !p.dims(node) && !p.lesson->of(node).captions.empty()) return p.lesson->of(node).captions;
  if (!p.has_gauges(node) || p.frame.disc < 7 || is_off(p.world().state(node))) return {};
  std::vector<lesson::ShownText> all = p.captions.of(node).gauges;
  if (const Gauges gauges = gauges_of(p.world(), node); gauges.clock_matters())
    all.push_back({trf("clock {}{}", gauges.clock_error > Duration{} ? "+" : "", short_duration(gauges.clock_error)),
                   Tone::waiting});
  return all;
}

Point size_of_captions(const Picture& p, const diagram::Canvas& canvas, std::span<const lesson::ShownText> captions) {
  Point size;
  for (const lesson::ShownText& caption : captions) {
    const Point pill = pill_size(p, canvas, caption.text);
    size = {std::max(size.x, pill.x), size.y + pill.y + 3};
  }
  return size;
}

void paint_captions(const Picture& p, diagram::Canvas& canvas, NodeId node, std::span<const lesson::ShownText> captions,
                    Point top) {
  for (const lesson::ShownText& caption : captions) {
    const Point size = pill_size(p, canvas, caption.text);
    paint_pill(p, canvas, top + Point{-size.x / 2, 3}, caption, 4, "stage.value." + p.world().host(node).name + '.');
    top.y += size.y + 3;
  }
}

void paint_piles(const Picture& p, diagram::Canvas& canvas, std::vector<Box>& taken) {
  constexpr std::int64_t kColumns = 5;
  constexpr float kCountHeight = 16;
  const ImU32 ink = p.theme().tone(Tone::waiting);
  for (std::size_t n = 0; n < p.frame.stations.size(); ++n) {
    const Station& station = p.frame.stations[n];
    const std::int64_t count = station.radius >= 6 ? waiting_at(p, node_id(n)) : 0;
    if (count <= 0) continue;
    const float pitch = std::clamp(std::round(station.radius * 0.3f), 3.0f, 11.0f);
    const Point foot{std::round(station.centre.x + station.radius + 6),
                     std::round(station.centre.y + station.radius / 2)};
    const std::int64_t rows =
        std::clamp<std::int64_t>(std::llround((foot.y - p.pane.min.y - kCountHeight) / pitch - 0.5f), 1, 8);
    Box pile{foot, foot};
    for (std::int64_t i = 0; i < std::min(count, rows * kColumns); ++i) {
      const std::int64_t row = i / kColumns;
      const Point min = foot + Point{static_cast<float>(i % kColumns), -static_cast<float>(row + 1)} * pitch;
      const Box item{min, min + Point{pitch - 1, pitch - 1}};
      canvas.box(item, {.fill = ink, .corner = 0});
      pile = pile.joined(item);
    }
    if (count > kColumns && station.radius >= 11) {
      const std::string number = format_count(static_cast<std::uint64_t>(count));
      pile.min.y -= kCountHeight;
      pile = pile.joined(canvas.text(pile.min + Point{0, kCountHeight / 2}, number, {ink, 12, true}));
    }
    taken.push_back(pile);
    p.context.ui.log.add("stage.queue." + p.world().host(node_id(n)).name, px(pile.min), px(pile.max));
  }
}

void paint_annotations(const Picture& p, std::vector<Box>& taken, diagram::Canvas& canvas) {
  if (!p.lesson) return;
  for (const auto& [id, node] : p.lesson->shown().nodes) {
    if (!p.frame.stations[index_of(id)].seen()) continue;
    if (node.timer && !p.dims(id)) paint_timer(p, canvas, id, static_cast<float>(*node.timer));
    if (!node.callout.text.empty()) taken.push_back(paint_callout(p, canvas, id, taken));
  }
  canvas.begin_moving();
  paint_contents(p, canvas, taken);
  canvas.end_moving();
}

}  // namespace netsplit

#include <algorithm>
#include <string>

#include "icons.h"
#include "web/base/format.h"
#include "web/views/scene/paint/paint.h"

// Paints the followed message: its position, its path so far, and its story below the picture.
namespace netsplit {
namespace {

constexpr std::size_t kHopsMarked = 6;  ///< of the path so far
constexpr std::size_t kMostStorySentences = 6;
constexpr float kInset = 14;
constexpr float kLine = 20;

/// A ring with four outward ticks, over a ring in the background colour, so that it is visible anywhere and
/// recognisable by shape.
void paint_target(const Picture& p, diagram::Canvas& canvas, Point at, float radius, ImU32 colour) {
  canvas.circle(at, radius, {0, faded(p.colours().background, 0.9f), 5});
  for (const Point way : {Point{0, -1}, Point{1, 0}, Point{0, 1}, Point{-1, 0}}) {
    canvas.line(at + way * (radius - 2), at + way * (radius + 7), {p.colours().background, 5});
    canvas.line(at + way * radius, at + way * (radius + 6), {colour, 2});
  }
  canvas.circle(at, radius, {0, colour, 2});
}

/// Paints the message's kind beside it, within the pane.
void paint_tag(const Picture& p, diagram::Canvas& canvas, Point at, float radius, const std::string& text,
               ImU32 colour) {
  constexpr float kHeight = 20;
  const float width = canvas.width_of(text, {0, 12, true}) + 14;
  const bool left = at.x + radius + 8 + width > p.pane.max.x - 4;
  Point min = at + Point{left ? -radius - 8 - width : radius + 8, -radius - kHeight + 2};
  min.x = std::max(min.x, p.pane.min.x + 4);
  min.y = std::max(min.y, p.pane.min.y + 4);
  canvas.box({min, min + Point{width, kHeight}}, {faded(p.colours().raised, 0.95f), colour, 1, false, 10});
  canvas.text(min + Point{7, kHeight / 2}, text, {0, 12, true});
}

/// As many of the latest sentences as fit, and at least one.
std::string latest_sentences(const Picture& p, const diagram::Canvas& canvas, float width, float height) {
  const std::vector<std::string> story = story_of(p.context.timeline, p.follow, kMostStorySentences);
  std::string words;
  for (auto it = story.rbegin(); it != story.rend(); ++it) {
    const std::string longer = words.empty() ? *it : *it + " " + words;
    if (!words.empty() && kLine * static_cast<float>(canvas.lines_of(longer, width, {}).size()) > height) break;
    words = longer;
  }
  return words;
}

}  // namespace

float follow_height(const StageContext& context, float width) {
  const int lines = context.embed ? 1 : width < 480 ? 3 : 2;
  return static_cast<float>(lines) * kLine + 22;
}

void add_trail(const Picture& p, Painter& painter) {
  const auto hops = p.follow.hops();
  const Recorder& recorder = p.context.timeline.recorder();
  const std::size_t first = hops.size() > kHopsMarked ? hops.size() - kHopsMarked : 0;
  for (std::size_t i = first; i < hops.size(); ++i) {
    const Record* sent = recorder.find(hops[i].sent);
    if (!sent || std::max(index_of(sent->node), index_of(sent->peer)) >= p.frame.stations.size()) continue;
    const bool now = i + 1 == hops.size();
    LineMark line;
    line.curve = p.frame.ways.between(p.layout, sent->node, sent->peer);
    line.width = now ? 2.6f : 2.0f;
    // The path so far is dashed and fades with each hop.
    line.dash = now ? 0.0f : 4.0f;
    const float age = static_cast<float>(hops.size() - 1 - i) / kHopsMarked;
    line.colour = faded(p.colours().accent, now ? 0.9f : 0.75f * (1 - age));
    painter.lines.push_back(line);
  }
}

std::optional<Point> followed_at(const Frame& frame, const Timeline& timeline, const Follow& follow) {
  if (!follow.on()) return std::nullopt;
  const auto flight = std::find_if(frame.flights.begin(), frame.flights.end(),
                                   [&](const FlightView& f) { return f.packet.id == follow.message(); });
  if (flight != frame.flights.end()) return flight->at;
  const Record* sent = timeline.recorder().find(follow.message());
  if (!sent) return std::nullopt;
  const NodeId at = follow.hops().empty() ? sent->node : sent->peer;
  if (index_of(at) >= frame.stations.size()) return std::nullopt;
  return frame.stations[index_of(at)].centre;
}

void paint_follow(const Picture& p, diagram::Canvas& canvas) {
  const Recorder& recorder = p.context.timeline.recorder();
  const Record* sent = p.follow.on() ? recorder.find(p.follow.message()) : nullptr;
  const auto at = followed_at(p.frame, p.context.timeline, p.follow);
  if (!sent || !at) return;
  const auto hops = p.follow.hops();
  const bool waits = hops.empty() || hops.back().ended != kNoRecord;
  const ImU32 accent = p.colours().accent;
  if (!waits) {
    paint_target(p, canvas, *at, 15, accent);
    return paint_tag(p, canvas, *at, 15, humanize(sent->label->name), accent);
  }
  if (!hops.empty() && hops.back().dropped) {
    const auto fall = std::find_if(p.frame.falls.begin(), p.frame.falls.end(),
                                   [&](const FallView& f) { return f.record == hops.back().ended; });
    if (fall != p.frame.falls.end())
      paint_target(p, canvas, fall->curve.at(fall->progress), 15, p.theme().tone(Tone::bad));
    return;
  }
  // Mark the sender, or the receiver if it has not yet sent anything in response.
  const NodeId node = hops.empty() ? sent->node : sent->peer;
  paint_target(p, canvas, *at, p.frame.stations[index_of(node)].radius + 10, accent);
}

void paint_story(const Picture& p, diagram::Canvas& canvas) {
  const Palette& c = p.colours();
  const float height = follow_height(p.context, p.pane.size().x);
  const float button = p.context.ui.pressable(26);
  const Point min{p.pane.min.x, p.pane.max.y - height};
  canvas.box({min, p.pane.max}, {.fill = c.surface, .corner = 0});
  canvas.line(min, {p.pane.max.x, min.y}, {c.hairline, p.theme().hairline()});
  canvas.icon(min + Point{kInset + 8, 20}, 16, c.accent, ICON_CROSSHAIR);
  const float width = p.pane.size().x - 2 * kInset - 28 - button - 8;
  const std::string words = latest_sentences(p, canvas, width, height - 20);
  Point start = min + Point{kInset + 26, 0};
  for (const std::string_view line : canvas.lines_of(words, width, {})) {
    start.y += kLine;
    canvas.text(start, line);
  }
}

}  // namespace netsplit

#include <algorithm>

#include "web/base/format.h"
#include "web/base/words.h"
#include "web/views/diagram/copy/copy_scene.h"

namespace netsplit::diagram::copies {
namespace {

/// When a tile that was held during this time became stale; `to` if it did not.
Time stale_from(const Scene& scene, const facts::Tile& tile, Time from, Time to) {
  if (!scene.blames() || !scene.history.is_stale(tile, to - Duration{1})) return to;
  return std::max(from, scene.history.version(tile.text)->outdated.until(to - Duration{1}).back().at);
}

/// On one line, or else on as many as the box has room for.
void paint_value(Canvas& canvas, const Box& box, const std::string& value, const Type& type) {
  const auto line = [&](float y) { return Box{{box.min.x + 2, y - 6}, {box.max.x - 2, y + 6.01f}}; };
  if (canvas.text_in(line(box.centre().y), value, type) || box.size().x < 36) return;
  const std::vector<std::string_view> lines = canvas.lines_of(value, box.size().x - 4, type);
  const float height = 14 * static_cast<float>(lines.size());
  for (std::size_t i = 0; i < lines.size() && height <= box.size().y; ++i)
    canvas.text_in(line(box.centre().y - height / 2 + 7 + 14 * static_cast<float>(i)), lines[i], type);
}

void paint_stretch(const Scene& scene, NodeId node, const CopyHistory::Tiles& tiles, std::pair<Time, Time> time,
                   const Box& row) {
  Canvas& canvas = scene.canvas;
  const auto [from, to] = time;
  const Time stale = stale_from(scene, tiles.front(), from, to);
  const float left = x_of(scene, row, from);
  const Box box{{left, row.min.y}, {std::max(left + 1, x_of(scene, row, to) - 1), row.max.y}};
  const Box late{{std::min(box.max.x, x_of(scene, row, stale)), box.min.y}, box.max};
  const std::string value = text_of(scene, tiles);
  const std::string& name = scene.moment.name(node);
  const float height = box.size().y / static_cast<float>(tiles.size());
  for (std::size_t i = 0; i < tiles.size(); ++i) {
    const float top = box.min.y + height * static_cast<float>(i);
    canvas.box({{box.min.x, top}, {box.max.x, top + height}}, {.fill = hue_of(scene, tiles[i]), .corner = 3});
  }
  const Type type{canvas.colours().on_accent, 12, true, Type::Align::centre};
  paint_value(canvas, {box.min, {late.min.x, box.max.y}}, value, type);
  canvas.explain(box, trf("{} had {} from {} to {}.", name, value, short_duration(from), short_duration(to)));
  if (stale == to) return;
  const std::string how_long =
      short_duration(std::chrono::round<std::chrono::duration<std::int64_t, std::deci>>(to - stale));
  canvas.box(late, {canvas.tint(hue_of(scene, tiles.front()), 0.22f), scene.red(), 1.5f, false, 3});
  const Type red{scene.red(), 12, true, Type::Align::centre};
  if (!canvas.text_in(late, trf("still {}: stale for {}", value, how_long), red))
    canvas.text_in(late, tr("stale"), red);
  canvas.explain(late, trf("{} kept {} for {} after it had been replaced.", name, value, how_long));
}

void paint_copies_over_time(const Scene& scene, NodeId node, const Box& row) {
  const Moment& moment = scene.moment;
  const auto changes = scene.history.of(node).copy.until(moment.now);
  float drawn_to = row.min.x - 1;
  for (std::size_t i = 0; i < changes.size(); ++i) {
    const CopyHistory::Tiles& tiles = changes[i].value.tiles;
    const Time next = i + 1 < changes.size() ? changes[i + 1].at : moment.now;
    if (tiles.empty()) {
      const Box gap{{x_of(scene, row, changes[i].at), row.min.y}, {x_of(scene, row, next), row.max.y}};
      if (i > 0)
        scene.canvas.text_in(gap, tr("no copy"), {scene.canvas.colours().muted, 12, false, Type::Align::centre});
      continue;
    }
    const Time to = std::min(next, tiles.front().expires);
    if (to <= std::max(moment.from, changes[i].at) || x_of(scene, row, to) < drawn_to + 1) continue;
    drawn_to = x_of(scene, row, to);
    paint_stretch(scene, node, tiles, {changes[i].at, to}, row);
  }
}

void paint_accesses_over_time(const Scene& scene, NodeId node, const Box& row) {
  Canvas& canvas = scene.canvas;
  float last_x = row.min.x - 2;
  for (const CopyHistory::Access& access : scene.history.of(node).accesses) {
    if (access.at > std::min(scene.moment.now, scene.moment.to)) break;
    const float x = x_of(scene, row, access.at);
    if (access.at < scene.moment.from || x < last_x + 2) continue;
    const float width = x - last_x < 6 ? x - last_x : std::min({20.0f, row.size().y, x - last_x - 1});
    const Box box{{x - width, row.min.y}, {x, row.max.y}};
    last_x = x;
    const bool wide = width >= 8;
    const bool stale = access.stale && scene.blames();
    const ImU32 ink = access.failed || (stale && !wide) ? scene.red()
                      : access.tiles.empty()            ? canvas.tint(canvas.tone(Tone::good), 0.6f)
                                                        : hue_of(scene, access.tiles.front());
    canvas.box(box, {.fill = ink, .corner = wide ? 3.0f : 0.0f});
    if (access.failed && wide) canvas.cross(box.centre(), width * 0.22f, {canvas.colours().on_accent, 1.5f});
    if (stale && wide) paint_stale_frame(scene, box.grown(-0.5f));
  }
  canvas.explain(row, trf("Each mark is a request of {}. Red ones went wrong.", scene.moment.name(node)));
}

/// The end of the time axis: soon after the last change, if that was early and is long past.
Time end_of_ribbons(const Scene& scene) {
  const Moment& moment = scene.moment;
  Time last = moment.from;
  for (const NodeId node : scene.nodes) {
    const CopyHistory::Node& past = scene.history.of(node);
    if (const auto changes = past.copy.until(moment.now); !changes.empty()) last = std::max(last, changes.back().at);
    if (const std::size_t count = scene.accesses_of(node)) last = std::max(last, past.accesses[count - 1].at);
  }
  const Duration busy = last - moment.from;
  const Duration whole = moment.to - moment.from;
  return scene.is_default() && busy >= ms(1) && busy < whole / 10 && moment.now - last > whole / 3 ? last + busy / 4
                                                                                                   : moment.to;
}

}  // namespace

void paint_ribbons(const Scene& whole, const Box& room) {
  Moment moment = whole.moment;
  moment.to = end_of_ribbons(whole);
  const Scene scene{whole.history, whole.subject, moment, whole.canvas, whole.nodes};
  constexpr float kAxis = 14;
  const auto is_client = [&](NodeId node) {
    const auto& accesses = scene.history.of(node).accesses;
    return !accesses.empty() && accesses.front().at <= scene.moment.now;
  };
  const auto rank = [&](NodeId node) {
    const facts::Copy* copy = scene.copy_of(node);
    if (scene.is_default() && !scene.has_held(node)) copy = nullptr;
    return copy ? (copy->is_original ? 0 : 1) : is_client(node) ? 2 : 3;
  };
  std::vector<NodeId> rows;
  for (const int wanted : {0, 1, 2})
    for (const NodeId node : scene.nodes)
      if (rank(node) == wanted) rows.push_back(node);
  rows.resize(std::min(rows.size(), static_cast<std::size_t>((room.size().y - kAxis) / 12)));
  float names = 56;
  for (const NodeId node : scene.nodes)
    names = std::max(names, std::min(scene.canvas.width_of(moment.name(node), {0, 12}), room.size().x / 4));
  const Box axis{{room.min.x + names + 6, room.min.y}, room.max - Point{14, 0}};
  paint_time_axis(scene, axis);
  const float pitch = std::min(scene.is_default() ? 52.0f : 24.0f,
                               (room.size().y - kAxis) / static_cast<float>(std::max<std::size_t>(1, rows.size())));
  float top = room.min.y;
  for (const NodeId node : rows) {
    const Box row{{axis.min.x, top}, {axis.max.x, top + std::max(pitch - 4, std::min(13.0f, pitch - 1))}};
    scene.canvas.name_in(box_around({room.min.x + names / 2, row.centre().y}, {names + 0.1f, 13}),
                         scene.moment.name(node), {scene.canvas.colours().muted, 12, false, Type::Align::right});
    if (is_client(node))
      paint_accesses_over_time(scene, node, row);
    else
      paint_copies_over_time(scene, node, row);
    top += pitch;
  }
}

}  // namespace netsplit::diagram::copies

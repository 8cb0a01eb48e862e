#include "web/views/plots/chart_painter.h"

#include <algorithm>
#include <cmath>

#include "web/base/words.h"

namespace netsplit {
namespace {

using diagram::Canvas;
using diagram::Type;
using diagram::chart::kLine;
using diagram::chart::Sample;
using diagram::chart::TimeScale;

Time time_of(double x) { return Time{std::llround(x)}; }

/// The corners of a line, at most four for each pixel. Of the values within a pixel, the extremes and the last stay.
std::vector<Sample> corners_of(const ChartData& data, std::size_t line, const TimeScale& scale) {
  const std::vector<double>& x = data.x;
  const bool steps = data.form == ChartData::Form::steps || data.form == ChartData::Form::band;
  const auto from = static_cast<double>(scale.from.count());
  const auto to = static_cast<double>(scale.to.count());
  // One value beyond each end takes the line to the edge.
  const auto inside = static_cast<std::size_t>(std::upper_bound(x.begin(), x.end(), from) - x.begin());
  const auto beyond = static_cast<std::size_t>(std::lower_bound(x.begin(), x.end(), to) - x.begin());
  const std::size_t end = std::min(x.size(), beyond + 1);
  const auto value = [&](std::size_t i) {
    const double edge = std::clamp(x[i], from, to);
    if (edge == x[i]) return data.height(line, i);
    const std::size_t left = x[i] < from ? i : i - 1;
    if (left >= x.size() - 1) return static_cast<double>(NAN);  // The whole line is outside.
    if (steps) return data.height(line, left);
    return std::lerp(data.height(line, left), data.height(line, left + 1), (edge - x[left]) / (x[left + 1] - x[left]));
  };
  const auto pixel = [&](std::size_t i) { return std::floor(scale.x(time_of(x[i]))); };
  std::vector<Sample> corners;
  for (std::size_t i = inside > 0 ? inside - 1 : 0; i < end;) {
    const Time at = time_of(x[i]);
    double least = NAN;
    double most = NAN;
    double last = NAN;
    for (const float column = pixel(i); i < end && pixel(i) == column; ++i) {
      last = value(i);
      least = std::fmin(least, last);
      most = std::fmax(most, last);
    }
    if (steps && !corners.empty()) corners.push_back({at, corners.back().value});
    for (const double extreme : {least, most})
      if (extreme != last && !std::isnan(extreme)) corners.push_back({at, extreme});
    corners.push_back({at, std::isnan(last) ? std::nullopt : std::optional(last)});
  }
  return corners;
}

class ChartPainter {
 public:
  ChartPainter(Canvas& canvas, const ChartLook& look)
      : canvas_(canvas), look_(look), data_(look.data), room_(canvas.room()), scale_(look.scale) {}

  ChartLayout paint() {
    const Point start = paint_title();
    if (!lay_out_legend(start) && look_.names_first) {
      has_values_ = false;
      lay_out_legend(start);
    }
    paint_legend();
    if (look_.now) describe(data_, "");
    if (look_.now && look_.ghost) describe(*look_.ghost, fmt::format(", {}", look_.ghost_words));
    const float header = !legend_.empty() ? legend_.back().box.max.y : room_.min.y + (data_.title.empty() ? 0 : kRow);
    // The labels at the ends of the value axis reach beyond the plot.
    const float margin = !data_.lanes.empty() ? 0 : room_.max.y - header >= 40 ? 7 : 2;
    plot_ = {scale_, header + margin, room_.max.y - (look_.tick_words ? kLine : margin)};
    if (plot_.bottom - plot_.top < 12 || scale_.right - scale_.left < 12) return {plot_, legend_};
    canvas_.box(plot_.box(), {.fill = canvas_.colours().background, .corner = 0});
    data_.lanes.empty() ? paint_values() : paint_lanes();
    paint_times();
    paint_faults();
    if (data_.form == ChartData::Form::band) paint_band();
    paint_lines(data_, false);
    if (look_.ghost) paint_lines(*look_.ghost, true);
    paint_cursors();
    if (data_.empty && data_.lanes.empty() && (!look_.ghost || look_.ghost->empty))
      canvas_.label(plot_.box().centre(), tr("nothing to show in this range"), small(Type::Align::centre));
    return {plot_, std::move(legend_)};
  }

 private:
  static constexpr float kRow = 20;
  static constexpr float kSwatch = 18;
  static constexpr float kCountWidth = 28;  ///< For the number of lines that the legend leaves out.

  Type small(Type::Align align = Type::Align::left) const { return {canvas_.colours().muted, 12, false, align}; }

  ImU32 colour_of(const Line& line, bool dashed) const {
    const Palette& colours = canvas_.colours();
    const ImU32 hue = colours.kinds[line.hue % std::size(colours.kinds)];
    // Dashes have another shade, so that they show where two lines coincide. Among several, the hue must still tell.
    const float shade = !dashed ? 0 : data_.lines.size() > 1 ? 0.2f : 0.5f;
    const bool steps_back = look_.selected != kNobody && line.node != kNobody && line.node != look_.selected;
    return faded(line.tone ? canvas_.tone(*line.tone) : mixed(hue, colours.text, shade), steps_back ? 0.35f : 1);
  }

  /// Returns where the legend may begin.
  Point paint_title() {
    Point at = room_.min;
    if (data_.title.empty()) return at;
    std::string note = data_.note;
    if (look_.ghost) note += (note.empty() ? "" : "; ") + trf("dashed: {}", look_.ghost_words);
    const auto write = [&](const std::string& words, const Type& type) {
      canvas_.name_in({at, {room_.max.x - look_.corner, at.y + kRow}}, words, type);
      at.x += canvas_.width_of(words, type) + 12;
    };
    write(data_.title, {.bold = true});
    write(note, small());
    canvas_.say(note.empty() ? data_.title + "." : fmt::format("{} ({}).", data_.title, note));
    return at + Point{12, 0};
  }

  bool compares() const { return look_.ghost && data_.title.empty(); }

  std::string value_of(const ChartData& data, std::size_t line) const {
    const Time at = look_.pointed.value_or(look_.now.value_or(scale_.to));
    return format_value(line < data.lines.size() ? value_at(data, data.lines[line], at) : NAN, data.unit);
  }

  /// Most values take the same room, so that nothing moves as they change.
  float width_of_value(const ChartData& data, std::size_t line) const {
    const bool is_plain = data.unit.kind == ChartUnit::Kind::count && data.unit.name.empty();
    return std::max(is_plain ? 32.0f : 52.0f, canvas_.width_of(value_of(data, line), small())) + 10;
  }

  /// Of all that follows the name in an entry of the legend.
  float width_after_name(std::size_t line) const {
    if (!has_values_) return 12;
    const float own = 6 + width_of_value(data_, line);
    if (!compares()) return own;
    return own + kSwatch + canvas_.width_of(look_.ghost_words, small()) + 6 + width_of_value(*look_.ghost, line);
  }

  /// False if some entry has no room.
  bool lay_out_legend(Point at) {
    const float rows = std::clamp(std::floor(room_.size().y / 55), data_.title.empty() ? 1.0f : 2.0f, 4.0f);
    legend_.clear();
    for (std::size_t i = 0; i < data_.lines.size(); ++i) {
      if (data_.lines[i].name.empty()) continue;
      const float wanted = kSwatch + canvas_.width_of(data_.lines[i].name, small()) + 1 + width_after_name(i);
      const float width = std::min(wanted, room_.size().x - kCountWidth);
      const bool needs_count = i + 1 < data_.lines.size() || data_.hidden > 0;
      const float right = room_.max.x - (at.y == room_.min.y ? look_.corner : 0) - (needs_count ? kCountWidth : 0);
      if (at.x > room_.min.x && at.x + width > right) at = {room_.min.x, at.y + kRow};
      if (at.y + kRow / 2 > room_.min.y + rows * kRow || width < kSwatch + width_after_name(i)) return false;
      legend_.push_back({i, {at, at + Point{width, kRow}}});
      at.x += width;
    }
    return true;
  }

  void paint_legend() {
    for (const auto& [i, box] : legend_) {
      const Line& line = data_.lines[i];
      const float y = box.centre().y;
      float x = box.max.x - width_after_name(i);
      canvas_.line({box.min.x, y}, {box.min.x + 12, y}, {colour_of(line, false), 3});
      canvas_.name_in({box.min + Point{kSwatch, 0}, {x, box.max.y}}, line.name, small());
      if (!has_values_) continue;
      canvas_.text({x + 6, y}, value_of(data_, i), {.size = 12});
      if (!compares()) continue;
      x += 6 + width_of_value(data_, i);
      canvas_.line({x, y}, {x + 12, y}, {colour_of(line, true), 3, true});
      x = canvas_.text({x + kSwatch, y}, look_.ghost_words, small()).max.x;
      canvas_.text({x + 6, y}, value_of(*look_.ghost, i), {.size = 12});
    }
    if (const std::size_t more = data_.hidden + data_.lines.size() - legend_.size(); more > 0 && !legend_.empty())
      canvas_.label({legend_.back().box.max.x, legend_.back().box.centre().y}, fmt::format("+{}", more), small());
  }

  void paint_values() {
    const ValueAxis axis = value_axis(data_, static_cast<int>((plot_.bottom - plot_.top) / 24), look_.ghost);
    plot_.low = axis.low;
    plot_.high = axis.high;
    for (int i = 0; axis.low + axis.step * (i - 0.5) < axis.high; ++i) {
      const double value = axis.low + axis.step * i;
      const float y = std::round(plot_.y(value));
      const std::string words = format_value(value, data_.unit);
      canvas_.box({{scale_.left, y}, {scale_.right, y + 1}}, {.fill = canvas_.colours().hairline, .corner = 0});
      // A label that is wider than the gutter reaches into the plot.
      canvas_.label({std::max(room_.min.x, scale_.left - 6 - canvas_.width_of(words, small())), y}, words, small());
    }
  }

  void paint_lanes() {
    const float height = (plot_.bottom - plot_.top) / static_cast<float>(data_.lanes.size());
    float y = plot_.top + height / 2;
    float named_until = plot_.top - kLine;
    for (const ChartLane& lane : data_.lanes) {
      if (y >= named_until + 14 && y >= room_.min.y + 6) {
        canvas_.name_in({{room_.min.x, y - 7}, {scale_.left - 6, y + 7}}, lane.name, small(Type::Align::right));
        named_until = y;
      }
      for (const ChartLane::Bar& bar : lane.bars) {
        if (bar.to < scale_.from || bar.from > scale_.to) continue;
        const float left = std::round(scale_.x(bar.from));
        const float half = height * bar.thickness / 2;
        canvas_.box(
            {{left, std::round(y - half)}, {std::max(left + 2, std::round(scale_.x(bar.to))), std::round(y + half)}},
            {.fill = faded(canvas_.tone(bar.tone), bar.opacity), .corner = 0});
      }
      for (const Time at : lane.crosses)
        if (at >= scale_.from && at <= scale_.to) canvas_.cross({scale_.x(at), y}, 4, {canvas_.tone(Tone::waiting), 2});
      y += height;
    }
  }

  /// From the top of the plot to its bottom, on whole pixels.
  void paint_upright(Time at, const diagram::Stroke& stroke) {
    const float x = std::round(scale_.x(at)) + 0.5f;
    if (at >= scale_.from && at <= scale_.to) canvas_.line({x, plot_.top}, {x, plot_.bottom}, stroke);
  }

  /// Without labels, the ticks are those of `draw_time_ruler`.
  void paint_times() {
    const int most = static_cast<int>(scale_.right - scale_.left) / (look_.tick_words ? 70 : 110);
    const Duration step = tick_step(scale_.to - scale_.from, std::max(2, most));
    for (Time at = scale_.from / step * step; at <= scale_.to; at += step) {
      if (at < scale_.from) continue;
      if (data_.lanes.empty()) paint_upright(at, {canvas_.colours().hairline, 1});
      if (look_.tick_words)
        diagram::chart::paint_tick(canvas_, {scale_.x(at), plot_.bottom}, look_.tick_words(at, step));
    }
  }

  /// Where somebody did something to the system, or a claim broke. Each gets at most one line in two pixels.
  void paint_faults() {
    float drawn_until[2] = {};
    const auto is_earlier = [&](const RunIndex::Mark& mark) { return mark.at < scale_.from; };
    auto mark = std::partition_point(look_.faults.begin(), look_.faults.end(), is_earlier);
    for (; mark != look_.faults.end() && mark->at <= scale_.to; ++mark) {
      const bool broken = mark->kind == RecordKind::violated;
      if (scale_.x(mark->at) < drawn_until[broken]) continue;
      drawn_until[broken] = scale_.x(mark->at) + 2;
      const bool good =
          mark->kind == RecordKind::restarted || mark->kind == RecordKind::resumed || mark->kind == RecordKind::created;
      const ImU32 colour = canvas_.tone(broken ? Tone::bad : good ? Tone::good : Tone::waiting);
      paint_upright(mark->at, {faded(colour, broken ? 0.9f : 0.6f), broken ? 2.0f : 1.0f, !broken});
    }
  }

  void paint_band() {
    const ImU32 fill = faded(colour_of(data_.lines[1], false), 0.22f);
    for (std::size_t i = 0; i + 1 < data_.x.size(); ++i)
      if (!std::isnan(data_.lines[0].y[i]))
        canvas_.box({{scale_.x(time_of(data_.x[i])), plot_.y(data_.lines[2].y[i])},
                     {scale_.x(time_of(data_.x[i + 1])), plot_.y(data_.lines[0].y[i])}},
                    {.fill = fill, .corner = 0});
  }

  void paint_lines(const ChartData& data, bool dashed) {
    for (std::size_t i = 0; i < data.lines.size(); ++i) {
      const Line& line = data.lines[i];
      const bool is_edge = data.form == ChartData::Form::band && i != 1;
      if (is_edge && dashed) continue;
      paint_curve(canvas_, plot_, corners_of(data, i, scale_),
                  {faded(colour_of(line, dashed), is_edge ? 0.5f : 1), is_edge ? 1 : 1.75f, dashed});
    }
  }

  void describe(const ChartData& data, const std::string& after_name) {
    for (const Line& line : data.lines) {
      double most = NAN;
      for (const double value : line.y) most = std::fmax(most, value);
      canvas_.say(trf("{}: {} now, and {} at most.", line.name + after_name,
                      format_value(value_at(data, line, *look_.now), data.unit), format_value(most, data.unit)));
    }
  }

  void paint_cursors() {
    if (look_.now && look_.veils_future)
      canvas_.box({{scale_.x(*look_.now), plot_.top - 1}, {scale_.right, plot_.bottom + 1}},
                  {.fill = faded(canvas_.colours().surface, 0.55f), .corner = 0});
    if (look_.now) paint_upright(*look_.now, {canvas_.colours().text, 1.5f});
    if (look_.pointed) paint_upright(*look_.pointed, {canvas_.colours().accent, 1});
  }

  Canvas& canvas_;
  const ChartLook& look_;
  const ChartData& data_;
  const Box room_;
  const TimeScale& scale_;
  diagram::chart::Plot plot_;
  std::vector<ChartLayout::Entry> legend_;
  bool has_values_ = true;
};

}  // namespace

ChartLayout paint_chart(Canvas& canvas, const ChartLook& look) { return ChartPainter(canvas, look).paint(); }

}  // namespace netsplit

#include "web/views/diagram/chart/chart_row.h"

#include <algorithm>

#include "web/base/format.h"
#include "web/base/words.h"
#include "web/views/common/node_identity.h"

namespace netsplit::diagram::chart {
namespace {

class RowPainter {
 public:
  RowPainter(Canvas& canvas, const Frame& frame, const Row& row)
      : canvas_(canvas), frame_(frame), scale_(frame.scale), row_(row) {
    const float headroom = std::min(8.0f, row.box.size().y / 6);
    plot_ = {scale_, row.box.min.y + headroom, row.box.max.y, 0, row.least_top};
    for (const Shown& shown : row.shown) {
      if (!is_plotted(shown.series->spec)) continue;
      lines_.push_back({shown, samples_of(*shown.series, scale_, frame.now, frame.window)});
      for (const Sample& sample : lines_.back().samples) {
        plot_.high = std::max(plot_.high, sample.value.value_or(0));
        plot_.low = std::min(plot_.low, sample.value.value_or(0));
      }
      unit_ = std::max(unit_, unit_of(*shown.series));
    }
    if (plot_.high <= plot_.low) plot_.high = plot_.low + (unit_ == Amount::Unit::number ? 1 : 1e9);
  }

  void paint() {
    const float base = row_.is_plot ? plot_.y(0) : row_.box.centre().y;
    canvas_.line({scale_.left, base}, {scale_.x(frame_.now), base}, {canvas_.colours().hairline, 1});
    for (const Shown& shown : row_.shown)
      if (shown.series->spec.form == Form::band || shown.series->spec.form == Form::faults) paint_bands(shown);
    // A limit tells the scale, too.
    const auto is_limit = [](const Line& line) { return line.shown.series->spec.form == Form::limit; };
    if (!lines_.empty() && (frame_.has_gutter || std::none_of(lines_.begin(), lines_.end(), is_limit))) paint_scale();
    for (const bool limits : {true, false})
      for (const Line& line : lines_)
        if (is_limit(line) == limits) paint_line(line);
    // In a plot the names of marks give way to those of curves. In a lane they stand at the cursor.
    if (row_.is_plot) paint_ends();
    for (const Shown& shown : row_.shown)
      if (shown.series->spec.form == Form::marks) paint_marks(shown);
    if (!row_.is_plot) paint_ends();
    for (const Shown& shown : row_.shown)
      if (shown.series->spec.form == Form::band || shown.series->spec.form == Form::faults) name_band(shown);
    for (const auto& [at, words] : numbers_)
      canvas_.label(at, words, {canvas_.colours().muted, 12, false, frame_.has_gutter ? Align::right : Align::left});
  }

 private:
  using Form = ChartSeries::Form;
  using Align = Type::Align;
  struct Line {
    Shown shown;
    std::vector<Sample> samples;
  };
  /// A label at the cursor.
  struct End {
    float y = 0;
    std::string words;
    Type type;
  };

  Box box_of(const Stretch& stretch) const {
    const float inset =
        row_.is_plot ? 0 : std::max(1.0f, std::min(row_.box.size().y / 2 - 9, row_.box.size().y * 0.26f));
    const float left = scale_.x(stretch.begin);
    return {{left, row_.box.min.y + inset}, {std::max(left + 1.5f, scale_.x(stretch.end)), row_.box.max.y - inset}};
  }

  /// In a lane, what is bad is an outline, so that hue is not the only sign.
  bool is_solid(const Shown& shown) const { return !row_.is_plot && shown.series->spec.entry.line.tone != Tone::bad; }

  void paint_bands(const Shown& shown) {
    const std::vector<Stretch> stretches = stretches_of(*shown.series, scale_.from, frame_.now);
    const std::string name = label_of(shown.series->spec, {});
    Duration sum{};
    float drawn_until = 0;
    for (const Stretch& stretch : stretches) {
      sum += stretch.end - stretch.begin;
      const Box box = box_of(stretch);
      if (box.max.x < drawn_until + 1) continue;
      drawn_until = box.max.x;
      canvas_.box(box, is_solid(shown) ? Paint{.fill = shown.colour, .corner = 3}
                       : row_.is_plot  ? Paint{.fill = faded(shown.colour, 0.16f), .corner = 0}
                                       : Paint{canvas_.tint(shown.colour, 0.14f), shown.colour, 1, true, 3});
      canvas_.explain(box, trf("{}: for {}, from {}.", name, short_duration(stretch.end - stretch.begin),
                               short_duration(stretch.begin)));
    }
    if (!stretches.empty()) canvas_.say(trf("{}: for {} in all.", name, short_duration(sum)));
  }

  /// In a lane each stretch that is wide enough gets the name. In a plot only the first one that has a place for it.
  void name_band(const Shown& shown) {
    const std::string name = label_of(shown.series->spec, {});
    const Type type{is_solid(shown) ? canvas_.colours().background : shown.colour, 12, true, Align::centre};
    const float width = canvas_.width_of(name, type);
    for (const Stretch& stretch : stretches_of(*shown.series, scale_.from, frame_.now)) {
      const Box box = box_of(stretch);
      const float x = box.centre().x;
      if (!row_.is_plot) {
        if (width + 4 <= box.size().x && box.size().y >= 12) canvas_.label(box.centre(), name, type);
      } else if ((box.size().y >= 60 && canvas_.label({x, box.min.y + 8}, name, type)) ||
                 (row_.box.max.y == frame_.axis_y && canvas_.label({x, frame_.axis_y + 9.5f}, name, type)) ||
                 canvas_.label({x, box.min.y + 7}, name, type)) {
        return;
      }
    }
  }

  void paint_scale() {
    const int most = std::clamp(static_cast<int>(row_.box.size().y) / 36, 1, 5);
    const double step = round_step(plot_.high / (most + 0.999));
    if (row_.box.size().y < 36 || !(step >= 0.1)) return;
    for (int i = 1; i <= most && i * step <= plot_.high; ++i) {
      const float y = plot_.y(i * step);
      canvas_.line({scale_.left, y}, {scale_.x(frame_.now), y}, {faded(canvas_.colours().hairline, 0.6f), 1});
      numbers_.emplace_back(frame_.has_gutter ? Point{scale_.left - 5, y} : Point{scale_.left + 2, y + 8},
                            amount_words(i * step, unit_));
    }
  }

  void paint_line(const Line& line) {
    const ChartSeries& spec = line.shown.series->spec;
    const bool is_limit = spec.form == Form::limit;
    paint_curve(canvas_, plot_, line.samples, {line.shown.colour, is_limit ? 1.5f : 2.25f, is_limit},
                spec.form == Form::held ? faded(line.shown.colour, 0.25f) : 0);
    if (line.samples.empty() || !line.samples.back().value) return;
    std::optional<double> greatest;
    for (const Sample& sample : line.samples) greatest = std::max(greatest, sample.value);
    const Point end{scale_.x(line.samples.back().at), plot_.y(*line.samples.back().value)};
    if (!is_limit) canvas_.circle(end, 3.5f, {.fill = line.shown.colour});
    const Amount::Unit unit = unit_of(*line.shown.series);
    const std::string value = amount_words(line.samples.back().value.value_or(0), unit);
    const std::string most = amount_words(greatest.value_or(0), unit);
    const std::string name = label_of(spec, {});
    const std::string sentence = is_limit ? trf("{}: the dashed line, at {}.", name, value)
                                 : is_rate(spec) && line.shown.series->rate_seconds == 1
                                     ? trf("{}: {} a second now, and {} at most.", name, value, most)
                                     : trf("{}: {} now, and {} at most.", name, value, most);
    ends_.push_back({end.y, label_of(spec, value), label_type(spec, row_, line.shown.colour)});
    canvas_.explain(canvas_.box_of(end, ends_.back().words, ends_.back().type).grown(6), sentence);
    canvas_.say(sentence);
    if (!is_limit) explain_line(line, name);
  }

  /// A few places along the line tell its value there.
  void explain_line(const Line& line, const std::string& name) {
    constexpr float kPitch = 24;
    float next = scale_.left + kPitch / 2;
    for (const Sample& sample : line.samples) {
      const float x = scale_.x(sample.at);
      if (!sample.value || x < next) continue;
      next = x + kPitch;
      const std::string value = amount_words(*sample.value, unit_of(*line.shown.series));
      const std::string when = short_duration(sample.at);
      canvas_.explain(box_around({x, plot_.y(*sample.value)}, {kPitch, 14}),
                      is_rate(line.shown.series->spec) && line.shown.series->rate_seconds == 1
                          ? trf("{}: {} a second at {}.", name, value, when)
                          : trf("{}: {} at {}.", name, value, when));
    }
  }

  void paint_mark(const Shown& shown, Point at, float radius, bool is_crowded) {
    if (const char* icon = picture_icon(shown.series->spec.icon)) {
      const float size = std::min(12.0f, row_.box.size().y / 2);
      canvas_.circle(at, size, {.fill = shown.colour});
      canvas_.icon(at, size * 1.3f, canvas_.colours().background, icon);
    } else if (is_crowded) {
      const Point half{0, shown.series->spec.entry.line.tone == Tone::bad ? 2 * radius : radius};
      canvas_.line(at - half, at + half, {shown.colour, 1.5f});
    } else if (shown.series->spec.entry.line.tone == Tone::bad) {
      canvas_.cross(at, radius - 0.5f, {shown.colour, 2});
    } else {
      canvas_.circle(at, radius, {.fill = shown.colour});
    }
  }

  void paint_marks(const Shown& shown) {
    const ChartSeries& spec = shown.series->spec;
    const auto sums = shown.series->total.until(frame_.now);
    const std::string name = label_of(spec, {});
    const std::size_t first = shown.series->total.until(scale_.from - Duration{1}).size();
    const float radius = canvas_.is_narrow() ? 3.0f : row_.box.size().y >= 50 && !row_.is_plot ? 5.5f : 4.0f;
    const float width = std::max(100.0f, scale_.x(frame_.now) - scale_.left);
    const bool is_crowded = (static_cast<float>(sums.size()) - static_cast<float>(first)) * radius * 1.2f > width;
    float last = 0;
    for (std::size_t i = first; i < sums.size(); ++i) {
      const Point at{scale_.x(sums[i].at), row_.is_plot ? row_.box.min.y + radius : row_.box.centre().y};
      if (at.x < last + 3) continue;
      last = at.x;
      if (row_.is_plot) canvas_.line(at, {at.x, row_.box.max.y}, {shown.colour, 1});
      paint_mark(shown, at, radius, is_crowded);
      if (row_.is_plot && i == first) canvas_.label(at + Point{8, 3}, name, {shown.colour, 12, true});
      canvas_.explain(box_around(at, {10, 14}), trf("{}: at {}.", name, short_duration(sums[i].at)));
    }
    const std::string count = amount_words(shown.series->total.at(frame_.now), Amount::Unit::number);
    canvas_.say(trf("{}: {} so far.", name, count));
    if (!row_.is_plot && (first < sums.size() || spec.entry.line.text.find("{}") != std::string::npos))
      ends_.push_back({row_.box.centre().y, label_of(spec, count), label_type(spec, row_, shown.colour)});
  }

  /// Each label stands as near to the end of its line as the others allow.
  void paint_ends() {
    const float pitch = ends_.empty() ? 0 : static_cast<float>(ends_.front().type.size) + 1;
    std::vector<End*> order;
    for (End& end : ends_)
      order.insert(std::find_if(order.begin(), order.end(), [&](const End* other) { return other->y > end.y; }), &end);
    for (int round = 0; round < 8; ++round)
      for (std::size_t i = 1; i < order.size(); ++i) {
        const float push = std::max(0.0f, pitch - (order[i]->y - order[i - 1]->y)) / 2;
        order[i - 1]->y -= push;
        order[i]->y += push;
      }
    // Where they can, they keep off the axis and off the next row.
    const bool fit = row_.is_plot && pitch * static_cast<float>(ends_.size()) <= row_.box.size().y;
    float least = std::max(row_.box.min.y - (fit ? 0.0f : 4.0f), canvas_.room().min.y) + pitch / 2;
    for (End* end : order) least = (end->y = std::max(end->y, least)) + pitch;
    float most = row_.box.max.y + (fit ? 0.0f : row_.box.max.y == frame_.axis_y ? 3.0f : 6.0f) - pitch / 2;
    for (auto end = order.rbegin(); end != order.rend(); ++end) most = ((*end)->y = std::min((*end)->y, most)) - pitch;
    for (const End& end : ends_) canvas_.label({scale_.x(frame_.now) + 8, end.y}, end.words, end.type);
  }

  Canvas& canvas_;
  const Frame& frame_;
  const TimeScale& scale_;
  const Row& row_;
  Plot plot_;
  Amount::Unit unit_ = Amount::Unit::number;
  std::vector<Line> lines_;
  std::vector<End> ends_;
  std::vector<std::pair<Point, std::string>> numbers_;
};

}  // namespace

std::string label_of(const ChartSeries& spec, const std::string& value) {
  const LessonPicture::Entry& entry = spec.entry;
  std::string text = entry.line.text;
  if (text.empty() && spec.form == ChartSeries::Form::faults) return tr("fault");
  for (const std::string* other : {&spec.value, &entry.label, &entry.line.shown_if})
    if (text.empty()) text = *other;
  if (text.empty()) return std::string(name_of(entry.record));
  const std::size_t place = text.find("{}");
  if (place == std::string::npos) return text;
  text.replace(place, 2, value);
  text.erase(0, text.find_first_not_of(' '));
  return text.erase(text.find_last_not_of(" :") + 1);
}

Type label_type(const ChartSeries& spec, const Row& row, ImU32 colour) {
  const bool large = row.box.size().y >= 100 && row.box.size().x >= 460;
  return {colour, large ? 14 : 12, spec.form != ChartSeries::Form::limit};
}

void paint_row(Canvas& canvas, const Frame& frame, const Row& row) { RowPainter(canvas, frame, row).paint(); }

}  // namespace netsplit::diagram::chart

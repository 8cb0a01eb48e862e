#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/timeline/health.h"
#include "icons.h"
#include "web/base/format.h"
#include "web/base/render/ground.h"
#include "web/base/time_axis.h"
#include "web/base/words.h"
#include "web/model/futures/future_lanes.h"
#include "web/views/common/withheld_verdict.h"
#include "web/views/panels/transport.h"

namespace netsplit {
namespace {

constexpr float kMarks = 10;  ///< height of the row of marks above the bars
constexpr float kTicks = 14;  ///< height of the row of labels below

constexpr float kLaneText = 8;  ///< between a branch's line and its label

constexpr float kBurst = 6;  ///< Faults closer than this many pixels share one mark.

/// Maps times to positions on the track.
struct Track {
  Rect rect;
  Duration span{};
  Time horizon = kForever;  ///< Nothing after it is shown.

  float x(Time t) const {
    const double share = static_cast<double>(t.count()) / static_cast<double>(std::max<std::int64_t>(1, span.count()));
    return rect.min.x + rect.width() * static_cast<float>(std::clamp(share, 0.0, 1.0));
  }
  Time at(float pixel) const {
    const double share = std::clamp((pixel - rect.min.x) / std::max(1.0f, rect.width()), 0.0f, 1.0f);
    return Time{static_cast<std::int64_t>(share * static_cast<double>(span.count()))};
  }
};

/// Sums the bins that a pixel column covers; a bin wider than a column is spread over its columns.
RunIndex::Bin column(const RunIndex& index, Time from, Time to) {
  const Duration width = index.bin_width();
  const auto bins = index.bins();
  const auto first = static_cast<std::size_t>(from / width);
  const auto last = std::max(first + 1, static_cast<std::size_t>(to / width));
  RunIndex::Bin sum;
  for (std::size_t i = first; i < std::min(last, bins.size()); ++i) {
    sum.events += bins[i].events;
    sum.dropped += bins[i].dropped;
  }
  return sum;
}

float bar_height(std::uint32_t count, std::uint32_t most, float room) {
  if (count == 0) return 0;
  const float share = std::log2(1.0f + static_cast<float>(count)) / std::log2(1.0f + static_cast<float>(most));
  return std::max(1.0f, share * room);
}

constexpr float kColumn = 3;

std::vector<RunIndex::Bin> columns_of(const RunIndex& index, const Track& track) {
  std::vector<RunIndex::Bin> sums;
  for (float x = track.rect.min.x; x + kColumn <= track.rect.max.x && track.at(x) <= track.horizon; x += kColumn)
    sums.push_back(column(index, track.at(x), track.at(x + kColumn)));
  return sums;
}

/// A stretch of the track in which health has a period.
struct HealthBand {
  float from = 0;
  float to = 0;
};

HealthBand band_of(const RunHealth& health, const HealthPeriod& period, const Track& track) {
  constexpr float kThinnest = 2;
  const float from = track.x(period.from);
  return {from, std::max(track.x(std::min(track.horizon, period.ongoing ? std::max(period.to, health.at) : period.to)),
                         from + kThinnest)};
}

/// The bands of the alarms, or of the periods that are no alarm, from left to right. Those that overlap are joined.
std::vector<HealthBand> health_bands(const RunHealth* health, const Track& track, bool alarms) {
  std::vector<HealthBand> bands;
  if (!health) return bands;
  for (const HealthPeriod& period : health->periods) {
    if (period.alarm != alarms || period.from >= track.horizon) continue;
    const HealthBand band = band_of(*health, period, track);
    if (!bands.empty() && band.from <= bands.back().to)
      bands.back().to = std::max(bands.back().to, band.to);
    else
      bands.push_back(band);
  }
  return bands;
}

/// The worst period at this position; null if there is none.
const HealthPeriod* period_at(const RunHealth* health, const Track& track, float x) {
  const HealthPeriod* found = nullptr;
  if (!health || track.horizon != kForever) return found;
  for (const HealthPeriod& period : health->periods) {
    const HealthBand band = band_of(*health, period, track);
    if (x < band.from || x > band.to) continue;
    if (!found || std::pair(period.alarm, period.severity) > std::pair(found->alarm, found->severity)) found = &period;
  }
  return found;
}

const RunHealth* shown_health(const PanelContext& context) {
  return context.lesson.picture() ? nullptr : context.verdict.health;
}

/// An alarm is a red area with a thick base. A disruption that is no alarm is a thin amber line.
void draw_health_bands(const PanelContext& context, const Track& track) {
  ImDrawList& out = *ImGui::GetWindowDrawList();
  for (const bool alarms : {false, true}) {
    const ImU32 ink = context.ui.theme.tone(alarms ? Tone::bad : Tone::waiting);
    int number = 0;
    for (const HealthBand& band : health_bands(shown_health(context), track, alarms)) {
      const ImVec2 min{band.from, track.rect.min.y};
      const ImVec2 max{band.to, track.rect.max.y};
      if (alarms) out.AddRectFilled(min, max, faded(ink, 0.3f));
      out.AddRectFilled({min.x, max.y - (alarms ? 6.0f : 3.0f)}, max, ink);
      context.ui.log.add(fmt::format("scrubber.{}.{}", alarms ? "alarm" : "disruption", ++number), min, max);
    }
  }
}

/// Draws the run being computed, as far as it has got, as a line over the open run's bars.
void draw_pending_run(const PanelContext& context, const Track& track, const std::vector<RunIndex::Bin>& columns,
                      std::uint32_t most, Time reached) {
  ImDrawList& out = *ImGui::GetWindowDrawList();
  const auto draw_line = [&](std::uint32_t RunIndex::Bin::*count, ImU32 ink) {
    for (std::size_t i = 0; i < columns.size(); ++i) {
      const float x = track.rect.min.x + kColumn * static_cast<float>(i);
      if (track.at(x) > reached) break;
      out.PathLineTo({x + kColumn / 2, track.rect.max.y - bar_height(columns[i].*count, most, track.rect.height())});
    }
    out.PathStroke(ink, 0, 1.5f);
  };
  draw_line(&RunIndex::Bin::dropped, context.colours().muted);
  draw_line(&RunIndex::Bin::events, context.colours().text);
  context.ui.log.add("scrubber.coming", track.rect.min, {track.x(reached), track.rect.max.y});
}

/// The bars count events, and their grey part the lost messages. Those are not red, because users often do not notice them.
void draw_bars(const PanelContext& context, const Track& track, Time now) {
  ImDrawList& out = *ImGui::GetWindowDrawList();
  const std::vector<RunIndex::Bin> sums = columns_of(context.index, track);
  const auto behind = context.futures.behind();
  const bool coming = behind && behind->number > 0;
  const std::vector<RunIndex::Bin> others =
      coming ? columns_of(behind->run.index, track) : std::vector<RunIndex::Bin>();
  std::uint32_t most = 8;
  for (const RunIndex::Bin& sum : sums) most = std::max(most, sum.events);
  for (const RunIndex::Bin& sum : others) most = std::max(most, sum.events);
  const float room = track.rect.height();
  const std::vector<HealthBand> alarms = health_bands(shown_health(context), track, true);
  auto alarm = alarms.begin();
  for (std::size_t i = 0; i < sums.size(); ++i) {
    const RunIndex::Bin& sum = sums[i];
    if (sum.events == 0) continue;
    const float x = track.rect.min.x + kColumn * static_cast<float>(i);
    const bool past = track.at(x) <= now;
    const float height = bar_height(sum.events, most, room);
    while (alarm != alarms.end() && alarm->to < x + 1) ++alarm;
    const bool alarmed = alarm != alarms.end() && alarm->from <= x + 1;
    const ImU32 hue = alarmed ? context.ui.theme.tone(Tone::bad) : context.colours().accent;
    const ImU32 ink = past ? mixed(context.colours().faint, hue, alarmed ? 0.8f : 0.45f) : context.colours().faint;
    out.AddRectFilled({x, track.rect.max.y - height}, {x + kColumn - 1, track.rect.max.y},
                      past ? ink : faded(ink, 0.75f));
    if (sum.dropped) {
      const float lost = std::min(height, bar_height(sum.dropped, most, room));
      out.AddRectFilled({x, track.rect.max.y - lost}, {x + kColumn - 1, track.rect.max.y},
                        faded(context.colours().muted, past ? 0.9f : 0.5f));
    }
  }
  if (coming) draw_pending_run(context, track, others, most, behind->run.timeline->furthest());
}

void draw_mark(const PanelContext& context, ImDrawList& out, ImVec2 at, RecordKind kind) {
  const Theme& theme = context.ui.theme;
  if (kind == RecordKind::violated) {
    const ImU32 ink = theme.tone(Tone::bad);
    out.AddTriangleFilled({at.x, at.y - 5}, {at.x + 5, at.y + 4}, {at.x - 5, at.y + 4}, ink);
  } else if (kind == RecordKind::restarted || kind == RecordKind::resumed || kind == RecordKind::created) {
    out.AddCircle(at, 3.5f, theme.tone(Tone::good), 16, 1.5f);
  } else {
    out.AddQuadFilled({at.x, at.y - 4.5f}, {at.x + 4.5f, at.y}, {at.x, at.y + 4.5f}, {at.x - 4.5f, at.y},
                      theme.tone(Tone::waiting));
  }
}

/// Draws the marks; returns the one under the mouse, if any.
const RunIndex::Mark* draw_marks(const PanelContext& context, const Track& track, float y) {
  ImDrawList& out = *ImGui::GetWindowDrawList();
  const RunIndex::Mark* near = nullptr;
  const ImVec2 mouse = ImGui::GetIO().MousePos;
  float last = -100;
  const bool withheld = withholds_verdict(context);
  for (const RunIndex::Mark& mark : context.index.marks()) {
    if (mark.at > track.horizon) continue;
    const float x = track.x(mark.at);
    if (mark.kind == RecordKind::violated ? withheld : x - last < kBurst) continue;
    last = x;
    draw_mark(context, out, {x, y}, mark.kind);
    if (std::abs(mouse.x - x) < 6 && std::abs(mouse.y - y) < 10) near = &mark;
  }
  return near;
}

/// Draws the scenario's future commands as hollow marks.
const ScriptedCommand* draw_plans(const PanelContext& context, const Track& track, float y) {
  ImDrawList& out = *ImGui::GetWindowDrawList();
  const ScriptedCommand* near = nullptr;
  const ImVec2 mouse = ImGui::GetIO().MousePos;
  float last = -100;
  for (const ScriptedCommand& planned : context.scenario.spec.script) {
    const float x = track.x(planned.at);
    if (planned.at > track.horizon || planned.at <= context.timeline.furthest() || std::abs(x - last) < kBurst)
      continue;
    last = x;
    out.AddQuad({x, y - 4.5f}, {x + 4.5f, y}, {x, y + 4.5f}, {x - 4.5f, y}, context.ui.theme.tone(Tone::waiting), 1.2f);
    if (std::abs(mouse.x - x) < 6 && std::abs(mouse.y - y) < 10) near = &planned;
  }
  return near;
}

void draw_ticks(const PanelContext& context, const Track& track, float y) {
  ImDrawList& out = *ImGui::GetWindowDrawList();
  const int most = std::max(2, static_cast<int>(track.rect.width() / 110));
  Duration step = tick_step(track.span, most);
  // With 0 as its only label, the scrubber would have no scale.
  if (step > track.span) step = tick_step(track.span, most + 1);
  for (Time t{}; t <= track.span; t += step) {
    const float x = context.ui.theme.snap(track.x(t));
    out.AddRectFilled({x, track.rect.max.y}, {x + context.ui.theme.hairline(), track.rect.max.y + 4},
                      context.colours().faint);
    const std::string label = tick_label(t, step);
    const float width = text_width(context.fonts().regular12, label);
    const float left = std::clamp(x - width / 2, track.rect.min.x, track.rect.max.x - width);
    // The label needs a background, because a branch's line may pass behind it.
    out.AddRectFilled({left - 2, y + 1}, {left + width + 2, y + 14}, context.colours().surface);
    draw_text(out, context.fonts().regular12, {std::round(left), y}, context.colours().muted, label);
    context.ui.log.add("scrubber.tick." + label, {left, y}, {left + width, y + kTicks});
  }
}

/// Shades the part of the run where only landmarks are kept, and the part that is not simulated yet.
void draw_ground(const PanelContext& context, const Track& track) {
  ImDrawList& out = *ImGui::GetWindowDrawList();
  const float edge = track.x(context.timeline.furthest());
  fill_ground(out, track.rect.min, track.rect.max, context.colours().background);
  out.AddRectFilled({edge, track.rect.max.y - context.ui.theme.hairline()}, track.rect.max, context.colours().faint);
  out.AddRectFilled({track.rect.min.x, track.rect.max.y - 1}, {edge, track.rect.max.y}, context.colours().accent);
  const Recorder& recorder = context.timeline.recorder();
  if (recorder.detailed_from() == 0) return;
  const Record* first = recorder.find(recorder.detailed_from());
  if (!first) return;
  const float x = track.x(first->time);
  for (float at = track.rect.min.x; at < x; at += 6) {
    out.AddLine({at, track.rect.max.y}, {std::min(at + 6, x), track.rect.min.y}, faded(context.colours().muted, 0.35f));
  }
}

void draw_playhead(const PanelContext& context, const Track& track, Time now) {
  ImDrawList& out = *ImGui::GetWindowDrawList();
  const Palette& p = context.colours();
  const float edge = context.ui.theme.snap(track.x(context.timeline.furthest()));
  if (!context.timeline.at_live_edge()) {
    out.AddRectFilled({edge, track.rect.min.y}, {edge + 1, track.rect.max.y}, context.ui.theme.tone(Tone::active));
  }
  const float x = context.ui.theme.snap(track.x(now));
  out.AddRectFilled({x - 1, track.rect.min.y - 4}, {x + 1, track.rect.max.y + 2}, p.text);
  out.AddCircleFilled({x, track.rect.min.y - 4}, 5, p.text, 20);
}

std::string health_words_of(const HealthPeriod& period) {
  if (!period.alarm) return trf("No alarm: {}", period_text(period));
  return period.severity == Severity::down ? trf("Down: {}", period_text(period))
                                           : trf("Degraded: {}", period_text(period));
}

void hover_tooltip(const PanelContext& context, const Track& track, const RunIndex::Mark* mark,
                   const ScriptedCommand* plan) {
  if (!ImGui::IsItemHovered()) return;
  const Time at = track.at(ImGui::GetIO().MousePos.x);
  if (at > track.horizon) return;
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, ImVec2(10, 7));
  if (ImGui::BeginTooltip()) {
    if (plan) {
      paragraph(context.ui, context.fonts().semibold14, context.colours().text,
                tr("Planned: ") + tell(context.timeline, plan->command));
    }
    const Record* record = mark ? context.timeline.recorder().find(mark->record) : nullptr;
    if (record)
      paragraph(context.ui, context.fonts().semibold14, context.colours().text, tell_whole(context.world(), *record));
    paragraph(context.ui, context.fonts().mono12, context.colours().text,
              format_moment(record ? record->time
                            : plan ? plan->at
                                   : at));
    if (const HealthPeriod* period = period_at(shown_health(context), track, ImGui::GetIO().MousePos.x))
      paragraph(context.ui, context.fonts().regular14, context.ui.theme.tone(period->alarm ? Tone::bad : Tone::waiting),
                health_words_of(*period));
    const RunIndex::Bin bin = column(context.index, at, at + context.index.bin_width());
    std::string text =
        bin.events == 1 ? tr("1 event around here") : trf("{} events around here", format_count(bin.events));
    if (bin.dropped)
      text += bin.dropped == 1 ? tr(", 1 message lost") : trf(", {} messages lost", format_count(bin.dropped));
    if (at > context.timeline.furthest()) text = tr("Not simulated yet: click to run to this moment");
    const Record* first = context.timeline.recorder().find(context.timeline.recorder().detailed_from());
    if (context.timeline.recorder().detailed_from() > 0 && first && at < first->time) {
      text = tr("The memory for events is full: only faults and notes are kept here");
    }
    paragraph(context.ui, context.fonts().regular12, context.colours().muted, text);
    ImGui::EndTooltip();
  }
  ImGui::PopStyleVar();
}

/// Draws a line that leaves the timeline where a branch diverges. Pressing it opens the branch on a second stage.
void draw_lane(const PanelContext& context, const Track& track, const FutureLane& lane, Rect row) {
  ImGui::SetCursorScreenPos(row.min);
  const std::string id = "future." + lane.id;
  if (ImGui::InvisibleButton(id.c_str(), {row.width(), row.height()})) context.ask(request::LayBeside{lane.id});
  const bool strong = ImGui::IsItemHovered() || lane.beside;
  ImDrawList& out = *ImGui::GetWindowDrawList();
  const ImU32 ink = lane.beside ? context.colours().accent : context.colours().muted;
  const float y = std::round((row.min.y + row.max.y) / 2);
  const float from = track.x(lane.from);
  const float to = std::max(track.x(lane.to), from + 6);
  const float bend = std::min(8.0f, to - from);
  out.PathLineTo({from, track.rect.max.y});
  out.PathLineTo({from, y - bend});
  out.PathBezierQuadraticCurveTo({from, y}, {from + bend, y});
  out.PathLineTo({to, y});
  out.PathStroke(ink, 0, strong ? 2.5f : 1.5f);
  out.AddCircleFilled({from, track.rect.max.y}, 3, ink, 12);
  out.AddCircleFilled({to, y}, 3, ink, 12);
  const float width = text_width(context.fonts().regular12, lane.words);
  // The label goes beside the line if there is room, otherwise on it.
  float left = to + kLaneText;
  if (left + width > row.max.x) left = from - kLaneText - width;
  if (left < row.min.x) {
    left = std::min(from + 2 * bend, std::max(row.min.x, row.max.x - width - kLaneText));
    out.AddRectFilled({left - 4, y - 8}, {std::min(left + width + 4, row.max.x), y + 8}, context.colours().surface);
  }
  draw_text_cut(out, context.fonts().regular12, {left, y - 8}, row.max.x - left,
                strong ? context.colours().text : context.colours().muted, lane.words);
  focus_ring(context.ui, row.min, row.max, 3);
  context.ui.log.add(id, row.min, row.max);
  tooltip(context.ui, lane.beside ? tr("Hide it") : tr("Show this future beside the current run"));
}

}  // namespace

void draw_scrubber(const PanelContext& context, Rect rect) {
  const Time now = context.world().now();
  const float lane = context.phone ? kFutureLanePhone : kFutureLane;
  const std::vector<FutureLane> lanes =
      future_lanes(context.timeline, context.futures, context.phone ? 1 : kMostFutureLanes);
  const float bottom = rect.max.y;
  if (context.panes.futures > 0) rect.max.y -= lane * static_cast<float>(context.panes.futures);
  Track track{
      {{rect.min.x + 8, rect.min.y + kMarks}, {rect.max.x - 8, rect.max.y - kTicks}},
      scrubber_span(std::max(context.timeline.furthest(), now), last_planned(context.scenario), context.scenario.until),
      context.lesson.hides_future() ? now : kForever};
  ImGui::SetCursorScreenPos(rect.min);
  ImGui::InvisibleButton("scrubber", {rect.width(), rect.height()});
  const bool active = ImGui::IsItemActive();
  draw_ground(context, track);
  draw_bars(context, track, now);
  draw_health_bands(context, track);
  draw_playhead(context, track, now);
  const RunIndex::Mark* mark = draw_marks(context, track, rect.min.y + kMarks / 2);
  const ScriptedCommand* plan = draw_plans(context, track, rect.min.y + kMarks / 2);
  if (ImGui::IsItemActivated() && mark) {
    context.selection.record(mark->record);
    context.ask(request::SeekRecord{mark->record});
  } else if (active && !mark && (ImGui::IsItemActivated() || ImGui::GetIO().MouseDelta.x != 0)) {
    // Seek only when the pointer moves: the scale grows with the run, so a resting pointer would seek ever later.
    context.ask(request::Seek{track.at(ImGui::GetIO().MousePos.x)});
  }
  hover_tooltip(context, track, mark, plan);
  context.ui.log.add("scrubber", track.rect.min, track.rect.max);
  for (std::size_t i = 0; i < std::min(lanes.size(), context.panes.futures); ++i) {
    const float y = rect.max.y + lane * static_cast<float>(i);
    draw_lane(context, track, lanes[i], {{rect.min.x, y}, {rect.max.x, std::min(y + lane, bottom)}});
  }
  draw_ticks(context, track, track.rect.max.y + 3);
}

}  // namespace netsplit

#include "web/views/state/run_lanes.h"

#include <algorithm>
#include <cmath>

#include "core/search/record_words.h"
#include "web/base/format.h"
#include "web/base/time_axis.h"
#include "web/base/words.h"

namespace netsplit {
namespace {

using search::SideRun;

constexpr float kAroundLanes = 16;
constexpr std::size_t kMostNodes = 10;

}  // namespace

std::string tell_of(const SideRun& run, const Record& record) {
  if (record.kind == RecordKind::command)
    if (const auto command = search::command_of(record, run.scenario(), run.trial().run()))
      return tell(run.world(), run.recorder(), *command);
  return tell_whole(run.world(), record);
}

/// Both lanes show the same nodes: those with notable events in either run. If there are many, only events after the
/// divergence count.
void RunLanes::choose_nodes(const Runs& runs) {
  const std::size_t known =
      runs.left.notable().size() + runs.right.notable().size() + (runs.difference.found() ? 1 : 0);
  if (known == known_ && !nodes_.empty()) return;
  known_ = known;
  struct Candidate {
    std::string name;
    bool told = false;
    bool told_later = false;
  };
  std::vector<Candidate> all;
  for (const SideRun* run : {&runs.left, &runs.right}) {
    const auto& hosts = run->world().hosts();
    std::vector<std::size_t> places;
    for (const HostSpec& host : hosts) {
      auto at = std::find_if(all.begin(), all.end(), [&](const Candidate& c) { return c.name == host.name; });
      places.push_back(static_cast<std::size_t>(at - all.begin()));
      if (at == all.end()) all.push_back({host.name});
    }
    for (const RecordId id : run->notable()) {
      const Record* r = run->recorder().find(id);
      if (!r || index_of(r->node) >= places.size()) continue;
      Candidate& c = all[places[index_of(r->node)]];
      c.told = true;
      c.told_later = c.told_later || (runs.difference.found() && id >= runs.difference.common());
    }
  }
  const auto count = [&](bool Candidate::*what) {
    return static_cast<std::size_t>(std::count_if(all.begin(), all.end(), [&](const Candidate& c) { return c.*what; }));
  };
  const bool any = count(&Candidate::told) > 0;
  const bool later = count(&Candidate::told) > kMostNodes && count(&Candidate::told_later) > 0;
  nodes_.clear();
  for (const Candidate& c : all)
    if (nodes_.size() < kMostNodes && (later ? c.told_later : c.told || !any)) nodes_.push_back(c.name);
  left_out_ = all.size() - nodes_.size();
}

/// A heading, which also has the events of nodes without a line, and the lines. Until `same_until`, the run only repeats the other.
void RunLanes::add_run(const SideRun& run, std::string_view title, bool is_shown, Time same_until,
                       TimelinePane::Content& content) const {
  using diagram::timeline::Line;
  constexpr int kSteps = 190;
  const TimeWindow& window = pane_.window();
  const Duration step = window.span() / kSteps;
  const std::size_t heading = content.lines.size();
  content.lines.emplace_back(Line{.name = std::string(title), .is_heading = true});
  for (const std::string& name : nodes_) {
    const NodeId node = run.world().find(name);
    Line line{name, is_shown ? node : kNobody};
    if (node == kNobody) {
      line.state.set(Time{}, HostState::absent);
    } else {
      const auto& periods = run.periods(node);
      const auto later =
          std::partition_point(periods.begin(), periods.end(), [&](const auto& p) { return p.from < window.from(); });
      const auto add = [&](const SideRun::Period& period) {
        const auto& [word, tone] = period.standing;
        line.value.set(period.from, {tone == Tone::plain ? "" : std::string(word), tone});
      };
      if (later != periods.begin()) add(*(later - 1));
      for_each_spaced(
          periods, window.from(), window.to(), step, [](const auto& period) { return period.from; }, add);
      line.value.set(std::max(run.reached(), run.world().now()) + Duration{1}, {});
    }
    content.lines.emplace_back(std::move(line));
  }
  const auto time_of = [&](RecordId id) {
    const Record* r = run.recorder().find(id);
    return r ? r->time : Time{};
  };
  for_each_spaced(run.notable(), window.from(), window.to(), step, time_of, [&](RecordId id) {
    const Record* r = run.recorder().find(id);
    if (!r) return;
    auto& event = content.events.emplace_back(event_of(run.world(), id, *r));
    const auto row = std::find(nodes_.begin(), nodes_.end(), node_name(run.world(), r->node));
    event.node = node_id(heading + (row == nodes_.end() ? 0 : static_cast<std::size_t>(row - nodes_.begin()) + 1));
    event.sentence = tell_of(run, *r);
    if (r->time < same_until) event.emphasis = diagram::timeline::Emphasis::faint;
  });
}

void RunLanes::draw(const PanelContext& context, const Runs& runs) {
  constexpr float kReach = 9;
  choose_nodes(runs);
  const Time furthest = std::max(runs.left.reached(), runs.right.reached());
  pane_.window().follow(scrubber_span(furthest, Time{}, std::max(furthest, context.scenario.until)),
                        context.world().now());
  const ImVec2 origin = ImGui::GetCursorScreenPos();
  const std::size_t rows = nodes_.size() + 1;
  const Point size{ImGui::GetContentRegionAvail().x,
                   2 * kPitch * static_cast<float>(rows) + diagram::timeline::kAxisHeight};
  if (size.x < 120) return;
  draw_zoom_tools(context, pane_.window(), "runs", origin.x + size.x - 4, origin.y - 32);
  pane_.take_pointer(
      context, {{origin.x + kAroundLanes, origin.y}, {origin.x + size.x - kAroundLanes, origin.y + size.y}}, 2 * rows);
  const Time parted = runs.difference.found() ? runs.difference.at() : kForever;
  TimelinePane::Content content;
  add_run(runs.left, tr("This run"), true, Time{}, content);
  add_run(runs.right, runs.right_title, false, parted, content);
  content.stamps.push_back({kNobody, parted, {tr("first difference"), Tone::active}});
  const auto clicked =
      pane_.paint(context, content, furthest, [](const TimelinePane::Pick& pick) { return pick.sentence; });
  const bool is_parting_in_sight = parted >= pane_.window().from() && parted <= pane_.window().to();
  const float parting = is_parting_in_sight ? pane_.track().x(parted) : -kReach;
  if (is_parting_in_sight)
    context.ui.log.add("runs.line", {parting - 1, pane_.plot().min.y}, {parting + 1, pane_.plot().max.y});
  // A click seeks to that time. On a mark of this run, it seeks to that exact event.
  if (clicked && index_of(clicked->node) < rows && clicked->record < context.timeline.recorder().end()) {
    context.selection.record(clicked->record);
    context.ask(request::SeekRecord{clicked->record});
  } else if (clicked) {
    context.ask(request::Seek{std::abs(pane_.track().x(clicked->at) - parting) < kReach ? parted : clicked->at});
  }
  ImGui::SetCursorScreenPos(origin);
  ImGui::Dummy({size.x, size.y + 6});
  if (left_out_ == 0) return;
  ImGui::SetCursorPosX(kAroundLanes);
  paragraph(context.ui, context.fonts().regular12, context.colours().muted,
            trf("{} more nodes are not shown.", format_count(left_out_)));
}

}  // namespace netsplit

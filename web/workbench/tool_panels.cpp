#include "web/workbench/tool_panels.h"

#include <cassert>

#include "core/protocols/console_of.h"
#include "web/base/words.h"
#include "web/model/draw/design_words.h"
#include "web/model/mesh_lanes.h"
#include "web/views/aws/aws_view.h"
#include "web/views/common/withheld_verdict.h"
#include "web/views/dashboard/dashboard_view.h"
#include "web/views/draw/design_strip.h"
#include "web/views/explore/explore_view.h"
#include "web/views/history/history.h"
#include "web/views/incident/incident_panel.h"
#include "web/views/lab/lab_view.h"
#include "web/views/mesh/mesh_view.h"
#include "web/views/plots/plots.h"
#include "web/views/spacetime/spacetime_view.h"
#include "web/views/state/state.h"
#include "web/views/sweep/sweep_view.h"
#include "web/views/tabs/console.h"
#include "web/views/tabs/events.h"
#include "web/views/tabs/history.h"
#include "web/views/tabs/why.h"
#include "web/views/trace_search/trace_search_view.h"

namespace netsplit {
namespace {

/// A view without state.
class PlainView final : public View {
 public:
  using Draw = void (*)(const PanelContext&);
  explicit PlainView(Draw how) : draw_(how) {}
  void draw(const PanelContext& context) override { draw_(context); }

 private:
  Draw draw_;
};

}  // namespace

ToolPanels::ToolPanels(Platform& platform, const AppOptions& options)
    : ScreenTools(platform), options_(options), window_(std::make_shared<TimeWindow>()) {
  for (const ViewName& name : view_names()) views_[name.id] = make_view(name.id);
}

std::unique_ptr<View> ToolPanels::make_view(std::string_view id) const {
  if (id == "events") return std::make_unique<EventsPanel>();
  if (id == kMeshView) return std::make_unique<MeshView>();
  if (id == kAwsView) return std::make_unique<AwsView>();
  if (id == "spacetime") return std::make_unique<SpaceTimeView>();
  if (id == "history") return std::make_unique<HistoryView>(window_);
  if (id == kTracesView) return std::make_unique<TraceSearchView>();
  if (id == "plots") return std::make_unique<PlotsView>(window_);
  if (id == kDashboardView) return std::make_unique<DashboardView>();
  if (id == "state") return std::make_unique<StateView>();
  if (id == "sweep") return std::make_unique<SweepView>();
  if (id == "explore") return std::make_unique<ExploreView>();
  if (id == kWhyView) return std::make_unique<WhyView>();
  if (id == "faults") return std::make_unique<PlainView>(draw_faults);
  if (id == kConsoleView) return std::make_unique<ConsoleView>();
  assert(id == kLabView);
  return std::make_unique<LabView>();
}

void ToolPanels::renew_view(std::string_view id) { views_.at(id) = make_view(id); }

AwsView& ToolPanels::aws_view() const { return static_cast<AwsView&>(*slot_of(kAwsView)); }

DashboardView& ToolPanels::dashboard_view() const { return static_cast<DashboardView&>(*slot_of(kDashboardView)); }

/// The lab has a tab if something is compared, the console, the mesh and the cloud if the scenario has one, and the dashboard if it has
/// monitoring.
bool ToolPanels::has_tab(std::string_view id, const PanelContext& context) const {
  const Scenario& scenario = context.scenario;
  if (id == kDashboardView) return !metrics_stores(context.world()).empty();
  if (id == kMeshView) return mesh_reader_of(context.world()) != nullptr;
  if (id == kAwsView) return cloud_reader_of(context.world()) != nullptr;
  if (id == kConsoleView) return console_of(scenario.spec.hosts) != nullptr;
  return id != kLabView || is_lab(scenario.document());
}

void ToolPanels::begin_step(std::string_view id, std::string_view part) {
  const bool of_trace = id == kTracesView && !part.empty();
  if (id == kDashboardView || is_map(id) || of_trace) view(id).choose(part);
  static_cast<TraceSearchView&>(view(kTracesView)).illustrates_step = of_trace;
}

std::string_view ToolPanels::files_in(std::string_view id) const {
  if (id == kAwsView && aws_view().shows_files()) return tr("Your AWS files");
  return id == kDashboardView && dashboard_view().shows_rules() ? tr("Your alert rules") : "";
}

bool ToolPanels::holds_aws_files() const { return !aws_view().files().empty(); }

float ToolPanels::strip_height(const Ui& ui) const { return design_strip_height(ui) + level_banner_.height(); }

std::string ToolPanels::draw_strip(const PanelContext& context, Rect rect, std::string_view view) {
  const Design::Shown shown{context.scenario, context.world(),        context.timeline,
                            context.index,    context.verdict.health, is_catching_up(context)};
  if (design_.follow(shown)) context.ask(request::Work{});
  if (context.scenario.challenge) drawing_.level.checks = level_watch_.checks(shown, design_.figures(), drawing_);
  draw_design_strip(context, drawing_, design_, level_banner_, rect, view);
  return design_in_words(design_, context.world()) +
         (context.scenario.challenge ? ' ' + level_in_words(context.scenario, drawing_) : "");
}

bool ToolPanels::draw_in_place_of_lesson(const PanelContext& context) {
  if (context.incident)
    draw_incident_panel(context);
  else if (drawing_.on())
    draw_panel_.draw(context);
  return context.incident || drawing_.on();
}

bool ToolPanels::draw_in_place_of_stage(const PanelContext& context, Rect rect) {
  return context.incident && draw_incident_look(context, rect);
}

Rect ToolPanels::draw_compared(const PanelContext& context, Rect rect, double now, const Stage& own) {
  const SecondStage::Halves halves = SecondStage::divide(rect);
  const Rect left = SecondStage::draw_head(context, halves.own, false);
  const Rect other = SecondStage::draw_head(context, halves.other, true);
  second_.draw(context, *context.futures.beside(), other, {now, options_.reduced_motion}, own);
  return left;
}

void ToolPanels::context_lost() { second_.context_lost(); }

}  // namespace netsplit

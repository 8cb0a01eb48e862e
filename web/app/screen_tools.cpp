#include "web/app/screen_tools.h"

#include "web/base/words.h"
#include "web/model/view_ids.h"

namespace netsplit {

std::vector<ViewName> view_names() {
  return {{"events", tr("Events")},        {kMeshView, tr("Mesh")},           {kAwsView, "AWS"},
          {"spacetime", tr("Space-time")}, {"history", tr("History")},        {kTracesView, tr("Traces")},
          {"plots", tr("Plots")},          {kDashboardView, tr("Dashboard")}, {"state", tr("State")},
          {"sweep", tr("Sweep")},          {"explore", tr("Explore")},        {kWhyView, tr("Why")},
          {"faults", tr("Faults")},        {kConsoleView, "kubectl"},         {kLabView, tr("Side by side")}};
}

void AbsentView::draw(const PanelContext& context) {
  platform_.need_workbench();
  paragraph(context.ui, context.fonts().regular14, context.colours().muted,
            tr("This view opens as soon as it has been loaded."));
}

}  // namespace netsplit

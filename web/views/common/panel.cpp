#include "web/views/common/panel.h"

#include <utility>
#include "web/model/figure/figure_player.h"
#include "web/model/incident/incident_game.h"

namespace netsplit {

void PanelContext::ask(Request&& request) const { requests.push_back(std::move(request)); }

PanelContext PanelContext::with_theme(const Theme& theme) const {
  return {{theme, ui.log, ui.touch},
          faults,
          timeline,
          scenario,
          index,
          playback,
          verdict,
          judge,
          lesson,
          shrinking,
          sweeper,
          cures,
          futures,
          before,
          selection,
          requests,
          panes,
          phone,
          seeking,
          pointed,
          figure,
          incident};
}

std::shared_ptr<const LessonPicture> PanelContext::picture() const {
  return figure ? figure->picture() : incident ? incident->picture() : lesson.picture();
}

}  // namespace netsplit

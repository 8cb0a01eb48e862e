#include "web/views/common/panel.h"

#include <utility>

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
          futures,
          before,
          selection,
          requests,
          panes,
          phone,
          seeking,
          pointed,
          figure,
          incident,
          activity_picture,
          shrinking,
          sweeper,
          cures};
}

std::shared_ptr<const LessonPicture> PanelContext::picture() const {
  return figure || incident ? activity_picture : lesson.picture();
}

}  // namespace netsplit

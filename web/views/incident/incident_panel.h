#pragma once
#include "web/views/common/panel.h"

// Both require `context.incident`.
namespace netsplit {

/// The downtime, the alert and the moves, or the end of the game. Draws into the current pane.
void draw_incident_panel(const PanelContext& context);
/// The logs, the traces or the changes, in a pane of their own. False where the player looks at the stage.
bool draw_incident_look(const PanelContext& context, Rect rect);

}  // namespace netsplit

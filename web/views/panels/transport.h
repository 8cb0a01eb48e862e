#pragma once
#include "web/views/common/panel.h"

namespace netsplit {

/// Play, step and speed, and the scrubber: the whole run at a glance. In an embed it is all there is beside the stage.
void draw_transport(const PanelContext& context, Rect rect);

/// The run from left to right: how users fared, the moments that mattered, and the moment shown.
void draw_scrubber(const PanelContext& context, Rect rect);

/// In an embed without any controls: a discreet mark in the picture's corner that opens the run in Netsplit.
void draw_open_mark(const PanelContext& context, Rect picture);

}  // namespace netsplit

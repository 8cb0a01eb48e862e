#pragma once
#include <string_view>

#include "web/views/common/panel.h"

namespace netsplit {

/// The verdict as a badge shows it, in the top bar or on the stage.
RunVerdict shown_verdict(const PanelContext& context);

/// Goes to what the verdict is about, and opens Why.
void ask_why(const PanelContext& context, const RunVerdict& verdict);
/// The button that starts or stops shrinking, at the top of `room`. False if no claim is broken, or it does not fit.
bool draw_shrink_button(const PanelContext& context, Rect room, bool at_right);

/// The product's name, the scenario, its verdict, and the actions for the whole run. `other_subject` replaces the scenario and its
/// verdict, while the page shows something that has nothing to do with the run.
void draw_top_bar(const PanelContext& context, Rect rect, std::string_view other_subject, bool has_badge);

}  // namespace netsplit

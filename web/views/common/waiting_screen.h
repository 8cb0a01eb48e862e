#pragma once
#include <string_view>

#include "web/base/widgets/widgets.h"

namespace netsplit {

/// Fills the window with one sentence, in place of a run that the reader must not see yet.
void draw_waiting_screen(const Ui& ui, std::string_view sentence);

}  // namespace netsplit

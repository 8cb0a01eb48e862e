#include "web/app/appearance.h"

#include <algorithm>
#include <utility>

#include "web/base/words.h"

namespace netsplit {

Appearance::Appearance(Session& session) : session_(session) {
  apply_palette(session.theme, session.options.dark);
  if (!session.options.embed) set_text_size(kept_text_size(session.platform));
}

void Appearance::restore(const State& state) {
  apply_palette(session_.theme, state.dark);
  session_.theme.text_percent = state.text_percent;
  own_text_size_ = state.own_text_size;
}

bool Appearance::handle(const Request& asked) {
  return dispatch(
      asked, [&](const request::ToggleTheme&) { apply_palette(session_.theme, !session_.theme.dark); },
      [&](const request::TogglePresenting&) { toggle_presenting(); },
      [&](const request::TextSize& r) {
        if (own_text_size_) return;
        set_text_size(r.percent);
        session_.platform.keep(kTextSizePlace, std::to_string(session_.theme.text_percent));
      });
}

/// Larger text scales everything, so the layout is that of a smaller window.
void Appearance::set_text_size(int percent) {
  session_.theme.text_percent = std::clamp(percent, kTextSizes.front(), kTextSizes.back());
  session_.frames.need();
}

void Appearance::toggle_presenting() {
  if (session_.options.embed) return;
  const bool begins = !own_text_size_;
  session_.screen.present(begins);
  session_.platform.set_full_screen(begins);
  if (!begins) {
    session_.theme.text_percent = *std::exchange(own_text_size_, std::nullopt);
    return;
  }
  own_text_size_ = session_.theme.text_percent;
  session_.tutor.end_first_steps();
  if (!session_.tutor.lesson().active()) session_.tutor.resume();
  session_.notifier.say(tr("Presenting. Page Down and Page Up change the step, and Escape ends it."));
}

/// The largest size at which the window still has room for the lesson beside the stage.
void Appearance::fit_text_to_screen() {
  constexpr ImVec2 kLeastLayout{900, 560};
  constexpr int kStep = 5;
  constexpr int kLargest = 400;
  if (!own_text_size_) return;
  const ImVec2 size = ImGui::GetIO().DisplaySize;
  const float fits =
      std::min(size.x / kLeastLayout.x, size.y / kLeastLayout.y) * static_cast<float>(session_.theme.text_percent);
  // Half a per cent absorbs the rounding of the window's size, which would otherwise switch between two steps.
  const int percent = std::clamp(static_cast<int>(fits + 0.5f) / kStep * kStep, 100, kLargest);
  if (std::exchange(session_.theme.text_percent, percent) != percent) session_.frames.need(2);
}

}  // namespace netsplit

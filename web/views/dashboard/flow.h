#pragma once
#include <algorithm>

#include "web/views/common/panel.h"

namespace netsplit::dashboard {

/// Places controls side by side, and goes on in the next line where there is no room.
class Flow {
 public:
  Flow(const Ui& ui, float height)
      : ui_(ui),
        height_(height),
        at_(ImGui::GetCursorScreenPos()),
        left_(at_.x),
        room_(ImGui::GetContentRegionAvail().x) {}
  ~Flow() {
    ImGui::SetCursorScreenPos({left_, at_.y});
    ImGui::Dummy({1, at_.x > left_ ? ui_.pressable(height_) : 0});
  }
  Flow(const Flow&) = delete;
  Flow& operator=(const Flow&) = delete;

  /// Moves the cursor to the next place of this width.
  void place(float width) {
    if (at_.x > left_ && at_.x + width > left_ + room_ + 0.5f) at_ = {left_, at_.y + ui_.pressable(height_) + 2};
    ImGui::SetCursorScreenPos(at_);
    at_.x += width + kGap;
  }
  bool offer(std::string_view id, ButtonLook look) {
    look.height = height_;
    look.width = std::min(room_, button_width(ui_, look));
    place(look.width);
    return button(ui_, id, look);
  }

  static constexpr float kGap = 4;

 private:
  const Ui& ui_;
  float height_;
  ImVec2 at_;
  float left_;
  float room_;
};

}  // namespace netsplit::dashboard

#pragma once
#include "web/model/why/shrinking.h"
#include "web/views/common/panel.h"

namespace netsplit {

class ShrinkStory final : public ShrinkPanel {
 public:
  explicit ShrinkStory(const Shrinking& shrinking) : shrinking_(shrinking) {}
  bool working() const override { return shrinking_.working(); }
  bool has_story() const override { return shrinking_.story() != nullptr; }
  bool draw(const PanelContext& context) const override;

 private:
  const Shrinking& shrinking_;
};

}  // namespace netsplit

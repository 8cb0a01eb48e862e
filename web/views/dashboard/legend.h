#pragma once
#include <optional>
#include <vector>

#include "web/views/dashboard/panel_painter.h"

namespace netsplit::dashboard {

inline constexpr float kTextRow = 17;

/// The names of a time series' curves, with their values if there is room for all of them.
class Legend {
 public:
  /// It must not outlive `look`.
  Legend(const PanelLook& look, float width, int most_rows);
  float height() const { return kTextRow * static_cast<float>(rows_); }
  /// Returns the curve whose entry is under the pointer.
  std::optional<std::size_t> draw(ImVec2 origin) const;

 private:
  struct Entry {
    std::size_t curve = 0;
    std::string_view name;
    ImVec2 at{};  ///< From the legend's corner.
    float name_width = 0;
    float width = 0;
  };
  /// False if some entry has no room.
  bool lay_out(int most_rows);
  void draw_values(const Entry& entry, ImVec2 at, ImU32 ink) const;

  const PanelLook& look_;
  float width_;
  bool with_values_ = true;
  int rows_ = 1;
  std::vector<Entry> entries_;
};

}  // namespace netsplit::dashboard

#pragma once
#include <optional>
#include <span>
#include <vector>

#include "web/base/geometry.h"

namespace netsplit {

/// A name that wants a place near its mark.
struct LabelWish {
  Point anchor;      ///< the mark's centre
  float radius = 0;  ///< keeps clear of the mark by this
  Point size;
  bool above = false;     ///< above is the best place, not below
  bool must = false;      ///< may move away from its mark, on a leader line, when there is no room beside it
  Point short_size = {};  ///< of a shorter text that will do where there is no room for `size`; empty if there is none
  bool may_leave = true;  ///< Without this, even a name that must be shown gets no leader line.
  bool rather_whole = false;  ///< It moves along its mark before it is shortened.
};

struct PlacedLabel {
  Box box;
  bool leader = false;     ///< so far away that a line to the mark is needed
  bool shortened = false;  ///< It has its `short_size`.
};

/// Places names so that no two overlap, nor a name and an obstacle; earlier wishes come first. No place is nullopt.
/// A name is nearer to its own mark than to any other, including those in `others`, or else gets a leader line.
/// The same input gives the same places.
std::vector<std::optional<PlacedLabel>> place_labels(std::span<const LabelWish> wishes, std::span<const Box> obstacles,
                                                     const Box& pane, std::span<const Point> others = {});

}  // namespace netsplit

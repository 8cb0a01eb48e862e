#pragma once
#include <vector>

#include "core/protocols/application.h"
#include "core/text/json_text.h"
#include "web/model/draw/part_layout.h"

namespace netsplit {

/// An application as the drawing would show it, with callers above those that they call.
struct ApplicationLayout {
  explicit ApplicationLayout(const Application& application);
  JsonText json() const;

  std::vector<Box> boxes;  ///< By workload.
  std::vector<PartLine> calls;
  std::vector<Curve> curves;  ///< By call.
  Box bounds;
};

}  // namespace netsplit

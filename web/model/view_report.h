#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/time.h"

namespace netsplit {

/// A view's id in links and embeds, and the name on its tab.
struct ViewName {
  std::string_view id;
  std::string_view name;
};

/// What a view has found out about the run, for the palette and the text view, which do not draw it.
class ViewReport {
 public:
  virtual ~ViewReport() = default;
  /// Its findings in sentences, for screen readers.
  virtual std::vector<std::string> lines() const { return {}; }
  /// The moment that the view is about, such as the first difference of two runs.
  virtual std::optional<Time> landmark() const { return std::nullopt; }
};

}  // namespace netsplit

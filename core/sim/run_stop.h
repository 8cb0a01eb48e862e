#pragma once
#include <string>
#include <string_view>

#include "core/base/describer.h"
#include "core/base/file_location.h"

namespace netsplit {

/// A role's reason for ending the run: a user's program has failed, or exceeds a budget.
struct RunStop {
  static constexpr std::string_view kName = "run.stop";
  std::string why;  ///< A clause, with the node and the line.
  FileLocation at = {};

  void describe(Describer& d) const { d.text("why", why); }
  bool operator==(const RunStop&) const = default;
};

}  // namespace netsplit

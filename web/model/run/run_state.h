#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.h"
#include "web/model/run/selection.h"

namespace netsplit {

/// The open run as plain values. Lists of commands are those of OpenRun::text_of.
struct RunState {
  struct Change {
    std::string commands;
    std::string what;
  };
  struct Branch {
    std::string commands;
    Time cut_at{};
    Time reached{};
    std::uint64_t hash = 0;
  };

  std::string link;  ///< the scenario, the commands and the moment
  std::vector<Change> done;
  std::vector<Change> undone;
  std::vector<Branch> branches;
  Selection selection;
  bool playing = false;
  std::optional<Time> stop_at;
};

}  // namespace netsplit

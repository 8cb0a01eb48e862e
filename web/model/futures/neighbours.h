#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/timeline/timeline.h"
#include "web/model/run/previous_run.h"

namespace netsplit {

/// A run that is worth laying beside the one on the screen: most differ from it by one decision.
struct Neighbour {
  std::string id;         ///< "branch.0", "before", "hand.2", "script.1", "seed.8"
  std::string words;      ///< "without: Crash s1", "seed 8"
  std::string own_words;  ///< of the run on the screen, to tell the two apart: "with: Crash s1", "seed 7"
};

/// The futures that were cut off, the run that was open before, this one without something that was done to it, and with
/// another seed. `chosen`: the id of the one that is looked at, which is among them as long as there is such a run.
std::vector<Neighbour> neighbours_of(const Timeline& timeline, const Scenario& scenario, const PreviousRun* before,
                                     std::string_view chosen = {});

/// It says which message of its very run it means: in another run that number is another message.
bool names_a_message(const Command& command);

/// What it takes to open one: its scenario is what its text and these options say.
struct OpenNeighbour {
  Scenario scenario;
  LoadOptions how;
  std::vector<PlacedCommand> commands;
  /// So many of them have their very place in it. In a run that goes another way a number of events is another moment: the
  /// others are done at their time.
  std::size_t placed = 0;
  Time reached{};  ///< it is known to have gone so far; 0: it goes as far as the run on the screen
};
/// Nothing when there is none of that id, or no more.
std::optional<OpenNeighbour> open_neighbour(std::string_view id, const Timeline& timeline, const Scenario& scenario,
                                            const PreviousRun* before);

/// What it takes to play one from its start to its end: what is done at its time stands in the script.
struct NeighbourRun {
  Scenario scenario;
  std::vector<PlacedCommand> commands;
  Time reached{};
};
std::optional<NeighbourRun> neighbour_called(std::string_view id, const Timeline& timeline, const Scenario& scenario,
                                             const PreviousRun* before);

}  // namespace netsplit

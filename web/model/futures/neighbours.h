#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/timeline/timeline.h"
#include "web/model/run/previous_run.h"

namespace netsplit {

/// A run worth comparing with the one on the screen. Most differ from it by one decision.
struct Neighbour {
  std::string id;         ///< "branch.0", "before", "hand.2", "script.1", "seed.8"
  std::string words;      ///< Such as: without "s1 crashes"; seed 8
  std::string own_words;  ///< of the run on the screen, to tell the two apart: with "s1 crashes"; seed 7
};

/// The replaced futures, the previously open run, this run without one of its commands, and this run with another seed.
/// The neighbour with the id `chosen` is always included, as long as it exists.
std::vector<Neighbour> neighbours_of(const Timeline& timeline, const Scenario& scenario, const PreviousRun* before,
                                     std::string_view chosen = {});

/// Whether the command names a message by its number, which means another message in another run.
bool names_a_message(const Command& command);

/// What is needed to open a neighbour. Its scenario is loaded from this text with these options.
struct OpenNeighbour {
  Scenario scenario;
  LoadOptions how;
  std::vector<PlacedCommand> commands;
  /// How many of the commands keep their exact position among the events. The others are issued at their time, because
  /// event numbers mean other moments once the run differs.
  std::size_t placed = 0;
  Time reached{};  ///< how far it is known to have run; 0: as far as the run on the screen
};
/// Nothing when no neighbour has that id.
std::optional<OpenNeighbour> open_neighbour(std::string_view id, const Timeline& timeline, const Scenario& scenario,
                                            const PreviousRun* before);

/// What is needed to play a neighbour from start to end. Commands that are issued at their time are part of the script.
struct NeighbourRun {
  Scenario scenario;
  std::vector<PlacedCommand> commands;
  Time reached{};
};
std::optional<NeighbourRun> neighbour_called(std::string_view id, const Timeline& timeline, const Scenario& scenario,
                                             const PreviousRun* before);

}  // namespace netsplit

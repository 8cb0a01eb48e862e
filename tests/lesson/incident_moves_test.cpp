#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "core/lesson/moves.h"

namespace netsplit::incident_moves_test {

using Moves = std::vector<std::size_t>;

TEST_CASE("an attempt finds its actions after they are reordered or reworded", "[incident]") {
  Incident incident;
  for (const char* label : {"Restart", "Roll back", "Scale up"}) incident.actions.emplace_back().label = label;
  const Moves made{1, 5, 4, 6};
  const std::string view = incident_view(incident, made);
  CHECK(incident_moves(incident, view) == made);
  CHECK(incident_moves(incident, "incident/1.5.4.6") == made);
  CHECK(incident_moves(incident, incident_view(incident, {})) == Moves{});
  CHECK_FALSE(incident_moves(incident, "figure/1"));

  Incident reordered = incident;
  std::rotate(reordered.actions.begin(), reordered.actions.begin() + 1, reordered.actions.end());
  CHECK(incident_moves(reordered, view) == Moves{1, 7, 4, 5});
  incident.actions[0].label = "Restart it";
  CHECK(incident_moves(incident, view) == made);
}

}  // namespace netsplit::incident_moves_test

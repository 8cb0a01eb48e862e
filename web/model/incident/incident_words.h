#pragma once
#include <string>
#include <vector>

#include "web/model/incident/incident_game.h"
#include "web/model/lesson/text_elements.h"

namespace netsplit {

/// In whole seconds, so that two times are easy to compare.
std::string seconds_words(Duration time);
std::string move_words(const Incident& incident, lesson::IncidentMove move);
/// How the game stands, in a sentence.
std::string status_words(const IncidentGame& game);
/// The result, the cause and the player's moves, in CommonMark. REQUIRES: the game is over.
std::string debrief_words(const IncidentGame& game);
/// The logs, the traces or the changes, the latest first. Empty where the player looks at the stage.
std::vector<std::string> look_lines(const IncidentGame& game);
/// `picture` is the stage in words.
TextElements incident_elements(const IncidentGame& game, const std::vector<std::string>& picture);

}  // namespace netsplit

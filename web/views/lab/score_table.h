#pragma once
#include <span>
#include <string>

#include "core/timeline/scoreboard.h"
#include "web/views/common/panel.h"

namespace netsplit {

/// The room that the table likes to have.
inline constexpr float kScoreTableWidth = 740;

/// A row for each protocol; where `room` is too narrow for that, a paragraph for each.
void draw_scores(const PanelContext& context, std::span<const Score> scores, float room);

/// A row as a sentence.
std::string score_line(const Score& score);

}  // namespace netsplit

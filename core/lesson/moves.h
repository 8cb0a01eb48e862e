#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/lesson/figure_run.h"
#include "core/link/link.h"
#include "core/scenario/teaching/incident.h"

// What a reader did in a figure or in the game of an incident, as the `view` of a link or an address holds it.
// "incident/1.6_5e0c1a" has the moves, and for an action also a hash of its label, by which it is found if the list is reordered.
// "figure/2.1" has the controls' positions, and "figure/2.1~1x7000000000" adds that control 1 crashed
// its node at that nanosecond; "r" stands for a restart, and "n3" in place of the control for the node with that
// index. Players and the command line work out the run from these alone.
namespace netsplit {

inline constexpr std::string_view kFigureView = "figure";
inline constexpr std::string_view kIncidentView = "incident";

std::string numbered_view(std::string_view name, const std::vector<std::size_t>& numbers);
/// Nothing if it is another view.
std::optional<std::vector<std::size_t>> numbers_of_view(std::string_view name, std::string_view view);
bool is_view_with_moves(std::string_view view);

/// `moves`: as in IncidentMove.
std::string incident_view(const Incident& incident, const std::vector<std::size_t>& moves);
/// An action without an id, or whose label has been reworded, is taken by its position. Nothing if it is another view.
std::optional<std::vector<std::size_t>> incident_moves(const Incident& incident, std::string_view view);

/// Whether the link's hash is that of the run with its moves. Release 1.0 hashed the scenario without them, if at all.
bool has_hash_of_moves(const Link& link);

struct FigureMoves {
  struct NodeChange {
    Time at{};
    std::size_t control = 0;
    bool down = false;
    NodeId node = kNobody;  ///< A node without a control that was tapped. Then `control` means nothing.
  };
  lesson::FigurePositions positions;  ///< One for each control.
  std::vector<NodeChange> changes;    ///< In order of time.
};
/// What the figure lacks is ignored. Nothing if it is another view.
std::optional<FigureMoves> figure_moves(const LiveFigure& figure, std::string_view view);
std::string figure_view(const LiveFigure& figure, const FigureMoves& moves);
/// A crash at this moment for each control that stands at "crashed".
std::vector<FigureMoves::NodeChange> crashes_at(const LiveFigure& figure, const lesson::FigurePositions& positions,
                                                Time at);
/// REQUIRES: the world is that of a figure_run.
Command command_for(const LiveFigure& figure, const FigureMoves::NodeChange& change, const World& world);

}  // namespace netsplit

#include "core/lesson/replay_moves.h"

#include <utility>

#include "core/lesson/incident_play.h"
#include "core/lesson/moves.h"

namespace netsplit::lesson {
namespace {

Source played_source(Scenario run, Link link, const Timeline& timeline, Time end) {
  link.commands = timeline.commands();
  link.at = end;
  if (!link.has_hash()) link.reached = end;
  return {std::move(run), std::move(link)};
}

Expected<Source> play_figure(const Source& source, const LiveFigure& figure, FigureMoves moves) {
  auto loaded = figure_run(source.scenario, figure, moves.positions);
  if (const auto* error = std::get_if<InputError>(&loaded)) return *error;
  Scenario& run = std::get<Scenario>(loaded);
  if (moves.changes.empty()) moves.changes = crashes_at(figure, moves.positions, figure.from);
  Timeline timeline(run.spec, {run.limits(run.until)});
  for (const FigureMoves::NodeChange& change : moves.changes) {
    if (timeline.world().now() < change.at) timeline.seek(change.at);
    timeline.act(command_for(figure, change, timeline.world()));
  }
  const Time end = end_of_loop(figure, run);
  return played_source(std::move(run), *source.link, timeline, end);
}

Expected<Source> play_incident(const Source& source, const Incident& incident, const std::vector<std::size_t>& moves) {
  const auto loaded = incident_run(source.scenario);
  if (const auto* error = std::get_if<InputError>(&loaded)) return *error;
  const Scenario& run = std::get<Scenario>(loaded);
  IncidentTrial trial(run, incident, moves_of(moves));
  while (trial.play().state() == IncidentPlay::State::running) trial.advance();
  return played_source(run, *source.link, trial.timeline(), trial.timeline().world().now());
}

}  // namespace

Expected<Source> with_moves_played(Source source) {
  if (!source.link || !is_view_with_moves(source.link->view)) return source;
  const Link& link = *source.link;
  // The command line of release 1.0 kept the view in links to other runs.
  const bool is_other_run = !link.commands.empty() || (link.has_hash() && !has_hash_of_moves(link));
  const std::string view = is_other_run ? "" : link.view;
  if (const auto figure = figure_of(source.scenario))
    if (auto moves = figure_moves(*figure, view)) return play_figure(source, *figure, *std::move(moves));
  if (const auto incident = incident_of(source.scenario))
    if (const auto moves = incident_moves(*incident, view)) return play_incident(source, *incident, *moves);
  source.link->view.clear();
  return source;
}

}  // namespace netsplit::lesson

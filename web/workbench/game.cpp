#include "web/workbench/game.h"

#include <fmt/format.h>

#include <utility>

#include "core/lesson/moves.h"
#include "web/base/words.h"
#include "web/model/incident/incident_words.h"

namespace netsplit {

bool Game::begin(const Scenario& scenario, std::string_view view, const std::optional<Link>& promised) {
  auto incident = numbers_of_view(kIncidentView, view) ? incident_of(scenario) : std::nullopt;
  const auto moves = incident ? incident_moves(*incident, view) : std::nullopt;
  if (!incident || !moves) return false;
  auto traced = lesson::incident_run(scenario);
  if (const auto* error = std::get_if<InputError>(&traced)) {
    session_.notifier.tell({Tone::bad, tr("This setting does not work here"), error->path, error->message},
                           Notifier::kLong);
    return false;
  }
  session_.activities.forget();
  session_.rerun(std::get<Scenario>(std::move(traced)));
  game_ = std::make_unique<IncidentGame>(scenario, *std::move(incident), session_.run, *moves, promised);
  return true;
}

bool Game::handle(const Request& asked) {
  using What = request::OnCall::What;
  return dispatch(asked, [&](const request::OnCall& r) {
    if (r.what == What::begin) session_.activities.begin(kIncidentView);
    if (r.what == What::move && game_) game_->make(static_cast<lesson::IncidentMove>(r.move));
    if (r.what == What::give_up && game_) game_->give_up();
    session_.sharer.follow_activity();
  });
}

void Game::advance() {
  if (!game_ || session_.sheets.any()) return;
  session_.fails_in(kTheLesson, [&] {
    // New text may bring a scroll bar, and that changes the lines.
    constexpr int kFramesToSettle = 4;
    if (game_->working()) session_.frames.need(kFramesToSettle);
    if (!game_->advance(session_.options.reduced_motion)) return;
    session_.notifier.say(trf("Downtime: {}. {}", seconds_words(game_->play().downtime()), status_words(*game_)));
    keep_result();
    session_.sharer.follow_activity();
  });
}

void Game::keep_result() {
  if (session_.options.embed || game_->is_replay() || game_->play().state() != lesson::IncidentPlay::State::resolved)
    return;
  const std::string place = place_of_incident(game_->scenario().name);
  const std::string kept = session_.platform.kept(place);
  const auto seconds = game_->play().downtime() / 1s;
  if (kept.empty() || seconds < kept_downtime(kept).value_or(0))
    session_.platform.keep(place, fmt::format("1 {}", seconds));
}

void Game::show_in(PanelContext& context) const {
  if (!game_) return;
  context.incident = game_.get();
  context.activity_picture = game_->picture();
}

std::string Game::elements_json(const std::vector<std::string>& picture) const {
  return incident_elements(*game_, picture).done();
}

std::optional<Request> Game::request_for(std::string_view action, std::string_view /*text*/) const {
  using request::OnCall;
  if (action == "incident.share") return request::Show{Sheet::share};
  if (action == "incident.give_up") return OnCall{OnCall::What::give_up};
  if (!action.starts_with("incident.")) return std::nullopt;
  return OnCall{OnCall::What::move, static_cast<std::uint8_t>(leading_number(action.substr(action.find('.') + 1)))};
}

}  // namespace netsplit

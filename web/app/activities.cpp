#include "web/app/activities.h"

#include <utility>

#include "core/lesson/moves.h"
#include "core/text/json_edit.h"
#include "web/base/words.h"
#include "web/model/incident/incident_words.h"
#include "web/model/lesson/lesson_words.h"

namespace netsplit {

bool Activities::refuse(const std::optional<InputError>& error) {
  if (error)
    notifier_.tell({Tone::bad, tr("This setting does not work here"), error->path, error->message}, Notifier::kLong);
  return error.has_value();
}

bool Activities::begin(const Scenario& scenario, std::string_view view, const Link* promised) {
  const std::optional<Link> link = promised ? std::optional(*promised) : std::nullopt;
  const auto figure = numbers_of_view(kFigureView, view) ? figure_of(scenario) : std::nullopt;
  if (figure) {
    auto player = std::make_unique<FigurePlayer>(scenario, *figure, run_, rerun_);
    if (refuse(player->begin(figure_moves(*figure, view).value(), !options_.reduced_motion, link))) return false;
    end();
    figure_ = std::move(player);
    return true;
  }
  const auto moves = numbers_of_view(kIncidentView, view);
  auto incident = moves ? incident_of(scenario) : std::nullopt;
  if (!incident) return false;
  auto traced = lesson::incident_run(scenario);
  if (const auto* error = std::get_if<InputError>(&traced)) return !refuse(*error);
  Scenario own = scenario;  // It may be that of the run which is replaced.
  end();
  rerun_(std::get<Scenario>(std::move(traced)));
  incident_ = std::make_unique<IncidentGame>(std::move(own), *std::move(incident), run_, *moves, link);
  return true;
}

void Activities::end() {
  figure_.reset();
  incident_.reset();
}

const Scenario* Activities::scenario() const {
  return figure_ ? &figure_->scenario() : incident_ ? &incident_->scenario() : nullptr;
}

void Activities::handle(const request::UseFigure& asked) {
  if (figure_ && asked.what == request::UseFigure::What::set) refuse(figure_->set(asked.control, asked.position));
  if (figure_ && asked.what == request::UseFigure::What::play) figure_->set_playing(!figure_->playing());
}

void Activities::handle(const request::OnCall& asked) {
  if (incident_ && asked.what == request::OnCall::What::move)
    incident_->make(static_cast<lesson::IncidentMove>(asked.move));
  if (incident_ && asked.what == request::OnCall::What::give_up) incident_->give_up();
}

std::optional<Request> Activities::request_for(std::string_view action, std::string_view text) const {
  using request::OnCall;
  using request::UseFigure;
  if (action == "figure.open") return UseFigure{UseFigure::What::open};
  if (action == "figure.play") return UseFigure{UseFigure::What::play};
  if (action == "incident.begin") return OnCall{OnCall::What::begin};
  if (action == "incident.share") return request::Show{Sheet::share};
  if (action == "incident.give_up") return OnCall{OnCall::What::give_up};
  const auto number = static_cast<std::uint8_t>(leading_number(action.substr(action.find('.') + 1)));
  if (action.starts_with("incident.")) return OnCall{OnCall::What::move, number};
  if (!action.starts_with("figure.") || !figure_ || number >= figure_->figure().controls.size()) return std::nullopt;
  return UseFigure{UseFigure::What::set, number,
                   text.empty() ? 1 - figure_->position(number) : static_cast<std::size_t>(leading_number(text))};
}

bool Activities::advance(double now) {
  if (figure_ && figure_->advance(now)) {
    notifier_.say(figure_->numbers_in_words());
    return true;
  }
  if (!incident_ || !incident_->advance(options_.reduced_motion)) return false;
  notifier_.say(trf("Downtime: {}. {}", seconds_words(incident_->play().downtime()), status_words(*incident_)));
  keep_result();
  return true;
}

void Activities::keep_result() {
  if (options_.embed || incident_->is_replay() || incident_->play().state() != lesson::IncidentPlay::State::resolved)
    return;
  const std::string place = place_of_incident(incident_->scenario().name);
  const std::string kept = platform_.kept(place);
  const auto seconds = incident_->play().downtime() / 1s;
  if (kept.empty() || seconds < kept_downtime(kept).value_or(0)) platform_.keep(place, fmt::format("1 {}", seconds));
}

bool Activities::wants_frame(double now) const {
  return (figure_ && figure_->wants_frame(now)) || (incident_ && incident_->working());
}

std::string Activities::elements_json(const LessonGuide& lesson, const std::vector<std::string>& picture) const {
  if (incident_) return incident_elements(*incident_, picture).done();
  TextElements out;
  if (figure_) {
    figure_->add_elements(out);
    if (!lesson.active()) return out.done();
  } else if (lesson.at_verdict() && !json_at(run_.scenario().text, "/figure").empty()) {
    out.add("button", tr("Play with the figure"), "figure.open");
  }
  return lesson_json(lesson, std::move(out));
}

}  // namespace netsplit

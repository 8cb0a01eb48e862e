#include "web/model/incident/incident_game.h"
#include "core/lesson/moves.h"

#include <utility>

namespace netsplit {
namespace {

using GameState = lesson::IncidentPlay::State;

}  // namespace

IncidentGame::IncidentGame(Scenario scenario, Incident incident, OpenRun& run, const std::vector<std::size_t>& moves,
                           std::optional<Link> promised)
    : scenario_(std::move(scenario)),
      incident_(std::move(incident)),
      run_(run),
      traced_(run.scenario()),
      play_(incident_, traced_.until, lesson::moves_of(moves)),
      best_(traced_, incident_, lesson::best_moves(incident_)),
      replayed_(moves.size()),
      promised_(std::move(promised)) {
  LessonPicture picture = incident_.dashboards ? *incident_.dashboards : LessonPicture();
  for (const HostSpec& host : traced_.spec.hosts)
    if (is_tracing(host)) picture.hidden.push_back(host.name);
  for (LessonPicture::Card& card : picture.cards) card.to.reset();
  dashboards_ = std::make_shared<const LessonPicture>(picture);
  // The overview has only the system, and what its users get.
  if (picture.cards.size() > 1) picture.cards.resize(1);
  for (LessonPicture::Node& node : picture.nodes) node.caption = {};
  for (LessonPicture::Message& message : picture.messages) message.content.text.clear();
  overview_ = std::make_shared<const LessonPicture>(std::move(picture));
}

void IncidentGame::make(lesson::IncidentMove move) {
  if (!can_make(move)) return;
  if (!is_free(move)) play_.make(move);
  if (lesson::is_look(move)) look_ = look_ == move ? std::nullopt : std::optional(move);
  read_traces();
}

void IncidentGame::give_up() {
  if (play_.state() == GameState::players_turn) play_.give_up();
}

void IncidentGame::read_traces() {
  if (look() == lesson::IncidentMove::traces) traces_ = sample_traces(run_.world(), incident_.untraced);
}

void IncidentGame::arrive() {
  std::vector<Command> commands = play_.arrive(run_.scenario(), run_.timeline());
  if (promised_ && (run_.world().now() >= promised_->reached || play_.state() != GameState::running)) {
    run_.warn_unless_run_of(*promised_);
    promised_.reset();
  }
  // A replay up to this moment would include the commands and their first effects.
  if (const auto here = run_.checkpoint(); here && commands.empty()) checkpoint_ = here;
  for (Command& command : commands) run_.act(std::move(command));
}

bool IncidentGame::advance(bool reduced_motion) {
  constexpr double kSpeed = 2.5;
  constexpr double kSpeedWhileCalm = 10;
  if (play_.is_over()) best_.advance();
  if (play_.state() != GameState::running || run_.seeking()) return false;
  if (run_.world().now() >= play_.next_stop() || run_.timeline().finished()) {
    arrive();
    if (play_.state() != GameState::running) {
      read_traces();
      return true;
    }
  }
  if (play_.calm() > 2s && look_ != lesson::IncidentMove::dashboards)
    look_.reset();  // The recovery is seen on the stage.
  run_.playback().set_speed(play_.calm() > 2s ? kSpeedWhileCalm : kSpeed);
  if (reduced_motion || play_.moves().size() <= replayed_)
    run_.go_to(play_.next_stop());
  else
    run_.play_until(nullptr, play_.next_stop());
  return false;
}

bool IncidentGame::working() const {
  return play_.is_over() ? !best_.play().is_over() : play_.state() == GameState::running;
}

const std::shared_ptr<const LessonPicture>& IncidentGame::picture() const {
  return look() == lesson::IncidentMove::dashboards ? dashboards_ : overview_;
}

std::optional<Duration> IncidentGame::best_downtime() const {
  return best_.play().state() == GameState::resolved ? std::optional(best_.play().downtime()) : std::nullopt;
}

std::string IncidentGame::view() const {
  std::vector<std::size_t> numbers;
  for (const auto& made : play_.moves()) numbers.push_back(static_cast<std::size_t>(made.move));
  return incident_view(incident_, numbers);
}

}  // namespace netsplit

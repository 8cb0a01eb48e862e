#pragma once
#include <memory>

#include "web/app/session.h"
#include "web/model/incident/incident_game.h"

namespace netsplit {

/// Plays the scenario's incident as a game in the open run.
class Game final : public Activity {
 public:
  explicit Game(Session& session) : session_(session) {}

  bool handle(const Request& asked) override;
  void advance() override;
  bool wants_frame(double /*now*/) const override { return game_ && !session_.sheets.any() && game_->working(); }
  void show_in(PanelContext& context) const override;

  bool begin(const Scenario& scenario, std::string_view view, const std::optional<Link>& promised) override;
  void end() override { game_.reset(); }
  const Scenario& scenario() const override { return game_->scenario(); }
  std::string view() const override { return game_->view(); }
  std::optional<OpenRun::Checkpoint> checkpoint() const override { return game_->checkpoint(); }
  std::string elements_json(const std::vector<std::string>& picture) const override;
  std::optional<Request> request_for(std::string_view action, std::string_view text) const override;

 private:
  void keep_result();

  Session& session_;
  std::unique_ptr<IncidentGame> game_;
};

}  // namespace netsplit

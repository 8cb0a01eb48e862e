#pragma once
#include <cstdint>
#include <optional>
#include <variant>

#include "web/model/actions/actions.h"
#include "web/views/common/panel.h"

namespace netsplit {

/// How the open run is replaced.
enum class RunChange : std::uint8_t {
  scenario,  ///< by that of a scenario that was opened
  rerun,     ///< by another of the same lesson, figure or game
  setting,   ///< by the one with a changed setting, which was simulated in the background
};

/// One thing that people do with Netsplit, such as lessons or sweeps. A program is an App with a list of these.
class Feature {
 public:
  Feature() = default;
  Feature(const Feature&) = delete;
  Feature& operator=(const Feature&) = delete;
  virtual ~Feature() = default;

  /// False if the request is not for this feature.
  virtual bool handle(const Request& /*asked*/) { return false; }
  /// Called before a scenario runs, except for a changed setting.
  virtual void prepare(Scenario& /*scenario*/) {}
  /// Called when the run has been replaced.
  virtual void follow(RunChange /*change*/) {}
  /// Does one frame's share of its background work.
  virtual void advance() {}
  virtual bool wants_frame(double /*now*/) const { return false; }
  /// Each adds what panels, or the palette and the text view, read of it.
  virtual void show_in(PanelContext& /*context*/) const {}
  virtual void offer_in(ActionContext& /*here*/) const {}
  /// Draws the sheet if it is one of its own.
  virtual void draw_sheet(Sheet /*sheet*/, const PanelContext& /*context*/) {}
};

namespace detail {
template <class Handler, class Kind>
bool call_handler(const Request& asked, const Handler& handler, void (Handler::* /*call*/)(const Kind&) const) {
  const auto* request = std::get_if<Kind>(&asked);
  if (request) handler(*request);
  return request != nullptr;
}
}  // namespace detail

/// For Feature::handle: calls the handler that takes this kind of request. False if none does.
template <class... Handlers>
bool dispatch(const Request& asked, const Handlers&... handlers) {
  return (detail::call_handler(asked, handlers, &Handlers::operator()) || ...);
}

/// The sheet that the request asks for; nothing if it is of another kind.
inline std::optional<Sheet> sheet_asked_for(const Request& asked) {
  const auto* show = std::get_if<request::Show>(&asked);
  return show ? std::optional(show->sheet) : std::nullopt;
}

}  // namespace netsplit

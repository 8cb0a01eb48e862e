#pragma once
#include <memory>
#include <span>
#include <string>

#include "web/base/fault_guard.h"
#include "web/views/scene/paint/paint.h"

namespace netsplit {

class NetworkDiagram;
struct PlacedMiniature;

/// A small picture of the nodes of a scenario that has no diagram, without names. It shows the moment after the first fault, or the moment when
/// there is a leader. It comes from a real run, which is simulated in slices.
class Miniature {
 public:
  explicit Miniature(std::shared_ptr<const Scenario> scenario);
  ~Miniature();

  /// The run has reached the moment to show.
  bool ready() const { return ready_; }
  /// Runs on towards that moment, by about so many events; true when it is there.
  bool advance(std::uint64_t events);
  /// Plays on from there for this many real seconds, at the scenario's speed.
  void play(double seconds);

  /// Nothing more will happen in it.
  bool finished() const { return timeline_.finished(); }
  Time now() const { return timeline_.world().now(); }

 private:
  friend void paint_miniatures(std::span<PlacedMiniature>, const Ui&, Painter&, ImDrawList&, FaultGuard&);

  void gather();
  void lay_out();
  bool is_telling() const;
  void paint(const Ui& ui, Painter& painter, diagram::Canvas& canvas);

  std::shared_ptr<const Scenario> scenario_;
  Timeline timeline_;
  std::unique_ptr<NetworkDiagram> network_;
  std::optional<std::size_t> nodes_;  ///< how many existed when it was laid out
  RunIndex index_;
  Selection selection_;
  std::optional<Time> target_;  ///< without one, it waits for a leader and messages in flight
  bool played_ = false;
  bool ready_ = false;
};

struct PlacedMiniature {
  Miniature* picture = nullptr;
  Box pane;           ///< it keeps within it
  std::string part;   ///< its name in FaultGuard
  std::string fault;  ///< why drawing it failed, if it did; it must not be drawn again then
};
/// Draws all of them, each in its pane. The painter must live until it is rendered.
void paint_miniatures(std::span<PlacedMiniature> placed, const Ui& ui, Painter& painter, ImDrawList& list,
                      FaultGuard& faults);

/// When the first fault of the scenario's script becomes visible; nothing when there is none.
std::optional<Time> first_fault(const Scenario& scenario);

}  // namespace netsplit

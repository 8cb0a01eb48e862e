#pragma once
#include <memory>
#include <optional>

#include "web/views/scene/diagram_set.h"
#include "web/views/scene/paint/network_diagram.h"

namespace netsplit {

/// A scenario's diagrams in small, as its figure has them at the end, or else its network without names. It comes from a real run,
/// which is simulated in slices.
class CardPicture {
 public:
  static std::unique_ptr<CardPicture> of(const Scenario& scenario);
  /// Without a picture it shows the network.
  CardPicture(Scenario run, std::shared_ptr<const LessonPicture> picture, Time from, Time to);

  bool has_diagrams() const { return diagrams_.has_value(); }
  bool ready() const { return ready_; }
  /// Does a fraction of a millisecond of work. True when it is ready.
  bool advance();
  /// `withholds`: as in diagram::Moment. A network adds its marks to those that the painter holds. REQUIRES: ready.
  void paint(ImDrawList& list, const Ui& ui, Painter& painter, const Box& room, bool withholds);

 private:
  struct Crash {
    NodeId node = kNobody;
    Time at{};
  };

  void paint_network(ImDrawList& list, const Ui& ui, Painter& painter, const Box& room);

  Scenario scenario_;
  Timeline timeline_;
  std::optional<DiagramSet> diagrams_;
  NetworkDiagram network_;
  RunIndex index_;
  LivePicture live_;
  Time from_{};
  Time to_{};
  std::optional<Crash> crash_;  ///< Still to be done.
  bool ready_ = false;
};

}  // namespace netsplit

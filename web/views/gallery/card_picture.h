#pragma once
#include <memory>
#include <optional>

#include "web/views/scene/diagram_set.h"

namespace netsplit {

/// A scenario's diagrams in small, as its figure has them at the end. It comes from a real run, which is simulated in slices.
class CardPicture {
 public:
  /// Null if the scenario has no diagrams.
  static std::unique_ptr<CardPicture> of(const Scenario& scenario);
  CardPicture(Scenario run, std::shared_ptr<const LessonPicture> picture, Time from, Time to);

  bool ready() const { return ready_; }
  /// Does a fraction of a millisecond of work. True when it is ready.
  bool advance();
  /// `withholds`: as in diagram::Moment. REQUIRES: ready.
  void paint(ImDrawList& list, const Theme& theme, const Box& room, bool withholds) const;

 private:
  struct Crash {
    NodeId node = kNobody;
    Time at{};
  };

  Scenario scenario_;
  Timeline timeline_;
  DiagramSet diagrams_;
  LivePicture live_;
  Time from_{};
  Time to_{};
  std::optional<Crash> crash_;  ///< Still to be done.
  bool ready_ = false;
};

}  // namespace netsplit

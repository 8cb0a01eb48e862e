#pragma once
#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "web/views/diagram/primitive.h"
#include "web/views/scene/diagram_rooms.h"

namespace netsplit {

/// How many events a replay may be behind the moment shown.
struct ReplayLags {
  std::uint64_t shown = 20'000;      ///< Beyond this, the present is drawn without its past.
  std::uint64_t followed = 500'000;  ///< Beyond this, the replay goes on only for diagrams that have a time axis.
};

/// The diagrams of one picture of one run, with the replay that feeds them.
class DiagramSet {
 public:
  /// REQUIRES: the picture has diagrams.
  DiagramSet(std::shared_ptr<const LessonPicture> picture, const Scenario& scenario, const Timeline& shown,
             ReplayLags lags = {});

  const std::shared_ptr<const LessonPicture>& picture() const { return picture_; }
  /// Reads on towards the moment shown, for about so many real seconds. It begins again if the run has got another past.
  void follow(const Scenario& scenario, const Timeline& shown, double seconds);
  /// Following on would not change the picture.
  bool up_to_date() const { return up_to_date_; }
  bool lacks_past() const { return !present_.empty(); }

  /// Divides the room among the diagrams and draws them. Those that wait for the replay show its moment.
  diagram::Meaning paint(const diagram::Moment& moment, ImDrawList& list, const Theme& theme, Box room,
                         bool has_words = true, std::size_t page = 0) const;
  /// How the diagrams would stand in a room of this size.
  std::vector<DiagramRow> rows_in(const diagram::Moment& moment, ImDrawList& list, const Theme& theme,
                                  Point room) const;

 private:
  using Primitives = std::vector<std::unique_ptr<diagram::Primitive>>;

  void begin(const Scenario& scenario, const Timeline& shown);
  void look_at_present(const Scenario& scenario, const Timeline& shown);
  void paint_one(std::size_t i, const diagram::Moment& moment, diagram::Canvas& canvas) const;

  std::shared_ptr<const LessonPicture> picture_;
  ReplayLags lags_;
  std::vector<DiagramSpec> specs_;
  std::optional<diagram::Replay> replay_;  ///< Tables alone need none.
  Primitives replayed_;
  Primitives present_;  ///< Empty while the replay is near. Null for a diagram that has a time axis.
  std::pair<Time, std::uint64_t> present_at_;
  bool has_caught_up_ = false;
  bool up_to_date_ = false;
};

}  // namespace netsplit

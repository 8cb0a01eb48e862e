#pragma once
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "core/lesson/picture_reader.h"
#include "core/timeline/timeline.h"

namespace netsplit::diagram {

/// What one event, or one command, has done. Valid during the call that gets it.
struct Step {
  struct Numbered {
    RecordId id = kNoRecord;
    Record record;
  };
  struct Emitted {
    NodeId node = kNobody;
    Value event;
  };

  const Scenario& scenario;
  const Timeline& timeline;  ///< Stands right after it.
  std::span<const Numbered> records;
  std::span<const NodeId> changed;   ///< Their roles ran, or their hosts changed. In the first step: all nodes.
  std::span<const Packet> sent;      ///< Without those that were dropped at once, which have only records.
  std::span<const Emitted> emitted;  ///< By Outbox::emit and emit_for_diagrams.

  const World& world() const { return timeline.world(); }
  Time now() const { return world().now(); }
  /// For the picture's words on messages and values, and for expressions, at this moment.
  lesson::PictureReader& reader() const;

  lesson::PictureReader& idle_reader;
  mutable bool reader_is_ready = false;
};

/// Runs the open run a second time, event by event, so that diagrams can keep its history. It never goes back: a history holds
/// times, and an earlier moment is drawn by leaving out what came later.
class Replay {
 public:
  Replay(const Scenario& scenario, const Timeline& shown, std::shared_ptr<const LessonPicture> picture);

  /// Whether `shown` is still the run that is being replayed, as far as the replay has come. Takes over commands that lie ahead.
  bool accepts(const Timeline& shown);
  /// Goes towards the moment shown, for about so many real seconds. True when it is there or beyond.
  bool follow(const Scenario& scenario, const Timeline& shown, double seconds,
              const std::function<void(const Step&)>& observe);
  const Timeline& timeline() const { return timeline_; }
  /// The events that it has still to go through.
  std::uint64_t lag(const Timeline& shown) const;

  struct Heard {
    std::vector<NodeId> changed;
    std::vector<Step::Emitted> emitted;
  };

 private:
  Time next_stop(Time until) const;
  void report(const Scenario& scenario, const std::function<void(const Step&)>& observe);

  std::unique_ptr<Heard> heard_;  ///< The timeline's monitor writes here.
  Timeline timeline_;
  lesson::PictureReader reader_;
  std::optional<RecordId> reported_;
  std::vector<Step::Numbered> records_;
  std::vector<Packet> sent_;
};

/// Reports the moment shown as the first step of a run without a past: all nodes, the messages in flight, and no records.
void observe_present(const Scenario& scenario, const Timeline& shown, std::shared_ptr<const LessonPicture> picture,
                     const std::function<void(const Step&)>& observe);

}  // namespace netsplit::diagram

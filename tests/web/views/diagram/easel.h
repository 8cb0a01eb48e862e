#pragma once
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/lesson/figure_run.h"
#include "web/views/scene/diagram_set.h"

namespace netsplit {

/// Draws the diagrams of a run without the app around them.
class Easel {
 public:
  /// What a figure leaves its picture at 640 x 420, and on a phone.
  static constexpr Point kEmbed{612, 254};
  static constexpr Point kPhone{344, 200};

  Easel();
  ~Easel();
  Easel(const Easel&) = delete;
  Easel& operator=(const Easel&) = delete;

  /// As it is on the disk now.
  static Scenario load(std::string_view name);
  /// Opens the figure of a built-in scenario. Without `positions`, its controls stand where they begin.
  void open_figure(std::string_view name, lesson::FigurePositions positions = {});
  /// Opens a scenario with one diagram of all its nodes.
  void open(Scenario scenario, DiagramKind kind);
  void open(Scenario scenario, std::shared_ptr<const LessonPicture> picture);

  /// Seeks, and draws. `beat` is that of Moment.
  const diagram::Meaning& draw(Time at, Point size = kEmbed, Duration beat = {});
  const diagram::Meaning& draw_end(Point size = kEmbed) { return draw(to, size); }
  /// Draws with a painter that is no primitive.
  const diagram::Meaning& sketch(Point size, const std::function<void(diagram::Canvas&)>& painter);
  /// The last picture once more, without its texts.
  std::vector<ImU32> pixels_without_words();

  /// The marks of the last picture whose explanations contain this.
  std::vector<diagram::Meaning::Mark> marks(std::string_view part) const;
  /// Its description, as one text.
  std::string said() const;
  /// Its texts that overlap, are cut off or leave the room.
  std::vector<std::string> unreadable() const;

  const Scenario& scenario() const { return scenario_; }
  Timeline& timeline() { return *timeline_; }
  NodeId node(std::string_view name) const { return timeline_->world().find(name); }

  Time from{};
  Time to{};
  bool withholds = false;
  ReplayLags lags;  ///< For what is opened next.

 private:
  void paint(bool has_words);

  Theme theme_;
  Scenario scenario_;
  std::unique_ptr<Timeline> timeline_;
  std::optional<DiagramSet> set_;
  LivePicture live_;
  diagram::Meaning meaning_;
  Point size_;
  Duration beat_{};
};

}  // namespace netsplit

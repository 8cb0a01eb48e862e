#pragma once
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "web/model/gallery/gallery_index.h"
#include "web/model/gallery/paths.h"
#include "web/views/common/panel.h"
#include "web/views/scene/paint/miniature.h"

namespace netsplit {

/// The start page: all scenarios with a small picture of each, what it teaches and how long that takes. Lies over
/// everything as a sheet. Its pictures are real runs, made a few milliseconds a frame while they are looked at.
class Gallery {
 public:
  /// Reads what is stored under a key on this machine; empty when nothing is.
  using Kept = std::function<std::string(const std::string& name)>;
  using Keep = std::function<void(const std::string& name, const std::string& text)>;
  /// The key under which the name of the most recent lesson is stored.
  static constexpr const char* kLastLesson = "last_lesson";
  static std::string place_of_lesson(const std::string& scenario) { return "lesson/" + scenario; }

  /// Prepares the gallery for showing, so that the reader's progress is read again.
  void open(Kept kept, Keep keep);
  /// Reads the scenarios, unless they were read since `open`; `draw` does it by itself.
  void refresh() {
    if (stale_) read();
  }
  /// What was read so far.
  std::span<const GalleryEntry> entries() const { return entries_; }
  /// Clears `open` when it is closed. Without motion no picture plays.
  void draw(const PanelContext& context, bool reduced_motion, bool& open);
  /// What is listed, for screen readers and keyboards: JSON that web/page/gallery.js turns into links.
  const std::string& list() const { return list_; }
  /// Handles an action in that list. The focus has moved: "point.raft/leader_crash", "point.lead",
  /// "point.path.on_call". Or a path was chosen: "path.on_call".
  void follow_list(std::string_view what);
  /// A picture is still to be made, or plays: the next frames are needed.
  bool working() const { return making_ || playing_; }
  /// The newly focused item, in words. Each is returned once.
  std::optional<std::string> news();
  /// Called when the WebGL context, and all its objects, were lost.
  void forget_pictures() { painter_.forget(); }

 private:
  /// The run that a picture shows, or a sentence on why it failed.
  struct Picture {
    std::unique_ptr<Miniature> run;
    std::string fault;
    bool ready() const { return run && run->ready(); }
  };
  /// A picture that was asked for in this frame.
  struct Wish {
    const GalleryEntry* entry = nullptr;
    ImVec2 min;
    ImVec2 max;
    bool hovered = false;
  };

  void read();
  void add(std::string_view text, std::string_view name, std::string_view title = {});
  void read_own();
  void read_typing();
  void find();
  void find_typed(std::string typed);
  void choose(std::string topic, const LearningPath* path = nullptr);
  void draw_head(const PanelContext& context);
  void draw_query(const PanelContext& context, float width);
  void draw_topics(const PanelContext& context);
  void draw_lead(const PanelContext& context, const Recommendation& lead);
  void draw_lead_buttons(const PanelContext& context, const Recommendation& lead);
  void draw_paths(const PanelContext& context);
  void draw_path(const PanelContext& context, const PathProgress& way, ImVec2 size);
  void draw_path_head(const PanelContext& context);
  void draw_section(const PanelContext& context, const GallerySection& section);
  void draw_card(const PanelContext& context, const GalleryEntry& entry, ImVec2 size, bool row);
  void draw_nothing(const PanelContext& context);
  void draw_own(const PanelContext& context);
  void draw_pictures(const PanelContext& context, bool reduced_motion);
  void draw_progress(const PanelContext& context) const;
  void make_pictures(FaultGuard& faults);
  static void give_up(Picture& picture, std::string_view reason, FaultGuard& faults);
  void wish(const GalleryEntry& entry, ImVec2 min, ImVec2 max);
  void here(const GalleryEntry* entry, std::string_view words, std::string_view id = {});
  bool pressed(bool released) const;

  Kept kept_;
  Keep keep_;
  bool keeps_own_ = false;  ///< the platform stores the reader's own scenarios
  bool stale_ = false;      ///< `entries_` is to be read, or read again
  std::vector<GalleryEntry> entries_;
  std::map<std::string, std::shared_ptr<const Scenario>> scenarios_;
  std::map<std::string, Picture> pictures_;
  std::string last_lesson_;
  std::string query_;
  std::string topic_;
  const LearningPath* path_ = nullptr;         ///< the path that is shown
  std::optional<const LearningPath*> pathed_;  ///< chosen in this frame, and shown from the next one on
  const LearningPath* followed_ = nullptr;     ///< of this visit, or of an earlier one
  std::vector<PathProgress> ways_;
  std::string list_;
  std::string pointed_at_;  ///< in the list
  std::vector<GallerySection> found_;
  std::optional<Recommendation> lead_;
  std::vector<Wish> wishes_;
  Painter painter_;
  float room_ = 0;  ///< width of what is scrolled
  bool making_ = false;
  bool playing_ = false;
  bool to_top_ = false;
  bool point_at_first_ = false;  ///< the focus is to move to the first item
  bool pointed_ = false;         ///< an item has the focus
  std::string here_;             ///< that item, in words
  std::string told_;             ///< the words announced last
};

}  // namespace netsplit

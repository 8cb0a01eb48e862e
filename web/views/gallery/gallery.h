#pragma once
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "web/base/fault_guard.h"
#include "web/base/render/painter.h"
#include "web/model/gallery/lesson_lists.h"
#include "web/model/gallery/offers.h"
#include "web/views/common/panel.h"
#include "web/views/figure/standalone_figure.h"

namespace netsplit {

class CardPicture;

/// The home screen: one sentence, a live figure and the course. Its other pages have the outages, the examples, what can be built, a
/// path, and what a search has found. Lies over everything as a sheet. Its pictures are real runs, made a few milliseconds a frame.
/// A player fetches the scenarios of those in sight, and asks for the workbench to search, or to run a family that it lacks.
class Gallery {
 public:
  /// Reads what is stored under a key on this machine; empty when nothing is.
  using Kept = std::function<std::string(const std::string& name)>;
  using Keep = std::function<void(const std::string& name, const std::string& text)>;

  explicit Gallery(Platform& platform) : platform_(platform) {}

  /// Prepares the gallery for showing, so that the reader's progress is read again.
  void open(Kept kept, Keep keep);
  /// Makes `entries` complete for a search, which `draw` does only when there is a query. A player asks for the workbench instead.
  void refresh();
  /// What was read so far.
  std::span<const GalleryEntry> entries() const { return entries_; }
  /// Clears `open` when it is closed. Without motion the figure does not play by itself.
  void draw(const PanelContext& context, bool reduced_motion, bool& open);
  /// What is listed, for screen readers and keyboards: JSON that web/page/gallery.js turns into links.
  const std::string& list() const { return list_; }
  /// Handles an action in that list. The focus has moved: "point.raft/leader_crash", "point.tour", "point.path.on_call". A button
  /// was pressed: "press.sample.traces", "press.path.on_call". Or the tour is taken: "press.tour".
  void follow_list(std::string_view what);
  /// The query, page, path, scroll position and focus, and the figure's moves and moment. Only for go_to() of the same release.
  std::string place() const;
  /// REQUIRES: `open` was called, which would otherwise undo this.
  void go_to(std::string_view place);
  /// A picture is still to be made, or the figure plays: the next frames are needed.
  bool working() const { return making_ || figure_moves_ || stale_; }
  /// The newly focused item, in words. Each is returned once.
  std::optional<std::string> news();
  /// Called when the WebGL context, and all its objects, were lost.
  void forget_pictures() {
    painter_.forget();
    if (figure_) figure_->on_context_lost();
  }

 private:
  enum class Page : std::uint8_t { course, on_call, examples, build };
  /// What is shown when nothing is searched for.
  struct Destination {
    Page page = Page::course;
    const LessonList* list = nullptr;  ///< It takes the page's place.
  };
  /// The run that a picture shows, or a sentence on why it failed.
  struct Picture {
    std::shared_ptr<CardPicture> card;
    std::string fault;
    bool needs_workbench = false;  ///< This player cannot load its scenario.
    bool ready() const;
  };
  /// A picture that was asked for in this frame.
  struct Wish {
    const GalleryEntry* entry = nullptr;
    ImVec2 min;
    ImVec2 max;
    bool hovered = false;
  };

  /// A player has no lessons' texts, so what it finds is not all.
  bool is_search_incomplete() const;
  void find();
  void find_typed(std::string typed);
  void choose(Destination destination);
  void follow(const LearningPath& path);
  void point_from_list(std::string_view id);
  const LessonList* list_called(std::string_view id) const;
  void read_typing();
  void draw_content(const PanelContext& context, bool reduced_motion);
  void begin_lesson(const PanelContext& context, const GalleryEntry& entry);
  void here(const GalleryEntry* entry, std::string_view words, std::string_view id = {});
  static bool pressed(bool released);
  // gallery_entries.cpp
  void read();
  /// Reads on in the lessons' texts for about so long. REQUIRES: has_all_scenario_texts().
  void read_words(double seconds);
  void add_own(const std::string& name, std::string_view title);
  void read_own();
  PartProgress progress_in(const std::string& scenario) const;
  // gallery_head.cpp
  /// Returns true if the reader leaves for the open run.
  bool draw_head(const PanelContext& context);
  /// Returns their right edge.
  float draw_links(const PanelContext& context, ImVec2 at, float room);
  void draw_query(const PanelContext& context, float width);
  // gallery_home.cpp
  void draw_home(const PanelContext& context, bool reduced_motion);
  /// Returns its lower edge.
  float draw_invitation(const PanelContext& context, ImVec2 at, float width);
  void draw_home_figure(const PanelContext& context, Rect rect, bool reduced_motion);
  void list_home_buttons(const PanelContext& context);
  void draw_own(const PanelContext& context);
  void draw_paths(const PanelContext& context);
  // gallery_build.cpp
  void draw_build(const PanelContext& context);
  ButtonLook look_of(std::string_view offer) const;
  void draw_offer(const PanelContext& context, std::string_view id, const ButtonLook& look);
  // gallery_lists.cpp
  void draw_outages(const PanelContext& context);
  void draw_list(const PanelContext& context);
  void draw_manage(const PanelContext& context, ImVec2 right);
  void draw_found(const PanelContext& context);
  void draw_nothing(const PanelContext& context);
  // gallery_examples.cpp
  void draw_examples(const PanelContext& context);
  void draw_rows(const PanelContext& context, std::span<const std::size_t> entries);
  void draw_row(const PanelContext& context, const GalleryEntry& entry, Rect rect);
  // gallery_cards.cpp
  void draw_lead(const PanelContext& context, const Recommendation& lead);
  /// `note` stands at its right end.
  void draw_heading(const PanelContext& context, std::string_view title, std::string_view note = {}) const;
  void draw_page_title(const PanelContext& context, std::string_view title, std::string_view about) const;
  void draw_cards(const PanelContext& context, std::span<const std::size_t> entries);
  void draw_card(const PanelContext& context, const GalleryEntry& entry, ImVec2 size, bool row);
  // gallery_pictures.cpp
  void wish(const GalleryEntry& entry, ImVec2 min, ImVec2 max);
  void draw_pictures(const PanelContext& context);
  void make_pictures(FaultGuard& faults);
  void begin_picture(Picture& picture, const std::string& scenario) const;
  /// Whether the text of a scenario is there. If it is not, it is asked for.
  bool has_fetched(const std::string& scenario);
  static void give_up(Picture& picture, std::string_view reason, FaultGuard& faults);

  Platform& platform_;
  std::unique_ptr<StandaloneFigure> figure_;
  std::string figure_place_;  ///< Where the figure begins when it is first drawn.
  bool figure_moves_ = false;
  double figure_words_due_ = 0;
  std::vector<GallerySection> groups_;  ///< as course_groups
  std::vector<GallerySection> examples_;
  Kept kept_;
  Keep keep_;
  bool keeps_own_ = false;  ///< the platform stores the reader's own scenarios
  bool stale_ = false;      ///< `entries_` is to be read, or read again
  std::vector<GalleryEntry> entries_;
  std::map<std::string, std::shared_ptr<const Scenario>> own_;  ///< Those of the reader's scenarios that can be loaded.
  std::map<std::string, Picture> pictures_;
  std::string last_lesson_;
  std::string query_;
  std::vector<GalleryOffer> offers_;
  std::vector<LessonList> lists_;
  Destination shown_;
  std::optional<Destination> chosen_;       ///< chosen in this frame, and shown from the next one on
  const LearningPath* followed_ = nullptr;  ///< of this visit, or of an earlier one
  std::string list_ = "null";               ///< That until the scenarios have been read.
  std::string pointed_at_;                  ///< the item to which the focus is to move
  std::string pressed_;                     ///< the offer that was pressed, here or in the list
  std::vector<GallerySection> found_;
  std::optional<Recommendation> tour_;
  std::optional<Recommendation> lead_;
  std::vector<Wish> wishes_;
  Painter painter_;
  float room_ = 0;  ///< width of what is scrolled
  bool making_ = false;
  std::optional<float> scroll_to_;
  float scroll_ = 0;
  bool keeps_scroll_ = false;  ///< Moving the focus to `pointed_at_` must not scroll.
  float home_scroll_ = 0;      ///< of the first screen, when it was left for a list
  bool seeks_course_ = false;  ///< The first screen is to scroll to the course.
  bool was_drawn_ = false;
  bool point_at_first_ = false;  ///< the focus is to move to the first item
  bool told_by_list_ = false;    ///< a screen reader has announced `pointed_at_` already
  bool pointed_ = false;         ///< an item has the focus
  std::string here_;             ///< that item, in words
  std::string focused_;          ///< its id, if it has one
  std::string told_;             ///< the words announced last
};

}  // namespace netsplit

#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "web/app/sharer.h"
#include "web/model/actions/actions.h"
#include "web/views/gallery/gallery.h"
#include "web/views/sheets/palette.h"

namespace netsplit {

/// The sheets that lie over everything, one at a time.
class Sheets {
 public:
  Sheets(Platform& platform, const AppOptions& options, const Screen& screen, Sharer& sharer)
      : platform_(platform), options_(options), screen_(screen), sharer_(sharer) {}

  /// False for a sheet that a feature of the workbench draws.
  static bool draws(Sheet sheet);
  /// The sheet of this name: gallery, share, source, about, export, palette, new, sessions, homework or figure. Sheet::none for any other name.
  static Sheet called(std::string_view name);
  /// The sheet's name at the beginning of a sentence.
  static const char* words_for(Sheet sheet);
  Sheet shown() const { return shown_; }
  bool any() const { return shown_ != Sheet::none; }
  void show(Sheet sheet);
  void close() { shown_ = Sheet::none; }
  void draw(const PanelContext& context, const ActionContext& here);

  /// The scenarios that were read so far.
  std::span<const GalleryEntry> scenarios() const { return gallery_.entries(); }
  /// What the gallery lists, as Gallery::list; empty while it isn't shown.
  std::string listed() const { return shown_ == Sheet::gallery ? gallery_.list() : std::string(); }
  /// The newly focused item of a sheet, in words. Each is returned once.
  std::optional<std::string> news();
  /// Handles an action in that list; see Gallery::follow_list.
  void follow_list(std::string_view what) { gallery_.follow_list(what); }
  /// The next frames are needed.
  bool working() const { return shown_ == Sheet::gallery && gallery_.working(); }
  /// Called when the WebGL context, and all its objects, were lost.
  void forget_pictures() { gallery_.forget_pictures(); }

  struct State {
    Sheet shown = Sheet::none;
    std::string place_in_gallery;
    std::string typed_in_palette;
  };
  State state() const {
    return {shown_, shown_ == Sheet::gallery ? gallery_.place() : std::string(), palette_.typed()};
  }
  void restore(const State& state);

 private:
  void open_gallery();

  Platform& platform_;
  const AppOptions& options_;
  const Screen& screen_;
  Sharer& sharer_;
  Sheet shown_ = Sheet::none;
  Gallery gallery_{platform_};
  PalettePanel palette_;
};

}  // namespace netsplit

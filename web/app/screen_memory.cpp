// What outlasts a screen: its part of a link, the panes that the reader keeps open, and its state for the other program.
#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "web/app/screen.h"

namespace netsplit {
namespace {

constexpr const char* kPanesPlace = "panes";
// Bits of the first word. Earlier releases ignore those that they do not know.
constexpr int kShowsLesson = 1;
constexpr int kShowsInspector = 2;
constexpr int kShowsLower = 4;
constexpr int kShowsLarge = 8;
constexpr int kShowsParts = 16;
constexpr int kShowsNodes = 32;  ///< in place of the parts
constexpr int kShowsNetwork = 64;
constexpr int kShowsTimeline = 128;
constexpr int kShowsDiagram = 256;
/// The bits from this one on are the source of a lesson's picture.
constexpr int kSourceShift = 9;

std::string_view take_word(std::string_view& words) {
  const std::string_view first = words.substr(0, words.find(' '));
  words.remove_prefix(std::min(words.size(), first.size() + 1));
  return first;
}

template <class Number>
bool take_number(std::string_view& words, Number& number) {
  const std::string_view digits = take_word(words);
  return std::from_chars(digits.data(), digits.data() + digits.size(), number).ec == std::errc{};
}

int bits_of_panes(const PaneChoice& choice) {
  return (choice.lesson ? kShowsLesson : 0) | (choice.inspector ? kShowsInspector : 0) |
         (choice.lower ? kShowsLower : 0);
}

void open_panes(PaneChoice& choice, int bits) {
  choice.lesson = bits & kShowsLesson;
  choice.inspector = bits & kShowsInspector;
  choice.lower = bits & kShowsLower;
}

}  // namespace

/// A phone's tab is not kept, since it would take half of the screen from every scenario.
void Screen::keep_panes() {
  if (!choice_.is_workbench() || phone()) return;
  const auto tab = static_cast<std::size_t>(tab_);
  platform_.keep(kPanesPlace, fmt::format("{} {}", bits_of_panes(choice_), views_[tab < views_.size() ? tab : 0].id));
}

void Screen::open_kept_panes() {
  const std::string kept = platform_.kept(kPanesPlace);
  std::string_view words = kept;
  int bits = 0;
  if (!take_number(words, bits) || phone()) return;
  open_panes(choice_, bits);
  // These belong to one kind of scenario.
  if (words != kLabView && words != kConsoleView && words != kDashboardView && !is_map(words)) choose(words);
}

std::string Screen::words(const Playback& playback) const {
  PaneChoice own = own_panes_ && !choice_.drawing ? *own_panes_ : choice_;
  const bool is_view = tab_ < static_cast<int>(views_.size());
  own.lower = own.lower && is_view;
  const bool large = choice_.large && !shows_only_files();  // A link has none of those files.
  int bits = bits_of_panes(own) | (large ? kShowsLarge : 0);
  bits |= choice_.parts ? kShowsParts : offers_parts_ ? kShowsNodes : 0;
  // Until the run has been drawn, the receiver chooses as the sender will.
  if (const auto picture = pictures_.empty() ? choice_.picture : shown_picture_; picture == StagePicture::diagram)
    bits |= kShowsDiagram | (kept_.picture ? kept_.source : linked_source_) << kSourceShift;
  else
    bits |= picture == StagePicture::timeline ? kShowsTimeline : picture == StagePicture::network ? kShowsNetwork : 0;
  return fmt::format("{} {:.0f} {} {}", bits, playback.unlimited() ? 0.0 : playback.speed() * 1e6,
                     views_[static_cast<std::size_t>(is_view ? tab_ : 0)].id, stage_.view());
}

void Screen::set_words(std::string_view words, Playback& playback) {
  int bits = 0;
  std::uint32_t speed = 0;
  if (!take_number(words, bits) || !take_number(words, speed)) return;
  if (!options_.embed) {
    // A phone shows a view only if that was the sender's picture.
    open_panes(choice_, !phone() ? bits : bits & kShowsLarge ? kShowsLower : 0);
    choice_.large = !phone() && (bits & kShowsLarge);
  }
  if (bits & (kShowsParts | kShowsNodes)) offers_parts_ = true;
  if (bits & (kShowsParts | kShowsNodes | kShowsDiagram)) choice_.parts = bits & kShowsParts;
  speed == 0 ? playback.set_unlimited() : playback.set_speed(speed / 1e6);
  const std::string_view chosen = take_word(words);
  choice_.picture.reset();
  // Only the network has a camera, and links of earlier releases name no picture.
  if ((bits & (kShowsNetwork | kShowsNodes)) || !words.empty()) choice_.picture = StagePicture::network;
  if (bits & kShowsTimeline) choice_.picture = StagePicture::timeline;
  if (bits & kShowsDiagram) choice_.picture = StagePicture::diagram;
  kept_ = {};
  linked_source_ = std::max(0, bits) >> kSourceShift;
  // An embed shows the view named in its address, or else the view that the link's author had open.
  if (!options_.embed || options_.view.empty()) choose(options_.embed && !(bits & kShowsLarge) ? kStageView : chosen);
  if (!words.empty()) stage_.set_view(words);
}

Screen::State Screen::state(const Playback& playback) const {
  return {.words = words(playback),
          .choice = choice_,
          .own_panes = own_panes_,
          .tab = tab_,
          .narrow = narrow_,
          .offers_parts = offers_parts_,
          .view_of_step = view_of_step_,
          .step_view = std::string(step_view_),
          .step_view_in_front = step_view_in_front_,
          .step_chose_tab = step_chose_tab_,
          .lesson = lesson_.state(),
          .knobs = inspector_.knobs().state()};
}

void Screen::restore(const State& state, Playback& playback) {
  set_words(state.words, playback);
  if (state.choice.reading) begin_step(state.view_of_step);
  show_step_view(state.step_view);
  choice_ = state.choice;
  own_panes_ = state.own_panes;
  tab_ = state.tab;
  narrow_ = state.narrow;
  offers_parts_ = state.offers_parts;
  step_view_in_front_ = state.step_view_in_front;
  step_chose_tab_ = state.step_chose_tab;
  lesson_.restore(state.lesson);
  inspector_.knobs().restore(state.knobs);
}

}  // namespace netsplit

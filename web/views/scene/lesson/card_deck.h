#pragma once
#include <memory>
#include <span>
#include <vector>

#include "web/views/scene/paint/paint.h"

namespace netsplit {

/// The sizes of a card's parts.
struct CardStyle {
  bool compact = false;

  float padding() const { return compact ? 5.0f : 12.0f; }
  float pitch() const { return compact ? 17.0f : 27.0f; }
  float height(const lesson::ShownCard& card) const;
};

/// The widths that a card's columns have needed so far. They never shrink, so that nothing jumps.
struct CardWidths {
  float label = 0;
  float entry = 0;
  std::vector<float> cells;
};

void paint_card(const StageContext& context, const lesson::ShownCard& card, const Box& box, CardStyle style,
                CardWidths& widths);

/// Places the cards of a lesson's picture below the nodes, or beside them. A small stage shows them page by page.
class CardDeck {
 public:
  /// Returns what is left of the stage for the nodes.
  Box draw(const StageContext& context, std::span<const lesson::ShownCard> cards, const Box& stage);
  void add_boxes(std::vector<Box>& taken) const { taken.insert(taken.end(), boxes_.begin(), boxes_.end()); }

 private:
  float place(std::span<const lesson::ShownCard> cards, float width, std::size_t columns);
  Box draw_in_figure(const StageContext& context, lesson::ShownCard card, const Box& stage);
  void draw_pager(const StageContext& context, std::size_t cards);

  std::shared_ptr<const LessonPicture> picture_;
  CardStyle style_;
  std::size_t first_ = 0;  ///< The first card of the page that is shown.
  std::vector<Box> boxes_;
  std::vector<CardWidths> widths_;
};

}  // namespace netsplit

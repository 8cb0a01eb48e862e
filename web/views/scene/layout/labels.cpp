#include "web/views/scene/layout/labels.h"

#include <array>
#include <cstdint>
#include <limits>
#include <numbers>

#include "core/base/sort_stably.h"

namespace netsplit {
namespace {

constexpr std::size_t kNoWish = std::numeric_limits<std::size_t>::max();

/// A grid index of the occupied boxes, so that a search checks only nearby ones.
class Occupied {
 public:
  explicit Occupied(const Box& pane) : pane_(pane) {
    columns_ = count(pane.size().x);
    rows_ = count(pane.size().y);
    squares_.resize(columns_ * rows_);
  }
  void add(const Box& box, std::size_t owner = kNoWish) {
    visit(box, [&](std::vector<Owned>& square) {
      square.push_back({box, owner});
      return false;
    });
  }
  /// Whether the box overlaps one that is not of this wish.
  bool meets(const Box& box, std::size_t wish) {
    return visit(box, [&](std::vector<Owned>& square) {
      return std::any_of(square.begin(), square.end(),
                         [&](const Owned& o) { return o.owner != wish && o.box.overlaps(box); });
    });
  }

 private:
  struct Owned {
    Box box;
    std::size_t owner;
  };
  static constexpr float kSquare = 64;
  static std::size_t count(float length) {
    return static_cast<std::size_t>(std::max(1.0f, std::ceil(length / kSquare)));
  }
  static std::size_t clamped(float offset, std::size_t count) {
    return static_cast<std::size_t>(std::clamp(offset / kSquare, 0.0f, static_cast<float>(count - 1)));
  }
  template <class Visit>
  bool visit(const Box& box, Visit visit_square) {
    const std::size_t right = clamped(box.max.x - pane_.min.x, columns_);
    const std::size_t bottom = clamped(box.max.y - pane_.min.y, rows_);
    for (std::size_t y = clamped(box.min.y - pane_.min.y, rows_); y <= bottom; ++y)
      for (std::size_t x = clamped(box.min.x - pane_.min.x, columns_); x <= right; ++x)
        if (visit_square(squares_[y * columns_ + x])) return true;
    return false;
  }

  Box pane_;
  std::size_t columns_ = 1;
  std::size_t rows_ = 1;
  std::vector<std::vector<Owned>> squares_;
};

float distance_to_box(Point p, const Box& box) {
  return distance(p, {std::clamp(p.x, box.min.x, box.max.x), std::clamp(p.y, box.min.y, box.max.y)});
}

Box centred(Point centre, Point size) { return {centre - size * 0.5f, centre + size * 0.5f}; }

constexpr std::size_t kOpposite = 4;  ///< among the places beside a mark

/// The best position first, then the usual one, the sides, the opposite position and the corners.
std::array<Box, 8> places_beside(const LabelWish& w, Point size) {
  const float out = w.radius + 3;
  const Point half = size * 0.5f;
  const float slant = out * 0.75f;
  const float first = w.above ? -1.0f : 1.0f;
  const auto at = [&](float x, float y) { return centred(w.anchor + Point{x, y}, size); };
  return {at(0, first * (out + half.y)),
          at(out + half.x, 0),
          at(-out - half.x, 0),
          at(0, -first * (out + half.y)),
          at(slant + half.x, slant + half.y),
          at(-slant - half.x, slant + half.y),
          at(slant + half.x, -slant - half.y),
          at(-slant - half.x, -slant - half.y)};
}

/// For a name that finds no room at those: moved along each side of the mark, by small steps first.
std::vector<Box> places_along(const LabelWish& w, Point size) {
  const float out = w.radius + 1;
  const Point half = size * 0.5f;
  const float first = w.above ? -1.0f : 1.0f;
  std::vector<Box> places;
  for (const float share : {0.0f, 0.2f, -0.2f, 0.45f, -0.45f, 0.7f, -0.7f, 1.0f, -1.0f})
    for (const Point off :
         {Point{share * half.x, first * (out + half.y)}, Point{share * half.x, -first * (out + half.y)},
          Point{out + half.x, share * size.y}, Point{-out - half.x, share * size.y}})
      places.push_back(centred(w.anchor + off, size));
  return places;
}

bool can_be_shortened(const LabelWish& w) { return w.short_size.x > 0; }
Point least_size(const LabelWish& w) { return can_be_shortened(w) ? w.short_size : w.size; }

class LabelPlacer {
 public:
  /// The `urgent` wishes found no place in an earlier try, and now choose first.
  LabelPlacer(std::span<const LabelWish> wishes, std::span<const Box> obstacles, const Box& pane,
              std::span<const Point> marks, std::span<const std::size_t> urgent)
      : wishes_(wishes), marks_(marks), pane_(pane), occupied_(pane), claimed_(pane) {
    constexpr float kAroundMark = 8;
    for (const Box& b : obstacles) occupied_.add(b);
    std::vector<std::size_t> required;
    for (std::size_t i = 0; i < wishes.size(); ++i) {
      const LabelWish& w = wishes[i];
      if (!pane.contains(w.anchor)) continue;
      // A name may pass close above or below a small mark, on the line of that mark's own name.
      const Point reach{w.radius + kAroundMark, w.radius + std::min(kAroundMark, w.radius / 4)};
      claimed_.add({w.anchor - reach, w.anchor + reach}, i);
      if (w.must && std::find(urgent.begin(), urgent.end(), i) == urgent.end()) required.push_back(i);
    }
    for (const std::size_t i : urgent)
      if (const auto box = along(i, least_size(wishes[i]))) take(*box, i);
    // Reserving the best places first keeps one long name from pushing all later ones away. From left to right, so that in a
    // tight row every other name has to move, and those that move do not meet.
    sort_stably(required, [&](std::size_t a, std::size_t b) { return wishes[a].anchor.x < wishes[b].anchor.x; });
    for (const std::size_t i : required)
      if (const Box best = places_beside(wishes[i], least_size(wishes[i])).front(); suits(best, i)) take(best, i);
  }

  std::optional<PlacedLabel> place(std::size_t i) {
    const std::optional<PlacedLabel> label = find(i);
    if (label) take(label->box, i);
    return label;
  }

 private:
  enum class Demand : std::uint8_t { nearest_to_its_mark, apart_from_others, free };

  std::optional<PlacedLabel> find(std::size_t i) {
    const LabelWish& w = wishes_[i];
    if (!pane_.contains(w.anchor)) return std::nullopt;
    if (w.rather_whole) {
      const Box best = centred(slid_into_pane(places_beside(w, w.size).front().centre(), w.size), w.size);
      if (suits(best, i)) return PlacedLabel{best, false, false};
    }
    if (const auto box = beside(i, w.size)) return PlacedLabel{*box, false, false};
    if (const auto box = w.rather_whole ? along(i, w.size) : std::nullopt) return PlacedLabel{*box, false, false};
    if (const auto box = can_be_shortened(w) ? beside(i, w.short_size) : std::nullopt)
      return PlacedLabel{*box, false, true};
    if (!w.must) return std::nullopt;
    // Close to another name, but next to its own mark, it is still clearer than on a leader line.
    if (const auto box = along(i, least_size(w))) return PlacedLabel{*box, false, can_be_shortened(w)};
    for (const Demand demand : {Demand::nearest_to_its_mark, Demand::apart_from_others, Demand::free})
      if (const auto box = w.may_leave ? further_away(i, demand) : std::nullopt)
        return PlacedLabel{*box, true, can_be_shortened(w)};
    return std::nullopt;
  }

  Point slid_into_pane(Point middle, Point size) const {
    return {std::max(pane_.min.x + size.x / 2 + 1, std::min(middle.x, pane_.max.x - size.x / 2 - 1)), middle.y};
  }

  /// The box is free, and neither its middle nor its edge is nearer to another mark.
  bool suits(const Box& box, std::size_t i) {
    if (!is_free(box, i)) return false;
    const Point own = wishes_[i].anchor;
    const float to_edge = distance_to_box(own, box) - 0.25f;
    const float to_middle = distance(own, box.centre());
    const Box near = box.grown(to_middle);
    return std::none_of(marks_.begin(), marks_.end(), [&](Point mark) {
      return near.contains(mark) && mark != own &&
             (distance_to_box(mark, box) < to_edge || distance(mark, box.centre()) <= to_middle);
    });
  }

  std::optional<Box> along(std::size_t i, Point size) {
    for (const Box& box : places_along(wishes_[i], size))
      if (suits(box, i)) return box;
    return std::nullopt;
  }

  void take(const Box& box, std::size_t i) {
    constexpr float kAroundName = 3;
    occupied_.add(box, i);
    claimed_.add(box.grown(kAroundName), i);
  }
  bool is_free(const Box& box, std::size_t i) {
    return pane_.contains(box.min) && pane_.contains(box.max) && !occupied_.meets(box, i);
  }

  std::optional<Box> beside(std::size_t i, Point size) {
    const auto places = places_beside(wishes_[i], size);
    if (suits(places.front(), i)) return places.front();
    for (std::size_t n = 1; n < places.size(); ++n) {
      // A name at a corner is not in line with its mark, so it has to keep further from the others.
      const float apart = n <= kOpposite ? 0.0f : 8.0f;
      if (!claimed_.meets(places[n].grown(apart), i) && suits(places[n], i)) return places[n];
    }
    return std::nullopt;
  }

  /// Tries positions on growing circles around the mark.
  std::optional<Box> further_away(std::size_t i, Demand demand) {
    constexpr int kDirections = 12;
    const LabelWish& w = wishes_[i];
    const Point size = least_size(w);
    for (float reach = w.radius + size.y * 1.5f; reach < w.radius + 160; reach += size.y)
      for (int turn = 0; turn < kDirections; ++turn) {
        const float angle = std::numbers::pi_v<float> * (0.5f + 2.0f * static_cast<float>(turn) / kDirections);
        const Point direction = on_circle({}, 1, angle);
        const Point middle = w.anchor + direction * reach + Point{direction.x * size.x * 0.5f, 0};
        const Box box = centred(slid_into_pane(middle, size), size);
        if (demand == Demand::nearest_to_its_mark
                ? suits(box, i)
                : is_free(box, i) && (demand == Demand::free || !claimed_.meets(box, i)))
          return box;
      }
    return std::nullopt;
  }

  std::span<const LabelWish> wishes_;
  std::span<const Point> marks_;
  Box pane_;
  Occupied occupied_;
  Occupied claimed_;  ///< The surroundings of marks and names. A reader takes text there for a part of them.
};

}  // namespace

std::vector<std::optional<PlacedLabel>> place_labels(std::span<const LabelWish> wishes, std::span<const Box> obstacles,
                                                     const Box& pane, std::span<const Point> others) {
  constexpr int kTries = 4;
  std::vector<Point> marks(others.begin(), others.end());
  for (const LabelWish& w : wishes) marks.push_back(w.anchor);
  std::vector<std::optional<PlacedLabel>> best;
  std::size_t fewest = kNoWish;
  std::vector<std::size_t> urgent;
  for (int attempt = 0; attempt < kTries && fewest > 0; ++attempt) {
    LabelPlacer placer(wishes, obstacles, pane, marks, urgent);
    std::vector<std::optional<PlacedLabel>> placed;
    std::size_t failed = 0;
    for (std::size_t i = 0; i < wishes.size(); ++i) {
      placed.push_back(placer.place(i));
      if (!wishes[i].must || !pane.contains(wishes[i].anchor) || (placed[i] && !placed[i]->leader)) continue;
      ++failed;
      std::erase(urgent, i);
      urgent.insert(urgent.begin(), i);
    }
    if (failed >= fewest) continue;
    fewest = failed;
    best = std::move(placed);
  }
  return best;
}

}  // namespace netsplit

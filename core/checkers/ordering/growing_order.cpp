#include "core/checkers/ordering/growing_order.h"

#include <algorithm>

namespace netsplit::checkers {
namespace {

constexpr std::uint32_t kNoEdge = 0xffffffff;
constexpr std::uint32_t kStart = 0xfffffffe;

}  // namespace

GrowingOrder::GrowingOrder(std::span<const std::uint32_t> order)
    : place_(order.size()), out_(order.size(), kNoEdge), in_(order.size(), kNoEdge), by_(order.size(), kNoEdge) {
  for (std::uint32_t place = 0; place < order.size(); ++place) place_[order[place]] = place;
}

void GrowingOrder::forget_marks() {
  for (const std::uint32_t node : ahead_) by_[node] = kNoEdge;
  for (const std::uint32_t node : behind_) by_[node] = kNoEdge;
  ahead_.clear();
  behind_.clear();
}

/// Only nodes that stand between the two can be on the way.
bool GrowingOrder::reaches(std::uint32_t from, std::uint32_t to) {
  path_.clear();
  if (place_[from] >= place_[to]) return from == to;
  forget_marks();
  by_[from] = kStart;
  ahead_.push_back(from);
  for (std::size_t i = 0; i < ahead_.size(); ++i) {
    for (std::uint32_t e = out_[ahead_[i]]; e != kNoEdge; e = edges_[e].next_out) {
      ++steps_;
      const std::uint32_t next = edges_[e].to;
      if (by_[next] != kNoEdge || place_[next] > place_[to]) continue;
      by_[next] = e;
      ahead_.push_back(next);
      if (next != to) continue;
      for (std::uint32_t node = to; node != from; node = edges_[by_[node]].from) path_.push_back(edges_[by_[node]]);
      std::reverse(path_.begin(), path_.end());
      return true;
    }
  }
  return false;
}

bool GrowingOrder::add(std::uint32_t from, std::uint32_t to, std::uint32_t label) {
  const std::uint32_t first_place = place_[to];
  if (first_place <= place_[from]) {
    if (reaches(to, from)) return false;
    reorder(from, first_place);
  }
  edges_.push_back({from, to, label, out_[from], in_[to]});
  out_[from] = in_[to] = static_cast<std::uint32_t>(edges_.size() - 1);
  return true;
}

/// What leads to `from` moves before what `to` leads to (which `ahead_` still has), within the places that both hold.
void GrowingOrder::reorder(std::uint32_t from, std::uint32_t first_place) {
  by_[from] = kStart;
  behind_.push_back(from);
  for (std::size_t i = 0; i < behind_.size(); ++i)
    for (std::uint32_t e = in_[behind_[i]]; e != kNoEdge; e = edges_[e].next_in) {
      ++steps_;
      const std::uint32_t next = edges_[e].from;
      if (by_[next] != kNoEdge || place_[next] < first_place) continue;
      by_[next] = e;
      behind_.push_back(next);
    }
  const auto by_place = [&](std::uint32_t a, std::uint32_t b) { return place_[a] < place_[b]; };
  std::sort(ahead_.begin(), ahead_.end(), by_place);
  std::sort(behind_.begin(), behind_.end(), by_place);
  places_.clear();
  for (const std::uint32_t node : behind_) places_.push_back(place_[node]);
  for (const std::uint32_t node : ahead_) places_.push_back(place_[node]);
  std::sort(places_.begin(), places_.end());
  std::size_t next = 0;
  for (const auto* nodes : {&behind_, &ahead_})
    for (const std::uint32_t node : *nodes) place_[node] = places_[next++];
}

void GrowingOrder::shrink(std::size_t edges) {
  while (edges_.size() > edges) {
    const Edge& last = edges_.back();
    out_[last.from] = last.next_out;
    in_[last.to] = last.next_in;
    edges_.pop_back();
  }
}

}  // namespace netsplit::checkers

#include "core/protocols/crdt/text.h"

#include <algorithm>

#include "core/protocols/crdt/characters.h"

namespace netsplit::crdt {
namespace {

constexpr std::uint64_t kCharacterBytes = 12;  ///< its name and that of its parent
constexpr std::uint64_t kCrowdRange = 64;
constexpr Dot kBeginning{kNobody, 0};  ///< the parent of what is typed into an empty text

}  // namespace

void Text::Delta::merge(const Delta& next) {
  typed.insert(typed.end(), next.typed.begin(), next.typed.end());
  erased.insert(erased.end(), next.erased.begin(), next.erased.end());
}

Size Text::Delta::size() const { return {typed.size(), kCharacterBytes * typed.size() + kDotBytes * erased.size(), 0}; }

bool Text::has_child(const Dot& parent, bool left) const {
  if (parent == kBeginning) return !left && rope_.counts().all > 0;
  const Character& c = rope_.at(rope_.place_of(parent));
  return left ? c.has_left : c.has_right;
}

/// The children on one side, by name.
Text::Siblings Text::siblings(const Dot& parent, bool left) const {
  if (!has_child(parent, left)) return {};
  if (parent.number / kCrowdRange < crowds_.size()) {
    const Crowds& crowds = *crowds_[parent.number / kCrowdRange];
    if (const auto found = crowds.find({parent, left}); found != crowds.end()) return found->second;
  }
  // There is one: whatever stands next to the parent on this side is that child or hangs on it.
  const Place place = rope_.place_of(parent);
  const Character* c = &rope_.at(left ? rope_.previous(place) : rope_.next(place));
  while (c->parent_name() != parent) c = &rope_.at(rope_.place_of(c->parent_name()));
  return {c->name()};
}

/// The first or last character of all that hangs on this one.
Text::Place Text::outermost(Dot name, bool left) const {
  while (has_child(name, left)) {
    const Siblings children = siblings(name, left);
    name = left ? children.front() : children.back();
  }
  return rope_.place_of(name);
}

void Text::type(Character c) {
  const Dot parent = c.parent_name();
  const bool left = c.is_left != 0;
  // What builds on something that is missing has come too early, and is told again.
  if (c.number != rope_.typed_by(c.replica) + 1 || (parent != kBeginning && !rope_.has(parent))) return;
  Place place = rope_.place_of(parent);
  if (has_child(parent, left)) {
    Siblings all = siblings(parent, left);
    const auto at = by_arrival ? all.begin() : std::lower_bound(all.begin(), all.end(), c.name());
    if (left && at != all.end())
      place = outermost(*at, true);
    else if (!left && at != all.begin())
      place = rope_.next(outermost(*(at - 1), false));
    else if (!left)
      place = rope_.next(place);
    all.insert(at, c.name());
    while (crowds_.size() <= parent.number / kCrowdRange) crowds_.push_back(Cow(Crowds{}));
    crowds_.write(parent.number / kCrowdRange).write()[{parent, left}] = std::move(all);
  } else {
    if (parent != kBeginning) rope_.note_child(place, left);
    if (!left) place = rope_.next(place);
  }
  rope_.insert_before(place, c);
}

Text::Delta Text::edit(const Edit& edit, const Mark& mark) {
  Delta told;
  const NodeId self = mark.dot.replica;
  const std::size_t end = edit.at == kAtTheEnd ? length() : std::min(length(), static_cast<std::size_t>(edit.at));
  if (edit.what == Edit::Do::erase) {
    const auto count = static_cast<std::size_t>(edit.amount);
    const std::size_t from = edit.at == kAtTheEnd ? length() - std::min(length(), count) : end;
    Place place = rope_.shown_at(from);
    for (std::size_t i = 0; i < count && place; place = rope_.next(place))
      if (!rope_.at(place).erased) told.erased.push_back(rope_.at(place).name()), ++i;
    merge(told);
    return told;
  }
  // To the right of the character before, or where something hangs there, to the left of the next one (the paper's algorithm 1).
  Dot before = end == 0 ? kBeginning : rope_.at(rope_.shown_at(end - 1)).name();
  bool left = has_child(before, false);
  if (left) before = rope_.at(rope_.next(rope_.place_of(before))).name();
  auto number = static_cast<std::uint32_t>(rope_.typed_by(self));
  for (const char32_t code : characters_of(edit.value)) {
    const Character c{.code = code,
                      .is_left = left,
                      .has_left = 0,
                      .has_right = 0,
                      .erased = 0,
                      .number = ++number,
                      .parent_number = static_cast<std::uint32_t>(before.number),
                      .replica = self,
                      .parent = before.replica};
    type(c);
    told.typed.push_back(c);
    before = c.name();
    left = false;
  }
  return told;
}

void Text::merge(const Delta& delta) {
  for (const Character& c : delta.typed) type(c);
  for (const Dot& name : delta.erased) rope_.erase(name);
}

void Text::merge(const Text& other) {
  std::vector<Dot> missing;  // each on top of what hangs on it, or was typed after it
  for (const Dot& found : other.rope_.typed_beyond(rope_)) {
    missing.push_back(found);
    while (!missing.empty()) {
      const Dot name = missing.back();
      if (name == kBeginning || rope_.has(name)) {
        missing.pop_back();
        continue;
      }
      Character c = other.rope_.at(other.rope_.place_of(name));
      const Dot earlier{name.replica, name.number - 1};
      const bool follows = earlier.number == 0 || rope_.has(earlier);
      if (follows && (c.parent_name() == kBeginning || rope_.has(c.parent_name()))) {
        c.has_left = c.has_right = 0;
        type(c);
        missing.pop_back();
      } else {
        missing.push_back(follows ? c.parent_name() : earlier);
      }
    }
  }
  for (const Dot& name : other.rope_.erased_beyond(rope_)) rope_.erase(name);
}

Size Text::size() const {
  const Rope::Counts counts = rope_.counts();
  return {rope_.bytes(), kCharacterBytes * counts.all, counts.all - counts.shown};
}

std::vector<Dot> Text::between(const Dot& first, const Dot& last) const {
  std::vector<Dot> names;
  if (!rope_.has(first) || !rope_.has(last)) return names;
  for (Place place = rope_.place_of(first); place; place = rope_.next(place)) {
    names.push_back(rope_.at(place).name());
    if (names.back() == last) return names;
  }
  return names;
}

void Text::hash_into(Hasher& h) const {
  h.add(by_arrival);
  for (Place place = rope_.next({}); place; place = rope_.next(place)) rope_.at(place).hash_into(h);
}

/// Where pieces begin and end depends on the order in which things came, and means nothing.
bool Text::operator==(const Text& o) const {
  Place mine = rope_.next({});
  Place theirs = o.rope_.next({});
  while (mine && theirs) {
    if (!(rope_.at(mine) == o.rope_.at(theirs))) return false;
    mine = rope_.next(mine);
    theirs = o.rope_.next(theirs);
  }
  return !mine && !theirs && by_arrival == o.by_arrival;
}

}  // namespace netsplit::crdt

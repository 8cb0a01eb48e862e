#include "core/protocols/crdt/rope.h"

#include <algorithm>
#include <cassert>
#include <utility>

#include "core/base/fixed_math.h"
#include "core/protocols/crdt/characters.h"

namespace netsplit::crdt {
namespace {

constexpr std::size_t kMostInLeaf = 96;
constexpr std::size_t kMostBelow = 16;
constexpr std::uint64_t kMersenne = (std::uint64_t{1} << 61) - 1;
constexpr std::uint64_t kRadix = 0x1e3779b97f4a7c15;

/// (a * b + c) modulo kMersenne, of numbers below it.
std::uint64_t multiply_add(std::uint64_t a, std::uint64_t b, std::uint64_t c) {
  const Wide whole = Wide{a} * b + c;
  const std::uint64_t folded =
      (static_cast<std::uint64_t>(whole) & kMersenne) + static_cast<std::uint64_t>(whole >> 61);
  return folded >= kMersenne ? folded - kMersenne : folded;
}

template <class T>
std::vector<T> take_second_half(std::vector<T>& all) {
  const auto middle = all.begin() + std::ssize(all) / 2;
  std::vector<T> half(middle, all.end());
  all = std::vector<T>(all.begin(), middle);
  return half;
}

}  // namespace

void Character::hash_into(Hasher& h) const {
  h.add(std::uint64_t{code} << 8 | is_left << 3 | has_left << 2 | has_right << 1 | erased);
  netsplit::hash_into(h, name());
  netsplit::hash_into(h, parent_name());
}

const Rope::Author& Rope::author(NodeId replica) const {
  static const Author kSilent;
  for (const Author& one : authors_)
    if (one.replica == replica) return one;
  return kSilent;
}

Rope::Author& Rope::write_author(NodeId replica) {
  for (Author& one : authors_)
    if (one.replica == replica) return one;
  return authors_.emplace_back(Author{.replica = replica});
}

Rope::Place Rope::place_of(const Dot& name) const {
  assert(has(name));
  if (name.number == 0) return {};
  const std::uint32_t piece = author(name.replica).pieces[name.number - 1];
  const std::vector<Character>& all = pieces_[piece]->characters;
  std::uint32_t i = 0;
  while (all[i].number != name.number || all[i].replica != name.replica) ++i;
  return {piece, i};
}

Rope::Place Rope::shown_at(std::size_t index) const {
  if (index >= counts().shown) return {};
  std::uint32_t piece = root_;
  while (!pieces_[piece]->below.empty()) {
    auto child = pieces_[piece]->below.begin();
    for (; index >= pieces_[*child]->counts.shown; ++child) index -= pieces_[*child]->counts.shown;
    piece = *child;
  }
  const std::vector<Character>& all = pieces_[piece]->characters;
  std::uint32_t i = 0;
  for (; all[i].erased || index > 0; ++i)
    if (!all[i].erased) --index;
  return {piece, i};
}

/// How many characters stand before it, erased ones too.
std::uint32_t Rope::position_of(Place place) const {
  std::uint32_t position = place.at;
  for (std::uint32_t piece = place.piece; piece != root_; piece = pieces_[piece]->parent)
    for (auto earlier = pieces_[pieces_[piece]->parent]->below.begin(); *earlier != piece; ++earlier)
      position += pieces_[*earlier]->counts.all;
  return position;
}

Rope::Place Rope::next(Place place) const {
  if (!place) return {pieces_.empty() ? kNone : 0, 0};
  const Piece& leaf = *pieces_[place.piece];
  return place.at + 1 < leaf.counts.all ? Place{place.piece, place.at + 1} : Place{leaf.after, 0};
}

Rope::Place Rope::previous(Place place) const {
  if (place && place.at > 0) return {place.piece, place.at - 1};
  const std::uint32_t before = place ? pieces_[place.piece]->before : last_;
  if (before == kNone) return {};
  return {before, pieces_[before]->counts.all - 1};
}

std::uint32_t Rope::add(Piece piece) {
  pieces_.push_back(Cow(std::move(piece)));
  return static_cast<std::uint32_t>(pieces_.size() - 1);
}

/// That leaf has so many more of this character, or fewer.
void Rope::count(std::uint32_t leaf, const Character& c, int all, int shown) {
  std::string utf8;
  append_utf8(utf8, c.code);
  bytes_ += static_cast<std::uint32_t>(shown * std::ssize(utf8));
  for (std::uint32_t at = leaf; at != kNone;) {
    Piece& piece = write(at);
    piece.counts.all += static_cast<std::uint32_t>(all);
    piece.counts.shown += static_cast<std::uint32_t>(shown);
    piece.fingerprint.reset();
    at = piece.parent;
  }
}

void Rope::insert_before(Place place, const Character& c) {
  assert(c.number == typed_by(c.replica) + 1);
  if (root_ == kNone) root_ = last_ = add({});
  if (!place) place = {last_, pieces_[last_]->counts.all};
  std::vector<Character>& all = write(place.piece).characters;
  all.insert(all.begin() + place.at, c);
  Author& by = write_author(c.replica);
  by.pieces.push_back(place.piece);
  if (c.erased) by.erased.insert(c.number);
  count(place.piece, c, 1, c.erased ? 0 : 1);
  if (all.size() == kMostInLeaf) split(place.piece);
}

void Rope::split(std::uint32_t piece) {
  Piece& old = write(piece);
  if (piece == root_) old.parent = root_ = add({.counts = old.counts, .below = {piece}});
  const std::uint32_t fresh =
      add({.parent = old.parent, .below = take_second_half(old.below), .characters = take_second_half(old.characters)});
  Piece& half = write(fresh);
  const auto move = [&](Counts moved) {
    half.counts = {half.counts.all + moved.all, half.counts.shown + moved.shown};
    old.counts = {old.counts.all - moved.all, old.counts.shown - moved.shown};
  };
  for (const std::uint32_t child : half.below) {
    write(child).parent = fresh;
    move(pieces_[child]->counts);
  }
  for (const Character& c : half.characters) {
    write_author(c.replica).pieces.write(c.number - 1) = fresh;
    move({1, c.erased ? 0u : 1u});
  }
  if (half.below.empty()) {
    half.before = piece;
    half.after = std::exchange(old.after, fresh);
    (half.after == kNone ? last_ : write(half.after).before) = fresh;
  }
  std::vector<std::uint32_t>& siblings = write(old.parent).below;
  siblings.insert(std::find(siblings.begin(), siblings.end(), piece) + 1, fresh);
  if (siblings.size() == kMostBelow) split(old.parent);
}

void Rope::note_child(Place parent, bool left) {
  Character& c = write(parent.piece).characters[parent.at];
  if (left)
    c.has_left = 1;
  else
    c.has_right = 1;
}

void Rope::erase(const Dot& name) {
  if (!has(name)) return;
  const Place place = place_of(name);
  if (at(place).erased) return;
  Character& c = write(place.piece).characters[place.at];
  c.erased = 1;
  write_author(c.replica).erased.insert(c.number);
  count(place.piece, c, 0, -1);
}

std::vector<Dot> Rope::typed_beyond(const Rope& other) const {
  std::vector<std::pair<std::uint32_t, Dot>> placed;
  for (const Author& by : authors_)
    for (Dot name{by.replica, other.typed_by(by.replica) + 1}; name.number <= by.pieces.size(); ++name.number)
      placed.emplace_back(position_of(place_of(name)), name);
  std::sort(placed.begin(), placed.end());
  std::vector<Dot> names;
  names.reserve(placed.size());
  for (const auto& [position, name] : placed) names.push_back(name);
  return names;
}

std::vector<Dot> Rope::erased_beyond(const Rope& other) const {
  std::vector<Dot> names;
  for (const Author& by : authors_)
    for (const std::uint32_t number : by.erased.without(other.author(by.replica).erased))
      names.push_back({by.replica, number});
  return names;
}

void Rope::Fingerprint::append(const Fingerprint& next) {
  value = multiply_add(value, next.power, next.value);
  power = multiply_add(power, next.power, 0);
}

Rope::Fingerprint Rope::fingerprint_of(std::uint32_t piece) const {
  const Piece& p = *pieces_[piece];
  if (p.fingerprint) return *p.fingerprint;
  Fingerprint whole;
  for (const std::uint32_t child : p.below) whole.append(fingerprint_of(child));
  for (const Character& c : p.characters)
    if (!c.erased) whole.append({c.code + std::uint64_t{1}, kRadix});
  return p.fingerprint.emplace(whole);
}

std::string Rope::text(std::size_t enough) const {
  std::string all;
  for (Place place = shown_at(0); place && all.size() < enough; place = next(place))
    if (const Character& c = at(place); !c.erased) append_utf8(all, c.code);
  return all;
}

std::size_t Rope::footprint() const {
  return sizeof(*this) + pieces_.size() * (sizeof(Piece) + kMostInLeaf * sizeof(Character)) +
         counts().all * sizeof(std::uint32_t);
}

}  // namespace netsplit::crdt

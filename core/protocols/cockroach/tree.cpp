#include "core/protocols/cockroach/tree.h"

namespace netsplit::cockroach {
namespace {

bool lies_before(const Tree::Item& item, const std::string& key, Timestamp at) {
  const int order = item.key.compare(key);
  return order < 0 || (order == 0 && item.at < at);
}

}  // namespace

bool Tree::Knot::operator==(const Knot& o) const {
  return item == o.item && lesser == o.lesser && greater == o.greater;
}

const Tree::Item* Tree::find(const std::string& key, Timestamp at) const {
  const Item* item = first_from(key, at);
  return item && item->at == at && item->key == key ? item : nullptr;
}

const Tree::Item* Tree::first_from(const std::string& key, Timestamp at) const {
  const Item* best = nullptr;
  for (const Link* link = &root_; !link->empty();) {
    const bool before = lies_before((*link)->item, key, at);
    if (!before) best = &(*link)->item;
    link = before ? &(*link)->greater : &(*link)->lesser;
  }
  return best;
}

const Tree::Item* Tree::last_before(const std::string& key, Timestamp at) const {
  const Item* best = nullptr;
  for (const Link* link = &root_; !link->empty();) {
    const bool before = lies_before((*link)->item, key, at);
    if (before) best = &(*link)->item;
    link = before ? &(*link)->greater : &(*link)->lesser;
  }
  return best;
}

void Tree::put(Item item) {
  Link right = cut(root_, item.key, item.at.next());
  cut(root_, item.key, item.at);
  Hasher h;
  netsplit::hash_into(h, item.key);
  netsplit::hash_into(h, item.at);
  root_ = join(join(std::move(root_), Link(Knot{std::move(item), h.value()})), std::move(right));
}

void Tree::erase(const std::string& key, Timestamp at) {
  Link right = cut(root_, key, at.next());
  cut(root_, key, at);
  root_ = join(std::move(root_), std::move(right));
}

Tree Tree::split_off(const std::string& key) {
  Tree right;
  right.root_ = cut(root_, key, kEarliest);
  return right;
}

void Tree::absorb(const Tree& right) {
  if (const Item* first = right.first_from({})) cut(root_, first->key, kEarliest);
  root_ = join(std::move(root_), right.root_);
}

std::uint64_t Tree::digest_of(const Link& link) {
  if (link.empty()) return 0;
  if (!link->digest) link->digest = hash_of(link->item) + digest_of(link->lesser) + digest_of(link->greater);
  return *link->digest;
}

void Tree::recount(Knot& knot) {
  knot.size = 1 + size_of(knot.lesser) + size_of(knot.greater);
  knot.digest.reset();
}

/// Leaves what lies before that place, and gives the rest.
Tree::Link Tree::cut(Link& link, const std::string& key, Timestamp at) {
  if (link.empty()) return {};
  Knot& knot = link.write();
  if (lies_before(knot.item, key, at)) {
    Link rest = cut(knot.greater, key, at);
    recount(knot);
    return rest;
  }
  Link left = std::move(knot.lesser);
  knot.lesser = cut(left, key, at);
  recount(knot);
  return std::exchange(link, std::move(left));
}

Tree::Link Tree::join(Link left, Link right) {
  if (left.empty()) return right;
  if (right.empty()) return left;
  if (left->priority >= right->priority) {
    Knot& knot = left.write();
    knot.greater = join(std::move(knot.greater), std::move(right));
    recount(knot);
    return left;
  }
  Knot& knot = right.write();
  knot.lesser = join(std::move(left), std::move(knot.lesser));
  recount(knot);
  return right;
}

}  // namespace netsplit::cockroach

#include "core/checkers/models/set_model.h"

#include <algorithm>
#include <functional>

#include "core/checkers/history/list_text.h"

namespace netsplit::checkers {
namespace {

bool contains(const std::vector<Atom>& more, const std::vector<Atom>& less) {
  return std::includes(more.begin(), more.end(), less.begin(), less.end());
}

bool repeats(const std::vector<Atom>& elements) {
  return std::adjacent_find(elements.begin(), elements.end()) != elements.end();
}

}  // namespace

const SetModel::Elements& SetModel::elements_of(Atom list) {
  const auto [known, is_new] = lists_.try_emplace(list);
  if (!is_new || list == kNothing) return known->second;
  // What no call names is nothing here, and nobody adds that.
  if (!is_list(atoms_->text(list))) known->second.push_back(kNothing);
  for (const std::string& item : items_of(atoms_->text(list))) known->second.push_back(atoms_->find(item));
  std::sort(known->second.begin(), known->second.end());
  return known->second;
}

bool SetModel::only_grows(std::span<const Call> calls) const {
  std::vector<Atom> added;
  for (const Call& call : calls) {
    if (call.verb == Verb::add && call.said == Said::nothing)
      added.push_back(call.value);
    else if (call.verb != Verb::read)
      return false;
  }
  std::sort(added.begin(), added.end());
  return !repeats(added);
}

Model::State SetModel::begin(const Atoms& atoms, std::span<const Call> calls, Use use) {
  if (atoms_ != &atoms) lists_.clear();
  atoms_ = &atoms;
  snapshots_.clear();
  impossible_.clear();
  elements_.clear();
  places_ = {};
  whole_.clear();
  counts_ = use == Use::linearization && only_grows(calls);
  if (counts_) {
    read_snapshots(calls);
    return 0;
  }
  for (const Call& call : calls) {
    if (call.verb != Verb::read) place(call.value);
    if (call.verb == Verb::read && call.known())
      for (const Atom element : elements_of(call.result)) place(element);
  }
  sets_ = CanonicalMap(elements_.size());
  return CanonicalMap::kEmpty;
}

std::uint32_t SetModel::place(Atom element) {
  std::uint32_t place = places_.find(element);
  if (place != FlatTable::kAbsent) return place;
  place = static_cast<std::uint32_t>(elements_.size());
  places_.insert(element, place);
  elements_.push_back(element);
  return place;
}

/// In the order of their answers, so that the first which no order explains is found.
void SetModel::read_snapshots(std::span<const Call> calls) {
  std::vector<Call> reads;
  std::vector<Call> adds;
  for (const Call& call : calls)
    if (call.verb == Verb::add || call.known()) (call.verb == Verb::add ? adds : reads).push_back(call);
  const auto sooner = [](const Call& a, const Call& b) { return a.answered < b.answered; };
  std::sort(reads.begin(), reads.end(), sooner);
  std::sort(adds.begin(), adds.end(), sooner);
  for (const Call& read : reads) {
    const Elements& elements = elements_of(read.result);
    if (fits(read, elements, adds))
      take(read, elements);
    else
      impossible_.push_back(read.answered);
  }
  first_seen_ = {};
  for (std::uint32_t s = 0; s < snapshots_.size(); ++s)
    for (const Atom element : *snapshots_[s].elements)
      if (first_seen_.find(element) == FlatTable::kAbsent) first_seen_.insert(element, s);
}

/// A read happens after what it shows began and before the end of what it lacks. Since all of them lie in one chain, it is
/// enough to look at each of them alone.
bool SetModel::fits(const Call& read, const Elements& elements, std::span<const Call> adds) const {
  if (repeats(elements)) return false;
  Moment earliest = read.invoked;
  Moment latest = read.answered;
  std::size_t found = 0;
  for (const Call& add : adds) {
    if (std::binary_search(elements.begin(), elements.end(), add.value)) {
      earliest = std::max(earliest, add.invoked);
      ++found;
    } else {
      latest = std::min(latest, add.answered);
    }
  }
  const Snapshot* before = nullptr;
  const Snapshot* after = nullptr;
  for (const Snapshot& other : snapshots_) {
    if (other.elements->size() < elements.size()) earliest = std::max(earliest, other.invoked);
    if (other.elements->size() > elements.size()) latest = std::min(latest, other.answered);
    if (other.elements->size() <= elements.size())
      before = &other;
    else if (!after)
      after = &other;
  }
  return found == elements.size() && earliest < latest && (!before || contains(elements, *before->elements)) &&
         (!after || contains(*after->elements, elements));
}

void SetModel::take(const Call& read, const Elements& elements) {
  const auto after = std::find_if(snapshots_.begin(), snapshots_.end(),
                                  [&](const Snapshot& s) { return s.elements->size() >= elements.size(); });
  if (after == snapshots_.end() || after->elements->size() > elements.size()) {
    snapshots_.insert(after, {&elements, read.invoked, read.answered});
    return;
  }
  after->invoked = std::max(after->invoked, read.invoked);
  after->answered = std::min(after->answered, read.answered);
}

bool SetModel::possible(const Call& call) const {
  return !std::binary_search(impossible_.begin(), impossible_.end(), call.answered);
}

Model::State SetModel::step(State state, const Call& call) {
  if (!counts_) return change(state, call);
  if (call.verb == Verb::read) {
    if (!call.known()) return state;
    return possible(call) && elements_of(call.result).size() == state ? state : kRefused;
  }
  // It comes when all that was seen without it is there.
  const std::size_t seen = std::min<std::size_t>(first_seen_.find(call.value), snapshots_.size());
  const bool ready = seen == 0 || state >= snapshots_[seen - 1].elements->size();
  return ready ? state + 1 : call.known() ? kRefused : state;
}

Model::State SetModel::change(State state, const Call& call) {
  if (call.verb == Verb::read) {
    if (!call.known()) return state;
    const auto [whole, is_new] = whole_.try_emplace(call.result, CanonicalMap::kEmpty);
    if (is_new) {
      const Elements& elements = elements_of(call.result);
      for (const Atom element : elements) whole->second = sets_.with(whole->second, place(element), 1);
      if (repeats(elements)) whole->second = kRefused;
    }
    return whole->second == state ? state : kRefused;
  }
  const std::uint32_t at = place(call.value);
  const bool there = sets_.at(state, at) != 0;
  const bool truth = call.verb == Verb::add ? !there : there;
  if (call.known() && call.said != Said::nothing && (call.said == Said::yes) != truth) return kRefused;
  return call.verb == Verb::contains ? state : sets_.with(state, at, call.verb == Verb::add ? 1 : 0);
}

std::uint64_t SetModel::effect(const Call& call) {
  if (counts_ && call.verb == Verb::add) return first_seen_.find(call.value);
  return std::uint64_t{call.value} * kVerbs + static_cast<std::uint64_t>(call.verb);
}

std::string SetModel::describe(State state) const {
  std::vector<std::string> texts;
  for (std::uint32_t i = 0; i < elements_.size(); ++i)
    if (sets_.at(state, i) != 0) texts.push_back(item_text(std::string(atoms_->text(elements_[i]))));
  std::sort(texts.begin(), texts.end());
  return list_text(texts);
}

}  // namespace netsplit::checkers

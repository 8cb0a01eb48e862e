#include "core/search/explore/explorer.h"

#include <algorithm>
#include <cassert>
#include <tuple>
#include <utility>

#include "core/search/parallel.h"

namespace netsplit::search {
namespace {

constexpr std::size_t kChunk = 64;
/// Successors for which there is room in any case: more than the states of most systems have.
constexpr std::size_t kLeastRoom = 1024;

/// What a choice adds to them is far less than what there was: some messages, each of which may arrive, be lost or come
/// twice.
std::size_t room_after(std::size_t most_successors) { return std::max(kLeastRoom, 4 * most_successors); }

}  // namespace

Explorer::Explorer(const World& world, const ExploreOptions& options)
    : options_(options),
      space_(std::make_unique<StateSpace>(world, options.symmetry)),
      visited_(options.partial_order),
      rng_(Rng::stream(options.seed, "explore")) {
  Worker& worker = workers_.emplace_back();
  worker.expander = std::make_unique<Expander>(*space_, options_);
  const std::vector<std::uint32_t> first = worker.expander->first();
  root_ = worker.expander->fingerprint(first);
  room_for_each_ = room_after(worker.expander->expand(first).size());
  visited_.insert(root_, root_, 0, kAllAwake);
  visited_.count(1);
  worker.level.push(first, root_);
  counts_.generated = counts_.distinct = counts_.waiting = 1;
  if (options_.order == Order::depth) depths_ = {0};
}

Explorer::~Explorer() = default;

/// Finds out what may follow on a state. Whether that has been seen is settled later: by then the memory that says so has come.
void Explorer::look_at(Worker& worker, Unsure& u) {
  std::uint64_t idle = 0;
  if (options_.partial_order)
    worker.expander->expand(u.state, visited_.awake(u.fingerprint));
  else
    worker.expander->expand_changes(u.state, idle);
  worker.expander->hand_over(u.successors);
  worker.generated += idle;
  if (u.successors.empty() && idle == 0 && !worker.expander->lacks_timeouts(u.state)) ++worker.dead_ends;
  worker.most_successors = std::max(worker.most_successors, u.successors.size() + static_cast<std::size_t>(idle));
  for (const Successor& s : u.successors)
    if (!s.asleep) visited_.prefetch(s.fingerprint);
}

/// What is new of that is looked at on the next level.
void Explorer::settle(Worker& worker, const Unsure& u, std::uint32_t level) {
  for (const Successor& s : u.successors) {
    ++(s.asleep ? worker.asleep : worker.generated);
    if (s.asleep) continue;
    if (s.breaks_a_claim) {
      Broken broken{*s.observation->finding, s.fingerprint, u.fingerprint};
      if (comes_first(broken, worker.broken)) worker.broken = std::move(broken);
    }
    if (s.fingerprint == u.fingerprint || !visited_.insert(s.fingerprint, u.fingerprint, level + 1, s.awake)) continue;
    ++worker.distinct;
    if (s.breaks_a_claim) continue;
    worker.expander->write(u.state, s, worker.scratch);
    worker.next.push(worker.scratch, s.fingerprint);
  }
}

/// Whichever thread comes first: of several broken claims the one with the smallest fingerprints counts.
bool Explorer::comes_first(const Broken& a, const std::optional<Broken>& b) {
  return !b || std::tie(a.after, a.from) < std::tie(b->after, b->from);
}

/// What the threads have counted since the last time.
void Explorer::take_counts() {
  for (Worker& worker : workers_) {
    counts_.generated += std::exchange(worker.generated, 0);
    counts_.asleep += std::exchange(worker.asleep, 0);
    counts_.dead_ends += std::exchange(worker.dead_ends, 0);
    room_for_each_ = std::max(room_for_each_, room_after(worker.most_successors));
    if (worker.broken && comes_first(*worker.broken, broken_)) broken_ = std::move(worker.broken);
    worker.broken.reset();
  }
  counts_.distinct = visited_.size();
}

/// All states of a level have been looked at. False when it is over.
bool Explorer::end_level() {
  for (Worker& worker : workers_) {
    // What has grown is used again: memory that is new costs more than what is put there.
    worker.level.clear();
    std::swap(worker.level, worker.next);
    worker.place = 0;
  }
  if (broken_) {
    end_ = End::broken;
    counts_.depth = depth_ + 1;
    return false;
  }
  if (counts_.waiting == 0) {
    end_ = End::whole;
    return false;
  }
  counts_.depth = ++depth_;
  if (out_of_states()) end_ = End::out_of_states;
  if (depth_ >= options_.depth) end_ = End::out_of_depth;
  return end_ == End::open;
}

bool Explorer::advance(std::uint64_t states, unsigned threads) {
  if (end_ != End::open) return false;
  if (options_.order == Order::depth) return advance_depth_first(states);
  if (options_.order == Order::random) return advance_random(states);
  if (options_.depth == 0) {
    end_ = End::out_of_depth;
    return false;
  }
  return advance_breadth_first(states, threads);
}

/// Looks at some states of the level. A thread begins with those that it has found itself: their successors have much in
/// common, and what it wrote of these is near to it and far from the others. False when none are left.
bool Explorer::look_at_some(unsigned number) {
  Worker& worker = workers_[number];
  for (std::size_t i = 0; i < workers_.size(); ++i) {
    Worker& from = workers_[(number + i) % workers_.size()];
    const std::size_t size = from.level.size();
    const std::size_t first = from.place < size ? from.place.fetch_add(kChunk) : size;
    if (first >= size) continue;
    const std::size_t last = std::min(first + kChunk, size);
    for (std::size_t k = first; k < last; ++k) {
      Unsure& u = worker.unsure[k % 2];
      u.fingerprint = from.level.read(k, u.state);
      look_at(worker, u);
      if (k > first) settle(worker, worker.unsure[(k - 1) % 2], depth_);
    }
    settle(worker, worker.unsure[(last - 1) % 2], depth_);
    visited_.count(std::exchange(worker.distinct, 0));
    return true;
  }
  return false;
}

bool Explorer::advance_breadth_first(std::uint64_t states, unsigned threads) {
  while (workers_.size() < threads) workers_.emplace_back().expander = std::make_unique<Expander>(*space_, options_);
  std::atomic<std::uint64_t> looked_at{0};
  while (looked_at < states) {
    const std::size_t room = threads * kChunk * room_for_each_;
    visited_.make_room(room, threads);
    // With a broken claim the level is looked at to its end, so that it's the same one with any number of threads.
    in_parallel(threads, [&](unsigned number) {
      while (looked_at < states && (broken_ || !out_of_states()) && visited_.has_room(room) && look_at_some(number))
        looked_at += kChunk;
    });
    take_counts();
    counts_.waiting = 0;
    bool done = true;
    for (const Worker& worker : workers_) {
      const std::size_t left = worker.level.size() - std::min<std::size_t>(worker.place, worker.level.size());
      counts_.waiting += left + worker.next.size();
      done = done && left == 0;
    }
    if (done) return end_level();
    if (out_of_states() && !broken_) {
      end_ = End::out_of_states;
      return false;
    }
  }
  return true;
}

/// The states that wait are a stack. What lies deeper than allowed may have a shorter way that is never looked for, so a
/// bound on depth makes this an incomplete search.
bool Explorer::advance_depth_first(std::uint64_t states) {
  Worker& worker = workers_.front();
  Frontier& stack = worker.level;
  for (; states > 0; --states) {
    if (stack.size() == 0 || out_of_states() || broken_) {
      end_ = broken_ ? End::broken : stack.size() > 0 ? End::out_of_states : cut_ ? End::sampled : End::whole;
      return false;
    }
    Unsure& top = worker.unsure.front();
    top.fingerprint = stack.read(stack.size() - 1, top.state);
    const std::uint32_t depth = depths_.back();
    stack.pop();
    depths_.pop_back();
    if (depth >= options_.depth) {
      cut_ = true;  // What lies behind it may be near by another way, which comes to it second and goes no further.
      continue;
    }
    visited_.make_room(room_for_each_);
    look_at(worker, top);
    settle(worker, top, depth);
    visited_.count(std::exchange(worker.distinct, 0));
    take_counts();
    for (std::size_t i = 0; i < worker.next.size(); ++i) {
      const std::uint64_t fingerprint = worker.next.read(i, worker.scratch);
      stack.push(worker.scratch, fingerprint);
      depths_.push_back(depth + 1);
    }
    worker.next.clear();
    counts_.depth = std::max(counts_.depth, depth + 1);
    counts_.waiting = stack.size();
  }
  return true;
}

/// One walk after the other from the first state, each choice drawn from all there are.
bool Explorer::advance_random(std::uint64_t states) {
  Worker& worker = workers_.front();
  for (; states > 0; --states) {
    if (broken_ || walks_ >= options_.walks || out_of_states()) {
      end_ = broken_ ? End::broken : out_of_states() ? End::out_of_states : End::sampled;
      return false;
    }
    if (walker_.empty()) {
      worker.level.read(0, walker_);
      walk_ = {root_};
    }
    const std::vector<Successor>& successors = worker.expander->expand(walker_);
    const auto depth = static_cast<std::uint32_t>(walk_.size() - 1);
    if (successors.empty() || depth >= std::min(options_.depth, 10'000u)) {
      if (successors.empty() && !worker.expander->lacks_timeouts(walker_)) ++counts_.dead_ends;
      walker_.clear();
      ++walks_;
      continue;
    }
    const Successor& s = successors[rng_.below(successors.size())];
    ++counts_.generated;
    visited_.make_room(1);
    if (visited_.insert(s.fingerprint, walk_.back(), depth + 1)) {
      visited_.count(1);
      ++counts_.distinct;
    }
    counts_.depth = std::max(counts_.depth, depth + 1);
    if (s.breaks_a_claim) broken_ = {*s.observation->finding, s.fingerprint, walk_.back()};
    worker.expander->write(walker_, s, worker.scratch);
    walker_ = worker.scratch;
    walk_.push_back(s.fingerprint);
  }
  return true;
}

std::vector<std::uint64_t> Explorer::path() const {
  assert(broken_);
  if (options_.order == Order::random) return walk_;
  std::vector<std::uint64_t> path;
  path.push_back(broken_->after);
  for (std::uint64_t at = broken_->from; at != root_; at = *visited_.parent_of(at)) path.push_back(at);
  path.push_back(root_);
  std::reverse(path.begin(), path.end());
  return path;
}

std::size_t Explorer::bytes() const {
  std::size_t bytes = visited_.bytes() + space_->program_bytes();
  for (const Worker& w : workers_) bytes += w.level.bytes() + w.next.bytes();
  return bytes;
}

}  // namespace netsplit::search

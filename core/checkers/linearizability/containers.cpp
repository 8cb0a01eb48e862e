#include "core/checkers/linearizability/containers.h"

#include <algorithm>
#include <cassert>
#include <map>
#include <utility>

#include "core/checkers/linearizability/nesting.h"

namespace netsplit::checkers {
namespace {

constexpr std::uint32_t kNoCall = 0xffffffff;

/// A value that came and perhaps went, or a call that found nothing there.
struct Passage {
  Stay stay;  ///< of a call that found nothing: `in_from` and `out_to` are its own
  std::uint32_t in = kNoCall;
  std::uint32_t out = kNoCall;
  bool found_nothing() const { return in == kNoCall; }
};
using Events = std::vector<Passage>;
using Rule = bool (*)(const Events&);

std::vector<Stay> stays_of(const Events& events) {
  std::vector<Stay> stays;
  for (const Passage& e : events)
    if (!e.found_nothing()) stays.push_back(e.stay);
  return stays;
}

/// Whether each call that found nothing there was under way at a moment at which nothing was surely there.
bool can_be_empty(const Events& events) {
  std::vector<Stay> there = stays_of(events);
  std::erase_if(there, [](const Stay& s) { return !s.surely_there(); });
  std::sort(there.begin(), there.end(), [](const Stay& a, const Stay& b) { return a.in_to < b.in_to; });
  std::vector<std::pair<Moment, Moment>> stretches;  // without a gap
  for (const Stay& s : there) {
    if (stretches.empty() || stretches.back().second < s.in_to) stretches.emplace_back(s.in_to, s.out_from);
    stretches.back().second = std::max(stretches.back().second, s.out_from);
  }
  return std::all_of(events.begin(), events.end(), [&](const Passage& e) {
    if (!e.found_nothing()) return true;
    const auto after = std::partition_point(stretches.begin(), stretches.end(),
                                            [&](const auto& s) { return s.first < e.stay.in_from; });
    return after == stretches.begin() || (after - 1)->second < e.stay.out_to;
  });
}

/// Nobody who surely came later may surely have gone earlier.
bool queue_can_hold(const Events& events) {
  std::vector<Stay> stays = stays_of(events);
  std::sort(stays.begin(), stays.end(), [](const Stay& a, const Stay& b) { return a.in_to < b.in_to; });
  std::vector<Moment> last_out;  // of those up to here
  for (const Stay& s : stays) last_out.push_back(std::max(last_out.empty() ? 0 : last_out.back(), s.out_from));
  const auto overtakes = [&](const Stay& s) {
    const auto before =
        std::partition_point(stays.begin(), stays.end(), [&](const Stay& other) { return other.in_to < s.in_from; });
    return before != stays.begin() && last_out[static_cast<std::size_t>(before - stays.begin()) - 1] > s.out_to;
  };
  return std::none_of(stays.begin(), stays.end(), overtakes) && can_be_empty(events);
}

bool stack_can_hold(const Events& events) { return can_be_nested(stays_of(events)) && can_be_empty(events); }

/// A few of the events that break the rule by themselves; the earliest, where there are several such. Each round finds the
/// shortest beginning that breaks it together with those found so far: its last event is one of them.
/// REQUIRES: all of them break it, and some of those that do still do with others added.
Events core_of(Events events, Rule rule) {
  assert(!rule(events));
  std::sort(events.begin(), events.end(),
            [](const Passage& a, const Passage& b) { return a.stay.out_to < b.stay.out_to; });
  Events core;
  while (rule(core)) {
    std::size_t holds = 0;
    std::size_t breaks = events.size();
    while (breaks - holds > 1) {
      const std::size_t middle = (holds + breaks) / 2;
      Events some = core;
      some.insert(some.end(), events.begin(), events.begin() + static_cast<std::ptrdiff_t>(middle));
      (rule(some) ? holds : breaks) = middle;
    }
    core.push_back(events[breaks - 1]);
    events.resize(breaks - 1);
  }
  return core;
}

/// What the calls say of each value.
class Reading {
 public:
  explicit Reading(std::span<const Call> calls) : calls_(calls) {
    for (std::uint32_t i = 0; i < calls.size(); ++i) put_in(i);
    for (std::uint32_t i = 0; i < calls.size(); ++i) take_out(i);
    for (Passage& e : events_) tighten(e);
    // What nobody is known to have taken, and nobody is known to have put in, needn't have been there.
    std::erase_if(events_, [&](const Passage& e) { return e.out == kNoCall && !calls_[e.in].known(); });
  }

  Decision decide(Rule rule) {
    if (!strange_.empty()) return broken(strange_);
    if (!distinct_) return {};
    if (rule(events_)) return {Answer::holds, {}};
    if (unknown_.empty()) return broken(core_of(events_, rule));
    // Calls without an answer may have taken some of what is left: as many as there are, or in the best case all of it.
    if (rule(taken(unknown_.size(), true))) return {Answer::holds, {}};
    const Events best = taken(events_.size(), false);
    return rule(best) ? Decision{} : broken(core_of(best, rule));
  }

 private:
  static bool puts(const Call& call) { return call.verb == Verb::enqueue || call.verb == Verb::push; }

  void put_in(std::uint32_t call) {
    const Call& c = calls_[call];
    if (!puts(c)) return;
    distinct_ &= c.value != kNothing && event_of_.try_emplace(c.value, events_.size()).second;
    events_.push_back({{.in_from = c.invoked, .in_to = c.answered}, call, kNoCall});
  }
  void take_out(std::uint32_t call) {
    const Call& c = calls_[call];
    if (puts(c)) return;
    if (!c.known()) return unknown_.push_back(call);
    if (c.result == kNothing) {
      events_.push_back({{.in_from = c.invoked, .out_to = c.answered}, kNoCall, call});
      return;
    }
    const auto place = event_of_.find(c.result);
    if (place == event_of_.end()) {
      if (strange_.empty()) strange_ = {{{}, kNoCall, call}};
      return;
    }
    Passage& e = events_[place->second];
    const bool again = e.out != kNoCall;
    if (distinct_ && strange_.empty() && (again || c.answered < e.stay.in_from)) strange_ = {e, {{}, kNoCall, call}};
    if (again) return;
    e.out = call;
    e.stay.out_from = c.invoked;
    e.stay.out_to = c.answered;
  }
  /// It was there before it went.
  static void tighten(Passage& e) {
    if (e.found_nothing() || e.out == kNoCall) return;
    e.stay.in_to = std::min(e.stay.in_to, e.stay.out_to);
    e.stay.out_from = std::max(e.stay.out_from, e.stay.in_from);
  }

  /// As if calls without an answer had taken the first so many of those values that nobody is known to have taken: each of
  /// them one, or one of them all.
  Events taken(std::size_t most, bool each_one) const {
    Events events = events_;
    std::vector<Passage*> left;
    for (Passage& e : events)
      if (!e.found_nothing() && e.out == kNoCall) left.push_back(&e);
    std::sort(left.begin(), left.end(),
              [](const Passage* a, const Passage* b) { return a->stay.in_to < b->stay.in_to; });
    left.resize(std::min(left.size(), most));
    for (std::size_t i = 0; i < left.size(); ++i)
      left[i]->stay.out_from = std::max(calls_[unknown_[each_one ? i : 0]].invoked, left[i]->stay.in_from);
    return events;
  }

  Decision broken(const Events& core) const {
    std::vector<std::uint32_t> numbers = unknown_;
    for (const Passage& e : core)
      for (const std::uint32_t call : {e.in, e.out})
        if (call != kNoCall) numbers.push_back(call);
    std::sort(numbers.begin(), numbers.end());
    numbers.erase(std::unique(numbers.begin(), numbers.end()), numbers.end());
    Decision decision{Answer::broken, {}};
    for (const std::uint32_t call : numbers) decision.core.push_back(calls_[call]);
    return decision;
  }

  std::span<const Call> calls_;
  Events events_;
  std::map<Atom, std::size_t> event_of_;  ///< by value
  std::vector<std::uint32_t> unknown_;    ///< calls that may have taken something, or not
  Events strange_;                        ///< taken twice, or before it was put in, or never put in
  bool distinct_ = true;
};

}  // namespace

Decision decide_queue(std::span<const Call> calls) { return Reading(calls).decide(queue_can_hold); }
Decision decide_stack(std::span<const Call> calls) { return Reading(calls).decide(stack_can_hold); }

}  // namespace netsplit::checkers

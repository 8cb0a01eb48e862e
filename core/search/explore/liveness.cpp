#include "core/search/explore/liveness.h"

#include <algorithm>
#include <cassert>
#include <utility>

namespace netsplit::search {
namespace {

constexpr std::uint32_t kNone = 0xffffffff;

bool shows(Monitor& aim, Expander& expander, Words state) {
  std::vector<Finding> findings;
  for (std::size_t i = 0; i < expander.nodes(); ++i) {
    const LocalState& node = expander.local(state[i]);
    aim.observe(node.at, node.node->role, {}, aim.deadline(), findings);
  }
  return !aim.waits();
}

/// Of `some` only what `others` have, too. REQUIRES: both are sorted.
void keep_common(std::vector<std::uint64_t>& some, const std::vector<std::uint64_t>& others) {
  assert(std::is_sorted(some.begin(), some.end()) && std::is_sorted(others.begin(), others.end()));
  std::erase_if(some, [&](std::uint64_t s) { return !std::binary_search(others.begin(), others.end(), s); });
}

}  // namespace

std::uint64_t Liveness::duty(const Choice& choice, Expander& expander, Words state) {
  Hasher h;
  h.add(static_cast<std::uint64_t>(choice.kind) << 16 | index_of(choice.node));
  switch (choice.kind) {
    case Choice::Kind::deliver: h.add(expander.letter(choice.what).hash.own); break;
    case Choice::Kind::fire: expander.local(state[index_of(choice.node)]).timers[choice.what].hash_into(h); break;
    case Choice::Kind::finish_write: break;
    default: return 0;
  }
  return h.value() | 1;
}

Liveness::Liveness(const World& world, const ExploreOptions& options, const Monitor& aim)
    : options_(options),
      aim_(aim),
      space_(std::make_unique<StateSpace>(world, false)),
      expander_(std::make_unique<Expander>(*space_, options)) {
  const std::vector<std::uint32_t> first = expander_->first();
  if (shows(aim_, *expander_, first)) {
    answer_ = Answer::holds;
    return;
  }
  find(expander_->fingerprint(first), first, 0);
}

bool Liveness::reached_in(Words state) {
  Monitor aim = aim_;
  return shows(aim, *expander_, state);
}

bool Liveness::lacks_timeouts() const {
  return std::any_of(states_.begin(), states_.end(), [](const State& s) { return s.held; });
}

std::uint32_t Liveness::find(std::uint64_t fingerprint, Words state, std::uint32_t parent) {
  const auto number = static_cast<std::uint32_t>(states_.size());
  const auto [place, is_new] = known_.try_emplace(fingerprint, number);
  if (!is_new) return place->second;
  states_.push_back({fingerprint, parent, reached_in(state), expander_->lacks_timeouts(state), {}});
  words_.emplace_back(state.begin(), state.end());
  return number;
}

bool Liveness::advance(std::uint64_t states) {
  for (; states > 0 && answer_ == Answer::open; --states) {
    if (looked_at_ == states_.size()) {
      decide();
    } else if (states_.size() >= options_.states) {
      answer_ = Answer::undecided;
    } else {
      const auto at = static_cast<std::uint32_t>(looked_at_++);
      const std::vector<std::uint32_t> state = std::exchange(words_[at], {});
      if (states_[at].reached) continue;
      const std::vector<Successor> successors = expander_->expand(state);
      std::vector<std::uint32_t> next;
      for (const Successor& s : successors) {
        expander_->write(state, s, next);
        const std::uint32_t to = find(s.fingerprint, next, at);
        states_[at].next.push_back({to, duty(s.choice, *expander_, state)});
      }
    }
  }
  return answer_ == Answer::open;
}

std::vector<std::uint32_t> Liveness::way_to(std::uint32_t state) const {
  std::vector<std::uint32_t> way{state};
  while (way.back() != 0) way.push_back(states_[way.back()].parent);
  std::reverse(way.begin(), way.end());
  return way;
}

/// All states without it are known. States are numbered by how many choices away they are, so the first is the nearest.
void Liveness::decide() {
  const auto tell = [&](const std::vector<std::uint32_t>& way) {
    for (const std::uint32_t state : way) path_.push_back(states_[state].fingerprint);
  };
  for (std::uint32_t i = 0; i < states_.size(); ++i) {
    const State& s = states_[i];
    const bool ends = std::none_of(s.next.begin(), s.next.end(), [](const Edge& e) { return e.what != 0; });
    if (!s.without() || !ends) continue;
    tell(way_to(i));
    answer_ = Answer::dead_end;
    return;
  }
  std::vector<std::uint32_t> component_of;
  const std::vector<Component> all = components(component_of);
  const Component* nearest = nullptr;
  for (const Component& c : all)
    if (is_fair(c, component_of) && (!nearest || c.front() < nearest->front())) nearest = &c;
  if (!nearest) {
    answer_ = lacks_timeouts() ? Answer::undecided : Answer::holds;
    return;
  }
  tell(way_to(nearest->front()));
  round_.from = path_.size() - 1;
  for (const Edge& edge : round_in(*nearest, component_of)) {
    path_.push_back(states_[edge.to].fingerprint);
    round_.choices.push_back(edge.what);
  }
  answer_ = Answer::lasso;
}

/// Tarjan, "Depth-first search and linear graph algorithms", 1972, with a stack of its own.
std::vector<Liveness::Component> Liveness::components(std::vector<std::uint32_t>& component_of) const {
  const auto size = static_cast<std::uint32_t>(states_.size());
  component_of.assign(size, kNone);
  std::vector<std::uint32_t> index(size, kNone), low(size, 0), stack;
  std::vector<bool> on_stack(size);
  std::vector<std::pair<std::uint32_t, std::size_t>> calls;
  std::vector<Component> all;
  std::uint32_t count = 0;
  const auto enter = [&](std::uint32_t v) {
    index[v] = low[v] = count++;
    stack.push_back(v);
    on_stack[v] = true;
    calls.emplace_back(v, 0);
  };
  for (std::uint32_t root = 0; root < size; ++root) {
    if (index[root] != kNone || !states_[root].without()) continue;
    enter(root);
    while (!calls.empty()) {
      const std::uint32_t v = calls.back().first;
      if (calls.back().second < states_[v].next.size()) {
        const std::uint32_t to = states_[v].next[calls.back().second++].to;
        if (!states_[to].without()) continue;
        if (index[to] == kNone)
          enter(to);
        else if (on_stack[to])
          low[v] = std::min(low[v], index[to]);
        continue;
      }
      calls.pop_back();
      if (!calls.empty()) low[calls.back().first] = std::min(low[calls.back().first], low[v]);
      if (low[v] != index[v]) continue;
      Component& component = all.emplace_back();
      std::uint32_t member = kNone;
      while (member != v) {
        member = stack.back();
        stack.pop_back();
        on_stack[member] = false;
        component_of[member] = static_cast<std::uint32_t>(all.size() - 1);
        component.push_back(member);
      }
      std::sort(component.begin(), component.end());
    }
  }
  return all;
}

/// What may not be put off for ever in this state, sorted.
std::vector<std::uint64_t> Liveness::duties(std::uint32_t state) const {
  std::vector<std::uint64_t> all;
  for (const Edge& edge : states_[state].next)
    if (edge.what != 0) all.push_back(edge.what);
  std::sort(all.begin(), all.end());
  all.erase(std::unique(all.begin(), all.end()), all.end());
  return all;
}

/// True when one can go round in it for ever without putting anything off for ever. What all of its states owe must be
/// done somewhere inside; if it isn't, it isn't inside any smaller cycle either.
bool Liveness::is_fair(const Component& component, const std::vector<std::uint32_t>& component_of) const {
  const std::uint32_t number = component_of[component.front()];
  std::vector<std::uint64_t> owed = duties(component.front());
  std::vector<std::uint64_t> done;
  bool cycle = false;
  for (const std::uint32_t state : component) {
    keep_common(owed, duties(state));
    for (const Edge& edge : states_[state].next) {
      if (component_of[edge.to] != number) continue;
      cycle = true;
      done.push_back(edge.what);
    }
  }
  std::sort(done.begin(), done.end());
  return cycle && std::includes(done.begin(), done.end(), owed.begin(), owed.end());
}

/// From the component's first state back to it. What could happen all along the way happens on it: a shorter round may put
/// off what the component as a whole does not.
std::vector<Liveness::Edge> Liveness::round_in(const Component& component,
                                               const std::vector<std::uint32_t>& component_of) const {
  const std::uint32_t number = component_of[component.front()];
  std::vector<Edge> way;
  std::uint32_t here = component.front();
  std::vector<std::uint64_t> owed = duties(here);  // in all states so far, and not done
  // Goes the shortest way inside the component to an edge that fits, and over it.
  const auto go = [&](auto fits) {
    struct Step {
      std::uint32_t from;
      Edge edge;
    };
    std::map<std::uint32_t, Step> came{{here, {here, {}}}};
    std::vector<std::uint32_t> queue{here};
    for (std::size_t q = 0; q < queue.size(); ++q)
      for (const Edge& edge : states_[queue[q]].next) {
        if (component_of[edge.to] != number) continue;
        if (fits(edge)) {
          std::vector<Edge> back{edge};
          for (std::uint32_t at = queue[q]; at != here; at = came.at(at).from) back.push_back(came.at(at).edge);
          for (auto e = back.rbegin(); e != back.rend(); ++e) {
            std::erase(owed, e->what);
            keep_common(owed, duties(e->to));
            way.push_back(*e);
          }
          here = edge.to;
          return;
        }
        if (came.try_emplace(edge.to, Step{queue[q], edge}).second) queue.push_back(edge.to);
      }
  };
  while (!owed.empty())
    go([&, what = owed.front()](const Edge& e) {
      const std::vector<std::uint64_t> then = duties(e.to);
      return e.what == what || !std::binary_search(then.begin(), then.end(), what);
    });
  if (way.empty() || here != component.front()) go([&](const Edge& e) { return e.to == component.front(); });
  return way;
}

}  // namespace netsplit::search

#include "core/checkers/ordering/order_choice.h"

#include <algorithm>
#include <cassert>

namespace netsplit::checkers {
namespace {

/// After so many conflicts it begins anew with what it has learned, and then after half as many again.
constexpr std::uint64_t kFirstPatience = 200;

}  // namespace

OrderChoice::Literal OrderChoice::before(std::uint32_t a, std::uint32_t b) {
  assert(a != b);
  const std::uint64_t pair = std::uint64_t{std::min(a, b)} << 32 | std::max(a, b);
  std::uint32_t variable = by_nodes_.find(pair);
  if (variable == FlatTable::kAbsent) {
    variable = fresh(std::min(a, b), std::max(a, b), false);
    by_nodes_.insert(pair, variable);
  }
  return variable * 2 + (a < b ? 0 : 1);
}

OrderChoice::Literal OrderChoice::choice(bool likely) { return fresh(0, 0, likely) * 2; }

std::uint32_t OrderChoice::fresh(std::uint32_t a, std::uint32_t b, bool likely) {
  const auto variable = static_cast<std::uint32_t>(variables_.size());
  Variable& made = variables_.emplace_back();
  made.a = a;
  made.b = b;
  made.likely = likely;
  watched_.resize(variables_.size() * 2);
  return variable;
}

bool OrderChoice::is_so(Literal literal) const {
  const Variable& v = variables_[literal >> 1];
  const bool yes = v.value != Value::open ? v.value == Value::yes
                   : v.a == v.b           ? v.likely
                                          : order_.place(v.a) < order_.place(v.b);
  return yes == ((literal & 1) == 0);
}

std::uint32_t OrderChoice::store(std::span<const Literal> any, std::span<const std::uint32_t> parents, bool learned) {
  clauses_.push_back({literals_.size(), static_cast<std::uint32_t>(any.size()),
                      static_cast<std::uint32_t>(parents.size()), parents_.size(), learned});
  literals_.insert(literals_.end(), any.begin(), any.end());
  parents_.insert(parents_.end(), parents.begin(), parents.end());
  return static_cast<std::uint32_t>(clauses_.size() - 1);
}

/// That `last` cannot be true beside what made the edges of the order's path.
std::uint32_t OrderChoice::store_cycle(Literal last) {
  std::vector<Literal> any{opposite(last)};
  std::vector<std::uint32_t> nodes;
  for (const GrowingOrder::Edge& edge : order_.path()) {
    nodes.push_back(edge.from);
    nodes.push_back(edge.to);
    if (edge.label != kFixed) any.push_back(opposite(edge.label));
  }
  return store(any, nodes, false);
}

void OrderChoice::watch(std::uint32_t clause) {
  const auto any = literals(clauses_[clause]);
  if (any.size() < 2) return;
  watched_[any[0]].push_back(clause);
  watched_[any[1]].push_back(clause);
}

/// Before anything is decided: a literal that would close a cycle is false.
void OrderChoice::rule_out(Literal literal) {
  const Variable& v = variables_[literal >> 1];
  if (v.a == v.b || v.value != Value::open) return;
  const bool a_first = (literal & 1) == 0;
  if (order_.reaches(a_first ? v.b : v.a, a_first ? v.a : v.b)) assign(opposite(literal), store_cycle(literal));
}

void OrderChoice::require(std::span<const Literal> any, std::span<const std::uint32_t> about) {
  retreat(0);
  if (refuted_ != kNone) return;
  for (const Literal literal : any) rule_out(literal);
  const std::uint32_t clause = store(any, about, false);
  required_.push_back(clause);
  met_since_ = 0;
  const auto mine = literals(clauses_[clause]);
  const auto open = std::stable_partition(mine.begin(), mine.end(), [&](Literal l) { return value(l) != Value::no; });
  watch(clause);
  if (open == mine.begin()) {
    refuted_ = clause;
  } else if (open == mine.begin() + 1 && value(mine[0]) == Value::open) {
    assign(mine[0], clause);
  }
  if (refuted_ == kNone) refuted_ = propagate();
}

void OrderChoice::assign(Literal literal, std::uint32_t reason) {
  if (!is_so(literal)) met_since_ = 0;
  Variable& v = variables_[literal >> 1];
  if (v.a == v.b) v.likely = (literal & 1) == 0;
  v.value = (literal & 1) == 0 ? Value::yes : Value::no;
  v.level = static_cast<std::uint32_t>(levels_.size());
  v.reason = reason;
  trail_.push_back(literal);
}

/// The clause that has become false, or kNone.
std::uint32_t OrderChoice::propagate() {
  while (looked_at_ < trail_.size()) {
    const Literal literal = trail_[looked_at_++];
    const Variable& v = variables_[literal >> 1];
    const bool a_first = (literal & 1) == 0;
    if (v.a != v.b && !order_.add(a_first ? v.a : v.b, a_first ? v.b : v.a, literal)) return store_cycle(literal);
    const std::uint32_t conflict = visit_watches(opposite(literal));
    if (conflict != kNone) return conflict;
  }
  return kNone;
}

std::uint32_t OrderChoice::visit_watches(Literal wrong) {
  std::vector<std::uint32_t>& clauses = watched_[wrong];
  std::size_t kept = 0;
  std::uint32_t conflict = kNone;
  for (std::size_t i = 0; i < clauses.size(); ++i) {
    const std::uint32_t clause = clauses[i];
    ++steps_;
    const auto any = literals(clauses_[clause]);
    if (any[0] == wrong) std::swap(any[0], any[1]);
    if (conflict == kNone && value(any[0]) != Value::yes) {
      const auto other =
          std::find_if(any.begin() + 2, any.end(), [&](Literal literal) { return value(literal) != Value::no; });
      if (other != any.end()) {
        std::swap(any[1], *other);
        watched_[any[1]].push_back(clause);
        continue;
      }
      if (value(any[0]) == Value::no)
        conflict = clause;
      else
        assign(any[0], clause);
    }
    clauses[kept++] = clause;
  }
  clauses.resize(kept);
  return conflict;
}

/// Of a clause that takes part in a conflict, all literals but the one that it made true.
void OrderChoice::take_in(std::uint32_t clause, Literal but) {
  learned_from_.push_back(clause);
  for (const Literal literal : literals(clauses_[clause])) {
    Variable& v = variables_[literal >> 1];
    if (literal == but || v.seen) continue;
    v.seen = true;
    met_.push_back(literal >> 1);
    if (v.level == 0) {
      learned_from_.push_back(literal >> 1 | kVariable);
    } else if (v.level == levels_.size()) {
      ++at_this_level_;
    } else {
      learned_.push_back(literal);
    }
  }
}

/// Goes back from the conflict to the one literal of this level through which all of it passes, and learns its opposite
/// (the first unique implication point). Returns the new clause, whose first literal is to be made true.
std::uint32_t OrderChoice::learn(std::uint32_t conflict) {
  learned_.assign(1, 0);
  learned_from_.clear();
  met_.clear();
  at_this_level_ = 0;
  take_in(conflict, kNone);
  for (std::size_t i = trail_.size(); at_this_level_ > 0;) {
    const Literal literal = trail_[--i];
    const Variable& v = variables_[literal >> 1];
    if (!v.seen) continue;
    if (--at_this_level_ == 0)
      learned_[0] = opposite(literal);
    else
      take_in(v.reason, literal);
  }
  ++conflicts_;
  for (const std::uint32_t variable : met_) {
    variables_[variable].seen = false;
    variables_[variable].stamp = conflicts_;
  }
  const auto level = [&](Literal literal) { return variables_[literal >> 1].level; };
  if (learned_.size() > 1)
    std::iter_swap(learned_.begin() + 1, std::max_element(learned_.begin() + 1, learned_.end(),
                                                          [&](auto a, auto b) { return level(a) < level(b); }));
  retreat(learned_.size() > 1 ? level(learned_[1]) : 0);
  const std::uint32_t clause = store(learned_, learned_from_, true);
  watch(clause);
  return clause;
}

void OrderChoice::retreat(std::uint32_t level) {
  if (levels_.size() <= level) return;
  const Level to = levels_[level];
  for (std::size_t i = to.trail; i < trail_.size(); ++i) {
    Variable& v = variables_[trail_[i] >> 1];
    v.value = Value::open;
  }
  trail_.resize(to.trail);
  looked_at_ = to.trail;
  order_.shrink(to.edges);
  levels_.resize(level);
}

/// A requirement that the order as it stands does not meet, or kNone.
std::uint32_t OrderChoice::find_unmet() {
  for (; met_since_ < required_.size(); ++met_since_) {
    if (next_ == required_.size()) next_ = 0;
    const auto any = literals(clauses_[required_[next_]]);
    ++steps_;
    if (std::none_of(any.begin(), any.end(), [&](Literal literal) { return is_so(literal); })) return required_[next_];
    ++next_;
  }
  return kNone;
}

/// Meets it in the way that had most to do with conflicts lately; else by moving as little as possible.
void OrderChoice::decide(std::uint32_t clause) {
  const auto worth = [&](Literal literal) {
    const Variable& v = variables_[literal >> 1];
    const std::uint32_t a = order_.place(v.a);
    const std::uint32_t b = order_.place(v.b);
    return std::pair{v.stamp, ~std::max(a, b) + std::min(a, b)};
  };
  Literal best = kNone;
  for (const Literal literal : literals(clauses_[clause]))
    if (value(literal) == Value::open && (best == kNone || worth(literal) > worth(best))) best = literal;
  levels_.push_back({trail_.size(), order_.edges()});
  assign(best, kNone);
}

bool OrderChoice::used_up() const {
  const std::size_t bytes = order_.bytes() + by_nodes_.bytes() +
                            (literals_.size() + parents_.size()) * sizeof(Literal) +
                            clauses_.size() * (sizeof(Clause) + 2 * sizeof(std::uint32_t)) +
                            variables_.size() * (sizeof(Variable) + 2 * sizeof(decltype(watched_)::value_type));
  return steps() > budget_.steps || bytes > budget_.bytes;
}

Answer OrderChoice::search() {
  std::uint64_t conflicts = 0;
  std::uint64_t patience = kFirstPatience;
  while (refuted_ == kNone) {
    const std::uint32_t conflict = propagate();
    if (conflict != kNone) {
      if (levels_.empty()) {
        refuted_ = conflict;
        break;
      }
      const std::uint32_t clause = learn(conflict);
      assign(literals(clauses_[clause])[0], clause);
      if (++conflicts == patience) {
        patience += patience / 2;
        conflicts = 0;
        retreat(0);
      }
      continue;
    }
    if (used_up()) return Answer::unknown;
    const std::uint32_t unmet = find_unmet();
    if (unmet == kNone) return Answer::holds;
    decide(unmet);
  }
  return Answer::broken;
}

std::vector<std::uint32_t> OrderChoice::core() const {
  std::vector<std::uint32_t> nodes;
  std::vector<bool> clause_seen(clauses_.size());
  std::vector<bool> variable_seen(variables_.size());
  std::vector<std::uint32_t> left;
  const auto settled = [&](std::uint32_t clause) {  // the clause, and why its literals have the values that they have
    left.push_back(clause);
    const Clause& c = clauses_[clause];
    for (std::size_t i = c.begin; i < c.begin + c.size; ++i) left.push_back(literals_[i] >> 1 | kVariable);
  };
  if (refuted_ != kNone) settled(refuted_);
  while (!left.empty()) {
    const std::uint32_t next = left.back();
    left.pop_back();
    if (next & kVariable) {
      const std::uint32_t variable = next & ~kVariable;
      if (variable_seen[variable]) continue;
      variable_seen[variable] = true;
      if (variables_[variable].reason != kNone) settled(variables_[variable].reason);
      continue;
    }
    if (clause_seen[next]) continue;
    clause_seen[next] = true;
    const Clause& c = clauses_[next];
    auto& into = c.learned ? left : nodes;
    into.insert(into.end(), parents_.begin() + static_cast<std::ptrdiff_t>(c.parents_begin),
                parents_.begin() + static_cast<std::ptrdiff_t>(c.parents_begin + c.parents));
  }
  std::sort(nodes.begin(), nodes.end());
  nodes.erase(std::unique(nodes.begin(), nodes.end()), nodes.end());
  return nodes;
}

}  // namespace netsplit::checkers

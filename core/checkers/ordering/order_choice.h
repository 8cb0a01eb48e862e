#pragma once
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/checkers/history/flat_table.h"
#include "core/checkers/linearizability/linearizability.h"
#include "core/checkers/ordering/growing_order.h"

namespace netsplit::checkers {

/// Looks for an order of nodes that keeps to fixed edges and to requirements such as "a before b, or c before d".
///
/// Each "a before b" is a variable, of which one value adds the edge from a to b and the other the edge from b to a: a cycle
/// is a conflict. Conflicts are learned from and jumped back over, as in satisfiability solvers (Marques-Silva and Sakallah,
/// "GRASP", 1999; with orders as a theory: Bayless and others, "SAT Modulo Monotonic Theories", 2015). Only where the order
/// as it stands does not keep to a requirement is anything decided, so that where little is wrong little is searched.
class OrderChoice {
 public:
  /// A variable, or its opposite.
  using Literal = std::uint32_t;
  static constexpr Literal opposite(Literal literal) { return literal ^ 1; }

  /// `order` has the fixed edges, labelled kFixed.
  static constexpr std::uint32_t kFixed = 0xffffffff;
  OrderChoice(GrowingOrder& order, Budget budget) : order_(order), budget_(budget) {}

  /// REQUIRES: a and b are two nodes.
  Literal before(std::uint32_t a, std::uint32_t b);
  /// Something else that can be so or not so; it is as `likely` says until something speaks against it.
  Literal choice(bool likely);
  /// One at least must be true. `about`: the nodes that ask for it, for core(). Forgets what search() chose.
  void require(std::span<const Literal> any, std::span<const std::uint32_t> about);
  /// holds: the order keeps to all requirements; broken: none can; unknown: the budget is used up.
  Answer search();
  /// Whether the order, or a choice, is so now.
  bool is_so(Literal literal) const;
  std::uint64_t steps() const { return steps_ + order_.steps(); }
  bool used_up() const;
  /// After `broken`: nodes whose fixed edges and requirements suffice for it.
  std::vector<std::uint32_t> core() const;

 private:
  static constexpr std::uint32_t kNone = 0xffffffff;
  static constexpr std::uint32_t kVariable = 0x80000000;  ///< marks a variable among the parents of a clause
  enum class Value : std::uint8_t { open, yes, no };      ///< of a literal

  struct Variable {
    std::uint32_t a = 0;  ///< before b; a == b: no matter of order
    std::uint32_t b = 0;
    Value value = Value::open;
    bool likely = false;
    bool seen = false;
    std::uint32_t level = 0;
    std::uint32_t reason = kNone;  ///< the clause that left no choice
    std::uint64_t stamp = 0;       ///< of the latest conflict that it took part in
  };
  /// Learned ones have clauses and variables as parents, others nodes.
  struct Clause {
    std::size_t begin;
    std::uint32_t size;
    std::uint32_t parents;
    std::size_t parents_begin;
    bool learned;
  };
  struct Level {
    std::size_t trail;
    std::size_t edges;
  };

  Value value(Literal literal) const {
    const Value v = variables_[literal >> 1].value;
    return v == Value::open || (literal & 1) == 0 ? v : v == Value::yes ? Value::no : Value::yes;
  }
  std::span<Literal> literals(const Clause& c) { return std::span(literals_).subspan(c.begin, c.size); }
  std::uint32_t fresh(std::uint32_t a, std::uint32_t b, bool likely);
  std::uint32_t store(std::span<const Literal> any, std::span<const std::uint32_t> parents, bool learned);
  std::uint32_t store_cycle(Literal last);
  void watch(std::uint32_t clause);
  void rule_out(Literal literal);
  void assign(Literal literal, std::uint32_t reason);
  std::uint32_t propagate();
  std::uint32_t visit_watches(Literal wrong);
  std::uint32_t learn(std::uint32_t conflict);
  void take_in(std::uint32_t clause, Literal but);
  void retreat(std::uint32_t level);
  std::uint32_t find_unmet();
  void decide(std::uint32_t clause);

  GrowingOrder& order_;
  Budget budget_;
  FlatTable by_nodes_;
  std::vector<Variable> variables_;
  std::vector<Clause> clauses_;
  std::vector<Literal> literals_;
  std::vector<std::uint32_t> parents_;
  std::vector<std::vector<std::uint32_t>> watched_;  ///< by literal: the clauses to look at when it is false
  std::vector<Literal> trail_;
  std::size_t looked_at_ = 0;  ///< of the trail
  std::vector<Level> levels_;
  std::vector<std::uint32_t> required_;  ///< the clauses that are not learned
  std::size_t next_ = 0;                 ///< of these, to look at
  std::size_t met_since_ = 0;            ///< so many before it are met by the order as it stands
  std::uint64_t conflicts_ = 0;
  std::uint64_t steps_ = 0;
  std::uint32_t refuted_ = kNone;  ///< the clause that nothing can make true

  std::vector<Literal> learned_;  ///< of the conflict looked at
  std::vector<std::uint32_t> learned_from_;
  std::vector<std::uint32_t> met_;  ///< variables
  std::size_t at_this_level_ = 0;
};

}  // namespace netsplit::checkers

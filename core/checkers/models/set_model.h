#pragma once
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/checkers/history/canonical_map.h"
#include "core/checkers/history/flat_table.h"
#include "core/checkers/models/model.h"

namespace netsplit::checkers {

/// A set: add, remove, contains, and a read of all of it, which answers "[a b c]" in any order.
///
/// Mostly a set only grows, each element is added once, and what people ask is all of it. Then whole reads settle almost
/// everything: ordered by size each contains the one before, and an element comes in between the last that lacks it and the
/// first that has it. Elements that come between the same two reads are alike, so that the number of elements is all that
/// a state needs to be.
class SetModel final : public Model {
 public:
  State begin(const Atoms& atoms, std::span<const Call> calls, Use use) override;
  State step(State state, const Call& call) override;
  bool possible(const Call& call) const override;
  std::uint64_t effect(const Call& call) override;
  std::string describe(State state) const override;
  std::size_t bytes() const override { return sets_.bytes(); }

 private:
  using Elements = std::vector<Atom>;  ///< sorted
  /// A read that some order explains together with all that were answered before it.
  struct Snapshot {
    const Elements* elements;
    Moment invoked;   ///< the latest read of it
    Moment answered;  ///< the earliest
  };
  const Elements& elements_of(Atom list);
  bool only_grows(std::span<const Call> calls) const;
  void read_snapshots(std::span<const Call> calls);
  bool fits(const Call& read, const Elements& elements, std::span<const Call> adds) const;
  void take(const Call& read, const Elements& elements);
  State change(State state, const Call& call);
  std::uint32_t place(Atom element);

  const Atoms* atoms_ = nullptr;
  std::map<Atom, Elements> lists_;  ///< what was read, by its text

  bool counts_ = false;  ///< states are numbers of elements
  std::vector<Snapshot> snapshots_;
  FlatTable first_seen_;            ///< by element: the snapshot that has it first
  std::vector<Moment> impossible_;  ///< reads that no order explains, by when they were answered

  CanonicalMap sets_;  ///< else each state is one of these
  std::vector<Atom> elements_;
  FlatTable places_;
  std::map<Atom, State> whole_;
};

}  // namespace netsplit::checkers

#pragma once
#include <array>
#include <atomic>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/search/explore/expander.h"
#include "core/search/explore/frontier.h"
#include "core/search/explore/visited.h"

namespace netsplit::search {

/// Searches all that can happen from a moment on, whatever the order of events: explicit-state model checking (Clarke,
/// Emerson, Sistla 1986; as TLC does it: Yu, Manolios, Lamport, "Model checking TLA+ specifications", CHARME 1999), of the
/// very roles that run. Time is left out: clocks stand still, a timer may fire whenever it is armed, handling takes
/// none, and roles draw the same numbers each time. What the monitors remember is part of a state, so a claim about
/// history is checked in every history.
class Explorer {
 public:
  struct Counts {
    std::uint64_t generated = 0;  ///< successors, those seen before included; the first state counts too
    std::uint64_t asleep = 0;     ///< successors that were left out, because others lead where they do (SleepSets)
    std::uint64_t distinct = 0;
    std::uint64_t waiting = 0;    ///< states whose successors have not been looked at
    std::uint64_t dead_ends = 0;  ///< states in which nothing can happen any more
    std::uint32_t depth = 0;      ///< choices in the longest of the shortest ways
  };
  /// A claim that is broken, and where: as few choices as lead there, if the order is breadth-first.
  struct Broken {
    Finding finding;
    std::uint64_t after = 0;  ///< fingerprint of the state in which it is broken
    std::uint64_t from = 0;   ///< and of the one before
  };
  enum class End : std::uint8_t {
    open,
    whole,  ///< every state was looked at
    broken,
    out_of_states,
    out_of_depth,  ///< every state within so many choices was
    sampled,       ///< some within the bounds were, and others may not have been: random, or depth-first with a bound
  };

  /// REQUIRES: world.taken_over(), and nothing is due in it; with partial_order the order is breadth-first. `options` must
  /// outlive it.
  Explorer(const World& world, const ExploreOptions& options);
  ~Explorer();

  /// Looks at the successors of about so many more states. False when it is over. Several threads work breadth-first only;
  /// the counts at the end of each level are the same with any number of them.
  bool advance(std::uint64_t states, unsigned threads = 1);

  End end() const {
    return space_->stop() && (end_ == End::whole || end_ == End::out_of_depth) ? End::out_of_states : end_;
  }
  bool reduces() const { return options_.partial_order; }
  const Counts& counts() const { return counts_; }
  const Broken* broken() const { return broken_ ? &*broken_ : nullptr; }
  /// Fingerprints from the first state to the broken one. REQUIRES: broken().
  std::vector<std::uint64_t> path() const;
  std::size_t bytes() const;
  const StateSpace& space() const { return *space_; }

 private:
  /// A state, and its successors of which it isn't known yet whether they have been seen.
  struct Unsure {
    std::vector<std::uint32_t> state;
    std::uint64_t fingerprint = 0;
    std::vector<Successor> successors;
  };
  /// One thread's share.
  struct alignas(64) Worker {
    std::unique_ptr<Expander> expander;
    Frontier level;                     ///< what it found on the level before
    std::atomic<std::size_t> place{0};  ///< in it: others help when they have done with theirs
    Frontier next;
    std::uint64_t generated = 0;
    std::uint64_t asleep = 0;
    std::uint64_t distinct = 0;
    std::uint64_t dead_ends = 0;
    std::size_t most_successors = 0;  ///< that one of its states had
    std::optional<Broken> broken;
    std::array<Unsure, 2> unsure;  ///< one is settled when the other has been looked at
    std::vector<std::uint32_t> scratch;
  };

  void look_at(Worker& worker, Unsure& u);
  void settle(Worker& worker, const Unsure& u, std::uint32_t level);
  bool look_at_some(unsigned number);
  bool end_level();
  bool advance_breadth_first(std::uint64_t states, unsigned threads);
  bool advance_depth_first(std::uint64_t states);
  bool advance_random(std::uint64_t states);
  void take_counts();
  static bool comes_first(const Broken& a, const std::optional<Broken>& b);
  bool out_of_states() const { return visited_.size() >= options_.states || space_->is_exhausted(); }

  const ExploreOptions& options_;
  std::unique_ptr<StateSpace> space_;
  VisitedStates visited_;
  std::size_t room_for_each_;  ///< state whose successors are looked at: for more of them than any has
  std::deque<Worker> workers_;
  std::uint32_t depth_ = 0;
  std::vector<std::uint32_t> depths_;  ///< depth-first: of the states that wait
  std::vector<std::uint64_t> walk_;    ///< random: fingerprints of the walk
  std::vector<std::uint32_t> walker_;  ///< random: the state it has come to
  std::uint64_t walks_ = 0;
  bool cut_ = false;  ///< depth-first: a way was longer than the bound
  Rng rng_;
  std::uint64_t root_ = 0;
  Counts counts_;
  std::optional<Broken> broken_;
  End end_ = End::open;
};

}  // namespace netsplit::search

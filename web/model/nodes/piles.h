#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "core/checkers/flat_table.h"
#include "core/contracts/pending_request.h"
#include "core/sim/world.h"

namespace netsplit {

/// What a request is to whoever asked for it.
enum class Want : std::uint8_t {
  first,  ///< it waits for this answer
  again,  ///< it does, and has asked before
  left,   ///< it has given it up, or asks elsewhere by now: whatever is done for it is of use to nobody
};

/// The requests that are at a node. With a client are those that it couldn't leave with anybody: nobody can be reached, or
/// it has been turned away and waits until it asks again.
struct Pile {
  std::uint64_t first = 0;  ///< what nobody waits for by design, like the messages of a queue, is here as well
  std::uint64_t again = 0;
  std::uint64_t left = 0;
  std::uint32_t at_work = 0;           ///< of all these
  std::uint32_t at_work_for_none = 0;  ///< of these, those that were given up
  std::uint64_t size() const { return first + again + left; }
  /// Most of its work is of use to nobody.
  bool toils_in_vain() const { return at_work_for_none * 2 > at_work; }
  bool operator==(const Pile&) const = default;
};
/// "120 requests are here, 30 retried, 80 abandoned by their callers"; empty when there is none.
std::string pile_words(const Pile& pile);
/// The same as a part of a sentence: "120 requests, 30 retried".
std::string pile_parts(const Pile& pile);

/// The piles of all nodes at this moment, and which messages on their way are still wanted: what servers have is held against
/// what their callers wait for. All of it is read off the roles as they are now, so that it is the same after scrubbing there.
class Piles {
 public:
  void follow(const World& world);
  const Pile& of(NodeId node) const { return piles_[index_of(node)]; }
  Want want_of(const Packet& packet) const;
  void clear() { *this = Piles(); }

 private:
  struct Collector;
  static constexpr std::uint32_t kNone = checkers::FlatTable::kAbsent;
  /// Somebody waits for an answer.
  struct Awaited {
    NodeId asker = kNobody;
    NodeId server = kNobody;  ///< asked last
    bool again = false;
    bool found = false;          ///< it is known where the request is
    std::uint32_t next = kNone;  ///< of the same name
    /// Who asks again has given up the answers of all others. Of who has asked once a request may have been passed on.
    bool counts_on(NodeId asked) const { return !again || server == kNobody || server == asked; }
  };

  void add(const HeldRequest& held, NodeId holder);
  void add_unheld(const World& world, const Collector& told);
  void leave_with_asker(const World& world, NodeId asker, bool again);

  std::vector<Pile> piles_;
  std::vector<bool> telling_;   ///< by node: it tells what it waits for
  NodeId looked_up_ = kNobody;  ///< the last one of whom it was asked whether it is a client
  bool is_client_ = false;
  std::vector<Awaited> awaited_;
  checkers::FlatTable by_name_;  ///< the first of them
  std::uint64_t story_ = 0;      ///< of the run, up to this moment
  std::uint64_t steps_ = 0;
};

}  // namespace netsplit

#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "core/checkers/history/flat_table.h"
#include "core/contracts/pending_request.h"
#include "core/sim/world.h"

namespace netsplit {

/// Whether the caller still wants the answer to a request.
enum class Want : std::uint8_t {
  first,  ///< the caller waits for this answer
  again,  ///< the caller waits for it, and this is a retry
  left,   ///< the caller has given up or asks elsewhere, so work on it is wasted
};

/// The requests at a node. A client holds those that it could not hand to a server: none is reachable, or it was turned
/// away and waits to retry.
struct Pile {
  std::uint64_t first = 0;  ///< includes what by design has no waiting caller, such as a queue's messages
  std::uint64_t again = 0;
  std::uint64_t left = 0;
  std::uint64_t size() const { return first + again + left; }
  bool operator==(const Pile&) const = default;
};
/// "120 requests are here, 30 retried, 80 abandoned by their callers"; empty when there is none.
std::string pile_words(const Pile& pile);
/// The same as a part of a sentence: "120 requests, 30 retried".
std::string pile_parts(const Pile& pile);

/// The piles of all nodes at this moment, and which messages in flight are still wanted. The requests at servers are
/// matched with those that their callers wait for. Everything is read from the roles' current state, so seeking gives
/// the same result.
class Piles {
 public:
  void follow(const World& world);
  const Pile& of(NodeId node) const { return piles_[index_of(node)]; }
  Want want_of(const Packet& packet) const;

 private:
  struct Collector;
  static constexpr std::uint32_t kNone = checkers::FlatTable::kAbsent;
  /// Somebody waits for an answer.
  struct Awaited {
    NodeId asker = kNobody;
    NodeId server = kNobody;  ///< the server asked last
    bool again = false;
    bool found = false;          ///< it is known where the request is
    std::uint32_t next = kNone;  ///< the next entry with the same name
    /// A caller that retries has given up on all other servers. A first attempt may have been forwarded to another
    /// server.
    bool counts_on(NodeId asked) const { return !again || server == kNobody || server == asked; }
  };

  void add(const HeldRequest& held, NodeId holder);
  void add_unheld(const World& world, const Collector& told);
  void leave_with_asker(const World& world, NodeId asker, bool again);

  std::vector<Pile> piles_;
  std::vector<bool> telling_;   ///< by node: its role reports what it waits for
  NodeId looked_up_ = kNobody;  ///< the last node that was checked for being a client
  bool is_client_ = false;
  std::vector<Awaited> awaited_;
  checkers::FlatTable by_name_;  ///< the first entry with each name
  std::uint64_t story_ = 0;      ///< identifies the run up to this moment
  std::uint64_t steps_ = 0;
};

}  // namespace netsplit

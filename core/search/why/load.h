#pragma once
#include <optional>
#include <string>
#include <vector>

#include "core/search/why/figure.h"

// What queues and retries did in a stretch of a run, by what nodes count themselves and by the messages between them.
namespace netsplit::search {

/// Work that waits at a node, and more and more of it.
struct Pile {
  NodeId node = kNobody;
  Figure first;
  Figure last;
};
/// The one at which the others wait: whoever piles up work because somebody that it calls does isn't the place to look at.
/// Nothing when no queue grew.
std::optional<Pile> growing_pile(const Evidence& e, Window window);

/// What a node was asked for, and what became of it, as it counts that itself.
struct Flow {
  std::string_view what;  ///< "requests"
  Figure came;
  Figure done;
  std::optional<Figure> refused;
};
/// Nothing when it counts no such thing, or nobody asked.
std::optional<Flow> flow_of(const Evidence& e, NodeId node, Window window);

/// Calls to one node, as its callers count them.
struct Calls {
  std::vector<NodeId> callers;
  std::int64_t attempts = 0;
  std::int64_t retries = 0;
  std::int64_t in_time = 0;   ///< answers
  std::int64_t too_late = 0;  ///< answers that came when their caller had stopped waiting
  std::vector<Figure> figures;
};
/// Of all who call `node`.
Calls calls_to(const Evidence& e, NodeId node, Window window);

/// A node whose calls to others come to nothing.
struct DeadEnd {
  NodeId caller = kNobody;
  std::string what;  ///< "calls to pay"
  Figure attempts;
  Figure ok;
};
/// Of those that hardly ever succeeded the one that comes last in a chain of calls: the others fail because it does. Clients are
/// not looked at.
std::optional<DeadEnd> dead_end(const Evidence& e, Window window);

/// The queue that has handed out messages again most often, since nobody had finished them. Nothing when none has.
struct Repeated {
  NodeId queue = kNobody;
  Figure times;
};
std::optional<Repeated> handed_out_again(const Evidence& e, Window window);

/// One message at which consumers fail again and again, while they get others done. Nothing when there is none.
struct Poison {
  std::uint32_t message = 0;  ///< its number
  RecordId first = kNoRecord;
  std::size_t failures = 0;
};
std::optional<Poison> poison_in(const Evidence& e, Window window);

/// Messages from one node to another that were dropped, again and again for one reason.
struct Losses {
  NodeId from = kNobody;
  NodeId to = kNobody;
  RecordId first = kNoRecord;
  DropReason reason = DropReason::none;
  std::uint64_t dropped = 0;
  bool all = true;  ///< nothing arrived any more since the first
};
/// The pairs between which most was dropped, at most two.
std::vector<Losses> losses_in(const Evidence& e, Window window);

}  // namespace netsplit::search

#pragma once
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/append_log.h"
#include "core/protocols/kubernetes/messages.h"
#include "core/sim/outbox.h"

// The serving end of watches, in etcd and in an API server's watch cache: the recent changes, and who is told of the next.
namespace netsplit::kubernetes {

struct Watchers {
  using Who = std::pair<NodeId, std::uint8_t>;  ///< and the lane
  struct Stream {
    Watch watch;
    Time began{};
    std::uint64_t sent = 0;
    std::vector<Change> unsent;
    bool operator==(const Stream&) const = default;
  };
  struct Past {
    Change change;
    Time at{};
    bool operator==(const Past&) const = default;
  };

  /// When a client was last told news, and when it last wrote some.
  struct LastActivity {
    Time told = kForever;
    Time wrote = kForever;
  };

  std::uint64_t incarnation = 0;
  Revision compacted = 0;  ///< the history has all changes after this one
  Revision revision = 0;
  AppendLog<Past> history;
  std::map<Who, Stream> streams;
  std::set<std::pair<Kind, Who>> by_kind;
  std::set<std::pair<std::string, Who>> by_node;  ///< those whose filter names one, for its pods and itself
  std::vector<Who> due;                           ///< have something unsent
  std::int64_t expired = 0;                       ///< watches that were answered with 410
  Derived<std::map<NodeId, LastActivity>> contacts;   ///< only the stage reads them

  /// The history begins anew at this revision, and all watches end.
  void reset(Revision at, Outbox& out);
  /// REQUIRES: in the order of revisions, and a `flush` before anything else is called.
  void publish(const Change& change, Time now);
  /// Sends what was published. Changes older than `keep` are forgotten.
  void flush(Duration keep, Outbox& out);
  /// False when it is no Watch or Ping. `skip_compacted`: a mutation.
  bool receive(NodeId from, const Value& message, bool skip_compacted, Outbox& out);
  bool operator==(const Watchers&) const = default;

  // For watchers.cpp.
  void open(NodeId from, const Watch& watch, bool skip_compacted, Outbox& out);
  void close(Who who);
  void send(Who who, Stream& stream, Outbox& out);
};

/// They are not all about leases.
bool changes_non_lease(const std::vector<Change>& changes);

/// The answer to a list.
Listed list_of(const Cache& cache, const List& list);

}  // namespace netsplit::kubernetes

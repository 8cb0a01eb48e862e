#pragma once
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/append_log.h"
#include "core/protocols/kubernetes/messages.h"
#include "core/sim/outbox.h"

// The server side of watches, in etcd and in an API server's watch cache: the recent changes, and the open streams.
namespace netsplit::kubernetes {

struct Watchers {
  using Who = std::pair<NodeId, std::uint8_t>;  ///< A client and its lane.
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

  std::uint64_t incarnation = 0;
  Revision compacted = 0;  ///< The history has all changes after this revision.
  Revision revision = 0;
  AppendLog<Past> history;
  std::map<Who, Stream> streams;
  std::set<std::pair<Kind, Who>> by_kind;
  std::set<std::pair<std::string, Who>> by_node;  ///< Streams whose filter names a node.
  std::vector<Who> due;                           ///< Streams with unsent changes.
  std::int64_t expired = 0;                       ///< Watches that were answered with 410.

  /// Restarts the history at this revision, and closes all watches.
  void reset(Revision at, Outbox& out);
  /// REQUIRES: changes come in revision order, and `flush` is called before any other function.
  void publish(const Change& change, Time now);
  /// Sends what was published. Changes older than `keep` are forgotten.
  void flush(Duration keep, Outbox& out);
  /// Returns false unless the message is a Watch or a Ping. `skip_compacted` is the mutation of that name.
  bool receive(NodeId from, const Value& message, bool skip_compacted, Outbox& out);
  bool operator==(const Watchers&) const = default;

  // For watchers.cpp.
  void open(NodeId from, const Watch& watch, bool skip_compacted, Outbox& out);
  void close(Who who);
  void send(Who who, Stream& stream, Outbox& out);
};

/// The answer to a list.
Listed list_of(const Cache& cache, const List& list);

}  // namespace netsplit::kubernetes

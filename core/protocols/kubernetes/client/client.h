#pragma once
#include <map>
#include <vector>

#include "core/protocols/kubernetes/client/reflector.h"
#include "core/protocols/parts/deadlines.h"

namespace netsplit::kubernetes {

/// A component's way to the API: requests that each end with one answer, and a watched cache. Its owner hands it messages and
/// timers, and then takes `changes` and `answers`. It doesn't retry, and has no limit of its own (pacing.h has one).
struct Client {
  struct Answer {
    Request request;  ///< with the id that `send` gave
    Response response;
    bool ok() const { return response.status == Status::ok; }
    bool operator==(const Answer&) const = default;
  };
  struct Pending {
    Value request;
    NodeId server = kNobody;
    Time deadline{};
    bool operator==(const Pending&) const = default;
  };

  Connection connection;
  Reflector reflector;
  Cache cache;
  std::uint64_t last_id = 0;
  std::map<std::uint64_t, Pending> pending;  ///< by id, which is the order of their deadlines
  DeadlineTimer deadline_timer;
  std::vector<Change> changes;  ///< of the cache, which has them all already
  std::vector<Answer> answers;

  /// Clients on one node need different lanes. REQUIRES: there are servers.
  void start(const ConnectionConfig& config, User user, std::uint8_t lane, Outbox& out);
  bool is_started() const { return last_id != 0; }
  /// Begins to fill the cache. REQUIRES: started, and not watching.
  void watch(Filter filter, Outbox& out);
  /// The first list has come.
  bool has_synced() const { return reflector.lists > 0; }
  /// Gives the request's id. It goes as the client's user, unless it says `leader_election`.
  std::uint64_t send(Request request, Outbox& out);
  /// False when it is not for this client. A late answer to an earlier process is nobody's: see is_api_answer.
  bool receive(const Value& message, Outbox& out);
  bool timeout(Timer timer, Outbox& out);
  void describe(Describer& d) const;
  bool operator==(const Client&) const = default;
};

/// Whether it is of a type that clients get. A role understands it, also if none of its clients waits for it.
bool is_api_answer(const Value& message);

}  // namespace netsplit::kubernetes

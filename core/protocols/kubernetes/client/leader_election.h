#pragma once
#include <string>

#include "core/protocols/catalog.h"
#include "core/protocols/kubernetes/client/client.h"
#include "core/protocols/kubernetes/objects/cluster_objects.h"

// One of several copies of a component holds a Lease, and only that one works (client-go's leaderelection.go). A candidate goes by
// how long the lease has stayed unchanged on its own clock. Nothing fences a leader that was paused.
namespace netsplit::kubernetes {

struct ElectionConfig {
  Duration lease_duration = 15s;
  Duration renew_deadline = 10s;
  Duration retry_period = 2s;
  void options(Options& o);
  /// What client-go refuses.
  std::optional<ConfigProblem> problem() const;
  bool operator==(const ElectionConfig&) const = default;
};

struct LeaderElection {
  enum class Standing : std::uint8_t { candidate, leader, lost };
  ElectionConfig config;
  std::string name;  ///< of its lease in kube-system
  std::uint64_t incarnation = 0;
  Standing standing = Standing::candidate;  ///< lost: the process has to end, and its owner starts anew
  Ref observed;
  Time observed_at{};
  Time renew_by = kForever;
  std::uint64_t asking = 0;  ///< the id of its request

  void start(const ElectionConfig& c, std::string lease, Client& client, Outbox& out);
  /// False when it is the answer to somebody else.
  bool on_answer(const Client::Answer& answer, Client& client, Outbox& out);
  bool timeout(Timer timer, Client& client, Outbox& out);
  bool leads() const { return standing == Standing::leader; }
  /// Its standing, and the post "leader".
  void describe(Describer& d) const;
  bool operator==(const LeaderElection&) const = default;

  // For leader_election.cpp.
  void ask(Verb verb, Client& client, Outbox& out);
};

}  // namespace netsplit::kubernetes

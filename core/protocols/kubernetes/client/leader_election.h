#pragma once
#include <string>

#include "core/protocols/catalog.h"
#include "core/protocols/kubernetes/client/client.h"
#include "core/protocols/kubernetes/objects/cluster_objects.h"

// Of several replicas of a component, only the one that holds a Lease works (client-go's leaderelection.go). A candidate measures
// on its own clock how long the lease has stayed unchanged. Nothing fences a leader that was paused.
namespace netsplit::kubernetes {

struct ElectionConfig {
  Duration lease_duration = 15s;
  Duration renew_deadline = 10s;
  Duration retry_period = 2s;
  void options(Options& o);
  /// Rejects the settings that client-go rejects.
  std::optional<ConfigProblem> problem() const;
  bool operator==(const ElectionConfig&) const = default;
};

struct LeaderElection {
  enum class Standing : std::uint8_t { candidate, leader, lost };
  ElectionConfig config;
  std::string name;  ///< The name of the Lease in kube-system.
  std::uint64_t incarnation = 0;
  Standing standing = Standing::candidate;  ///< When it is `lost`, the owner must restart the process.
  Ref observed;
  Time observed_at{};
  Time renew_by = kForever;
  std::uint64_t asking = 0;  ///< The id of the open request; 0 if there is none.

  void start(const ElectionConfig& c, std::string lease, Client& client, Outbox& out);
  /// Returns false if the answer is not to an election request.
  bool on_answer(const Client::Answer& answer, Client& client, Outbox& out);
  bool timeout(Timer timer, Client& client, Outbox& out);
  bool leads() const { return standing == Standing::leader; }
  /// Describes the standing and the post "leader".
  void describe(Describer& d) const;
  bool operator==(const LeaderElection&) const = default;

  // For leader_election.cpp.
  void ask(Verb verb, Client& client, Outbox& out);
};

}  // namespace netsplit::kubernetes

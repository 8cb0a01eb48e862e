#pragma once
#include <string>

#include "core/protocols/kubernetes/etcd/etcd.h"

// What a request does to the store (the API server's generic registry, and its admission plugins). It is decided on cached objects,
// and the transaction compares each that was read. So a stale cache costs another attempt, and never gives a wrong answer.
namespace netsplit::kubernetes {

struct RegistryConfig {
  enum class Mutation : std::uint8_t { none, ignore_resource_version, evict_without_counting, skip_compacted };
  Duration not_ready_toleration = 300s;
  Duration unreachable_toleration = 300s;
  Mutation mutation = Mutation::none;
  bool operator==(const RegistryConfig&) const = default;
};

/// Its first op is about the request's object. A refusal has a transaction, too, which only compares.
struct Decision {
  Status status = Status::ok;
  std::string message;
  Txn txn;
  bool operator==(const Decision&) const = default;
};

/// The making of one.
struct DecisionContext {
  const RegistryConfig& config;
  const Cache& cache;
  const Objects& read_from_etcd;  ///< what the last attempt has found; an empty one is gone
  Time now;                ///< by the wall clock
  Decision decision;

  /// Empty when there is none.
  Ref read(const Key& key);
  /// REQUIRES: it was read.
  void put(Object object);
  void erase(const Key& key);
  /// Takes back all writes. Gives false.
  bool refuse(Status status, std::string message);
};

Decision decide(const Request& request, DecisionContext context);

/// Completes a new object, and charges quotas for it. False when it is refused.
bool admit(Object& object, DecisionContext& d);
/// What a pod gets from its priority class and from the server's defaults. False when it is refused.
bool complete_pod(Object& pod, DecisionContext& d);

/// `deployments.apps "web"`, as messages name an object.
std::string qualified(const Key& key);

}  // namespace netsplit::kubernetes

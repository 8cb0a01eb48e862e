#pragma once
#include <string_view>
#include <vector>

#include "core/protocols/kubernetes/machine.h"
#include "core/protocols/kubernetes/pod.h"

namespace netsplit::kubernetes {

struct NetworkConfig {
  void options(Options&) {}
  bool operator==(const NetworkConfig&) const = default;
};

/// A container of a pod; init containers count first.
struct ContainerId {
  Uid pod = 0;
  std::uint32_t index = 0;
  auto operator<=>(const ContainerId&) const = default;
};

/// The processes in a node's containers, and their network. The kubelet says when each begins and ends.
struct Applications {
  struct Probed {
    std::uint64_t ticket = 0;
    bool ok = false;
    bool operator==(const Probed&) const = default;
  };
  std::vector<Probed> probed;  ///< for the kubelet to take

  void start(const Machine&, const NetworkConfig&, Outbox&) {}
  /// Its process has started up, and takes requests from now on.
  void listen(const Ref& /*pod*/, ContainerId, Outbox&) {}
  /// It refuses new requests.
  void close(ContainerId) {}
  /// It answers nothing any more.
  void hang(ContainerId) {}
  /// Its process is gone, and the requests that it had fail.
  void end(ContainerId, Outbox&) {}
  /// Sends it a request that does all its steps. The result comes to `probed`, if ever. REQUIRES: it listens.
  void probe(ContainerId, std::uint64_t ticket, Outbox&) { probed.push_back({ticket, true}); }
  /// Requests in work or waiting.
  std::int64_t present(ContainerId) const { return 0; }
  /// What its requests have taken since it began to listen.
  Duration cpu(ContainerId) const { return {}; }
  /// Containers whose `present` has changed, for the kubelet to take: it ends one that has drained or is out of memory.
  std::vector<ContainerId> busied;
  /// False when it is for somebody else.
  bool receive(NodeId, const Value&, Outbox&) { return false; }
  bool timeout(Timer, Outbox&) { return false; }
  void describe(Describer&) const {}
  bool operator==(const Applications&) const = default;
};

}  // namespace netsplit::kubernetes

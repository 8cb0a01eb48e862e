#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "core/base/options.h"
#include "core/protocols/parts/service/caller.h"

namespace netsplit::service {

/// One step in handling a request, or a message of a queue.
struct Step {
  enum class Do : std::uint8_t { work, wait, call, read, write, publish };
  enum class FanOut : std::uint8_t { one, all };
  Do action = Do::work;
  Distribution time;  ///< CPU time for `work`, idle time for `wait`.
  std::vector<NodeId> to;
  FanOut fan_out = FanOut::one;
  std::int64_t times = 1;
  bool together = false;  ///< Runs in parallel with the step before.
  bool optional = false;  ///< The request continues if this step fails.
  Ratio chance = Ratio::one();
  std::int64_t bytes = 200;
  std::int64_t value_bytes = 0;
  bool dedup = false;
  CallPolicy call;
  BalancePolicy balance;
  bool with_key = false;   ///< For `publish`: the message carries the request's key.
  std::string key_prefix;  ///< For `read` and `write`: put before each key.
  void options(Options& o);
  /// Whether the step sends a request to another node.
  bool asks() const { return action >= Do::call; }
  Contract contract() const {
    return action == Do::publish ? Contract::queue : action == Do::call ? Contract::service : Contract::store;
  }
  Caller::Policies policies() const { return {call, balance, contract()}; }
  bool operator==(const Step&) const = default;
};

}  // namespace netsplit::service

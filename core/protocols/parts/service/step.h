#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "core/base/options.h"
#include "core/protocols/parts/service/caller.h"

namespace netsplit::service {

/// One thing that is done for a request, or for a message of a queue.
struct Step {
  enum class Do : std::uint8_t { work, wait, call, read, write, publish };
  enum class FanOut : std::uint8_t { one, all };
  Do action = Do::work;
  Distribution time;  ///< work: CPU time; wait: time without it
  std::vector<NodeId> to;
  FanOut fan_out = FanOut::one;
  std::int64_t times = 1;
  bool together = false;  ///< begins with the step before, and not after it
  bool optional = false;  ///< the request goes on without it when it fails
  Ratio chance = Ratio::one();
  std::int64_t bytes = 200;
  std::int64_t value_bytes = 0;
  bool dedup = false;
  CallPolicy call;
  BalancePolicy balance;
  bool with_key = false;   ///< publish: the message says what it is about
  std::string key_prefix;  ///< read, write: of the keys' names
  void options(Options& o);
  /// Somebody else is needed for it.
  bool asks() const { return action >= Do::call; }
  Contract contract() const {
    return action == Do::publish ? Contract::queue : action == Do::call ? Contract::service : Contract::store;
  }
  Caller::Policies policies() const { return {call, balance, contract()}; }
  bool operator==(const Step&) const = default;
};

}  // namespace netsplit::service

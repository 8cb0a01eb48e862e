#pragma once
#include <string>
#include <string_view>

#include "core/protocols/chain/messages.h"

// What a server emits for its monitors.
namespace netsplit::chain {

/// A server has applied the next update.
struct UpdateApplied {
  static constexpr std::string_view kName = "chain.update_applied";
  kv::RequestId id;
  void describe(Describer& d) const { d.number("request", as_number(id.number)); }
  bool operator==(const UpdateApplied&) const = default;
};

/// A new tail has copied the state of the server before it, up to this position.
struct StateCopied {
  static constexpr std::string_view kName = "chain.state_copied";
  Position position = 0;
  void describe(Describer& d) const { d.number("position", as_number(position)); }
  bool operator==(const StateCopied&) const = default;
};

/// A client has been told that its update is done.
struct UpdateAcknowledged {
  static constexpr std::string_view kName = "chain.update_acknowledged";
  Position position = 0;
  std::string key;
  void describe(Describer& d) const { d.number("position", as_number(position)); }
  bool operator==(const UpdateAcknowledged&) const = default;
};

/// A server has answered a read, or has told another server which version to answer with.
struct ReadServed {
  static constexpr std::string_view kName = "chain.read_served";
  std::string key;
  Position as_of = 0;
  Position unsettled = 0;  ///< an update in that version that the tail may not have; 0: none
  void describe(Describer& d) const { d.text("key", key); }
  bool operator==(const ReadServed&) const = default;
};

}  // namespace netsplit::chain

#pragma once
#include <cstdint>
#include <span>
#include <string_view>

// What a family says so that one of its protocols can stand beside others under the same clients and faults ("compare" in a
// scenario): which nodes it takes, and what its paper says that a decision costs.
namespace netsplit {

class Role;

/// An option that a node needs there. Without a value it names nodes.
struct Wire {
  std::string_view option;
  std::string_view to = {};     ///< the suffix of the companion that it names; empty: the servers
  std::string_view value = {};  ///< "true", "0s"; the scenario may give it another one
};

/// Values of wires that stand for what only the comparison knows.
inline constexpr std::string_view kWiredPlaces =
    "$places";  ///< objects with `nodes`, `region` and `zone`, if there are places
inline constexpr std::string_view kWiredZones = "$zones";           ///< an object with `servers` for each place
inline constexpr std::string_view kWiredKeyPrefix = "$key_prefix";  ///< of a database's clients
inline constexpr std::string_view kWiredKeys = "$keys";             ///< how many those use

/// One node that a protocol needs besides its servers, or several.
struct Companion {
  std::string_view suffix;  ///< of its name: "coordinator"
  std::string_view role;
  std::span<const Wire> wires = {};
  std::int64_t count = 1;
  bool for_clients = false;  ///< the clients ask it, and it counts as a part of them
};

struct Formula {
  std::string_view text;  ///< in n, the number of servers: "3n-1"
  std::int64_t value = 0;
};
/// Of one decision without faults. What goes to and from clients is left out.
struct DecisionCost {
  Formula messages;
  Formula delays;  ///< messages in a row that the answer waits for
  Formula disk_writes;
};

inline constexpr Wire kMembersWire[] = {{"members"}};

struct Contender {
  std::string_view role;   ///< of its servers
  std::string_view title;  ///< "Multi-Paxos"
  std::string_view name;   ///< what the names of its nodes begin with
  std::span<const Wire> wires = kMembersWire;
  std::span<const Companion> companions = {};
  /// The role of a client that begins one transaction; empty for a store or a database.
  std::string_view transaction_client = {};
  /// Of n servers that are set up as this one; null where there is no formula.
  DecisionCost (*cost)(const Role& server, std::int64_t n) = nullptr;
};

}  // namespace netsplit

#pragma once
#include <algorithm>
#include <cstdint>
#include <string_view>
#include <vector>

#include "core/base/describer.h"
#include "core/base/options.h"

// Snapshots of a whole system while it goes on working (Chandy and Lamport, "Distributed snapshots: determining global states of
// distributed systems", ACM TOCS 3(1), 1985). Nobody can look at all nodes at one moment, and what is on its way is at no node
// at all. So each sends a marker behind the last message that belongs to the snapshot (section 3). The system is that of the
// paper's example 2.1 with more than one token: accounts that send money to one another, and nobody makes any. Beside the markers
// stands what people do first: everybody writes down what they have when their own clock shows a certain time.
// Simplified: as in the paper nothing is lost or overtaken on a channel, and nobody fails. An account that crashes is closed for
// good, and no snapshot is finished without it. Whoever begins a snapshot gathers it, and gets each piece directly.
namespace netsplit::snapshot {

/// Several may be under way, each with an account that began it.
struct SnapshotId {
  NodeId by = kNobody;
  std::uint32_t number = 0;
  void describe(Describer& d) const {
    d.node("snapshot of", by);
    d.number("number", number);
  }
  bool operator==(const SnapshotId&) const = default;
};

struct Transfer {
  static constexpr std::string_view kName = "money";
  std::int64_t amount = 0;
  void describe(Describer& d) const { d.number("amount", amount); }
  bool operator==(const Transfer&) const = default;
};
/// What comes after it on this channel is not in the snapshot.
struct Marker {
  static constexpr std::string_view kName = "marker";
  SnapshotId of;
  void describe(Describer& d) const { of.describe(d); }
  bool operator==(const Marker&) const = default;
};
/// Instead of markers: write down what you have when your clock shows this time.
struct Appointment {
  static constexpr std::string_view kName = "appointment";
  SnapshotId of;
  Time at{};
  void describe(Describer& d) const {
    of.describe(d);
    d.duration("at", at);
  }
  bool operator==(const Appointment&) const = default;
};

/// The channels between an account and another one.
struct Channel {
  NodeId peer = kNobody;
  bool outgoing = false;
  bool incoming = false;
  std::uint32_t sent = 0;       ///< transfers to it, up to the recording
  std::uint32_t received = 0;   ///< from it, likewise
  std::int64_t on_its_way = 0;  ///< recorded: what came from it after that, and before its marker
  bool open = false;            ///< its marker is still to come
  bool operator==(const Channel&) const = default;
};
inline Channel* find_channel(std::vector<Channel>& channels, NodeId peer) {
  const auto at = std::find_if(channels.begin(), channels.end(), [&](const Channel& c) { return c.peer == peer; });
  return at == channels.end() ? nullptr : &*at;
}

/// What one account has recorded: its state, and that of each channel that leads to it.
struct Piece {
  static constexpr std::string_view kName = "recorded state";
  NodeId account = kNobody;
  SnapshotId of;
  std::int64_t money = 0;
  std::vector<Channel> channels;

  bool is_whole() const {
    return std::none_of(channels.begin(), channels.end(), [](const Channel& c) { return c.open; });
  }
  std::int64_t on_its_way() const {
    std::int64_t sum = 0;
    for (const Channel& c : channels) sum += c.on_its_way;
    return sum;
  }
  void describe(Describer& d) const {
    of.describe(d);
    d.number("money", money);
    d.number("on its way to it", on_its_way());
  }
  bool operator==(const Piece&) const = default;
};

/// An operator's requests.
struct Pay {
  static constexpr std::string_view kName = "pay";
  NodeId to = kNobody;
  std::int64_t amount = 10;
  void options(Options& o) {
    o.node("to", to, "The account that gets the money.");
    o.integer("amount", amount, 1, 1'000'000'000, "How much to send; nothing is sent if the account has less.");
  }
  void describe(Describer& d) const {
    d.node("to", to);
    d.number("amount", amount);
  }
  bool operator==(const Pay&) const = default;
};
struct TakeSnapshot {
  static constexpr std::string_view kName = "take snapshot";
  void options(Options&) {}
  void describe(Describer&) const {}
  bool operator==(const TakeSnapshot&) const = default;
};

}  // namespace netsplit::snapshot

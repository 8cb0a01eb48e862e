#pragma once
#include <string>
#include <vector>

#include "core/protocols/kafka/settings.h"

namespace netsplit::kafka {

/// A cluster as a client knows it: its connections, and metadata that is renewed when something has failed.
/// Simplified: a client finds coordinators in the metadata, without a FindCoordinator request.
struct Cluster {
  Calls calls;
  Value metadata;                   ///< an Image
  std::vector<std::string> topics;  ///< that it needs
  bool stale = true;
  std::uint32_t next = 0;    ///< whom it asks
  std::int64_t in_vain = 0;  ///< answers in a row without news
  NodeId suspect = kNobody;  ///< whose connection broke last
  Time ask_after{};
  Time renewed{};

  void start(std::uint8_t client, Turn& turn);
  const Image& image() const { return image_in(metadata); }
  /// Null while it isn't known; then it is asked for.
  const Topic* topic(std::string_view name);
  /// Nobody while there is none; then it is asked for.
  NodeId leader(PartitionId id);
  NodeId coordinator(std::string_view internal, std::string_view key);
  /// Any broker that is likely to be there.
  NodeId any_broker(const ClientSettings& settings) const;
  /// The requests that this message, or the deadline timer where it is nothing, has ended. False when it is of no kind that a client gets.
  bool receive(const Value& message, const ClientSettings& settings, Turn& turn, std::vector<Ended>& ended);
  /// At the end of each turn.
  void advance(const ClientSettings& settings, Turn& turn);
  bool operator==(const Cluster&) const = default;
};

}  // namespace netsplit::kafka

#pragma once
#include <optional>

#include "core/protocols/kafka/cluster.h"
#include "core/protocols/kafka/groups/group_messages.h"

// A consumer's side of both group protocols. Heartbeats go out in the background, but partitions change hands only inside a poll:
// this part says what the group wants, and the consumer does that when it is polled.
namespace netsplit::kafka {

struct Membership {
  enum class Stage : std::uint8_t { outside, joining, syncing, member, leaving, failed };
  Stage stage = Stage::outside;
  MemberOf self;
  bool fresh = true;
  Subscription subscription;
  std::vector<std::pair<MemberId, Partitions>> assignments;  ///< as the group's leader, until they are sent
  Duration heartbeat_interval{};
  Time next_heartbeat{};
  Time ask_after{};
  Error failure = Error::none;

  // For the consumer.
  bool must_join = true;
  bool lost = false;                 ///< its partitions may be somebody else's already
  std::optional<Partitions> target;  ///< what it is to have

  void start(const ConsumerSettings& settings, Turn& turn);
  /// `owned`: what it keeps meanwhile.
  void join(Partitions owned);
  /// It has the target, and has given up some for it, or not.
  void reconciled(bool revoked, const ConsumerSettings& settings, Turn& turn);
  void leave(const ConsumerSettings& settings, Turn& turn);
  /// The coordinator has refused a request that was made in this epoch.
  void refused(Error error, Epoch epoch, Turn& turn);
  /// Sends what is due; true if it has. REQUIRES: nothing is in flight to the coordinator.
  bool ask(NodeId coordinator, const ClientSettings& common, const ConsumerSettings& settings, Cluster& cluster,
           Turn& turn);
  void on_ended(const Ended& ended, const ClientSettings& common, const Image& image, Turn& turn);
  bool operator==(const Membership&) const = default;

 private:
  void step_out(Stage next);
};

}  // namespace netsplit::kafka

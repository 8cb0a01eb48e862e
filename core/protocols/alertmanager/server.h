#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/alertmanager/group.h"
#include "core/protocols/alertmanager/server_config.h"
#include "core/protocols/parts/monitoring/alerting.h"

// Prometheus' Alertmanager: it sorts alerts into groups, and flushes each group after group_wait and then every group_interval. A
// flush drops muted alerts, waits for the peers ahead, looks in the notification log, sends, and writes the log. Peers gossip that
// log and never agree on anything, so a page is delivered at least once. README.md says what is simplified.
namespace netsplit::alertmanager {

inline constexpr Label kSilencedNote{"alert silenced"};
inline constexpr Label kInhibitedNote{"alert inhibited"};

struct Server {
  using Config = ServerConfig;
  using Disk = SharedState;

  struct Alert {
    Time starts{};
    Time ends{};
    bool has_own_end = false;  ///< Otherwise `ends` comes from resolve_timeout.
    std::uint32_t groups = 0;  ///< It is forgotten when no group has it any more.
    std::string muted;         ///< Why it notified nobody in the last flush, as a clause.
    bool operator==(const Alert&) const = default;
  };

  Config config;
  Disk disk;
  std::map<promql::Labels, Alert> alerts;
  std::map<std::uint32_t, Group> groups;                                      ///< By the key of their timers.
  std::map<std::pair<std::size_t, promql::Labels>, std::uint32_t> group_ids;  ///< By route and group labels.
  std::uint32_t last_group_id = 0;
  std::map<std::uint64_t, std::uint32_t> unacknowledged;  ///< The group of each notification that is being sent.

  std::map<NodeId, Time> peers;   ///< Those that seem alive, and when each was last heard.
  std::vector<SharedState> news;  ///< What has changed in each of the last rounds of gossip; the current one is last.
  std::uint64_t rounds = 0;
  std::size_t position = 0;  ///< How many live members come before it.
  bool started = false;
  bool settled = false;  ///< It has listened to its peers for long enough to send notifications.

  std::uint64_t sent = 0;
  std::uint64_t failed = 0;
  std::string refusal;  ///< Why an operator's last request was refused; empty if it was not.

  void start(Outbox& out);
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer timer, Outbox& out);
  void describe(Describer& d) const;
  bool operator==(const Server&) const = default;

 private:
  // server.cpp
  void put_alert(const alerting::PostedAlert& posted, Outbox& out);
  void add_to_group(std::size_t route, const promql::Labels& labels, Outbox& out);
  void add_alert(const AddAlert& request, Outbox& out);
  void add_silence(const AddSilence& request, Outbox& out);
  void expire_silence(const ExpireSilence& request, Outbox& out);
  void refuse_request(std::string why, Outbox& out);

  // server_flush.cpp
  void on_group_timer(Timer timer, Outbox& out);
  void begin_flush(Group& group, Outbox& out);
  bool is_muted(const promql::Labels& labels, Outbox& out);
  void wait_for_peers(Group& group, Outbox& out);
  void notify(Group& group, Outbox& out);
  void send_notifications(Group& group, Outbox& out);
  void on_acknowledgement(std::uint64_t id, Outbox& out);
  void log_notification(const Group& group, const Notification& notification, Outbox& out);
  void end_flush(Group& group, Outbox& out);

  // server_cluster.cpp
  void join_cluster(Outbox& out);
  bool on_cluster_timer(Timer timer, Outbox& out);
  void on_gossip(NodeId from, const Gossip& gossip, Outbox& out);
  void gossip_round(Outbox& out);
  void update_position(NodeId self);
  /// Takes what is later than its own, saves it and keeps it for the next rounds of gossip.
  void merge(const SharedState& update, Outbox& out);
  /// For a change that begins here: merges it, and tells the peers at once.
  void publish(const SharedState& update, Outbox& out);
};

}  // namespace netsplit::alertmanager

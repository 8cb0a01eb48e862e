#pragma once
#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "core/base/label.h"
#include "core/protocols/alertmanager/messages.h"

namespace netsplit::alertmanager {

/// Timers of a group, with its id as their key.
inline constexpr Label kFlushTimer{"flush"};
inline constexpr Label kPeerWaitTimer{"peer wait"};
inline constexpr Label kRetryTimer{"notify again"};

struct Delivery {
  NodeId pager = kNobody;
  Notification notification;
  bool operator==(const Delivery&) const = default;
};

/// One pass of a group through the notification pipeline.
struct Flush {
  enum class Stage : std::uint8_t { settling, waiting_for_peers, sending };
  Stage stage = Stage::settling;
  Time began{};     ///< On the wall clock.
  Time deadline{};  ///< On the monotonic clock, like the next.
  Time retry_at{};
  Duration backoff{};
  std::vector<FlushedAlert> alerts;      ///< After the stage `settling`, only those that are not muted.
  std::vector<promql::Labels> resolved;  ///< Muted or not, they leave the group if the flush succeeds.
  std::vector<Delivery> deliveries;      ///< Not yet acknowledged.
  bool operator==(const Flush&) const = default;
};

/// The alerts of one route that agree on its group_by labels.
struct Group {
  std::uint32_t id = 0;
  std::size_t route = 0;
  promql::Labels labels;
  std::set<promql::Labels> alerts;  ///< Never empty.
  std::optional<Flush> flush;
  bool overdue = false;  ///< The next flush came due during this one.
  bool operator==(const Group&) const = default;
};

}  // namespace netsplit::alertmanager

#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/describer.h"
#include "core/base/options.h"
#include "core/protocols/spanner/true_time.h"

namespace netsplit::spanner {

using GroupId = std::uint32_t;
using DirectoryId = std::uint32_t;

enum class Mutation : std::uint8_t {
  none,
  no_lease_wait,
  ignore_prepared,
  participant_gives_up,
  no_start_rule,
  ignore_lost_locks,
};

struct Zone {
  std::vector<NodeId> servers;
  void options(Options& o);
  bool operator==(const Zone&) const = default;
};

/// Groups that are replicated alike (section 2.2).
struct Placement {
  std::string name;
  std::vector<NodeId> servers;
  std::vector<NodeId> leaders;
  std::int64_t groups = 1;
  std::int64_t replicas = 5;
  void options(Options& o);
  bool operator==(const Placement&) const = default;
};

struct NamedDirectory {
  std::string prefix;
  std::string placement = "default";
  void options(Options& o);
  bool operator==(const NamedDirectory&) const = default;
};

struct ServerConfig {
  std::vector<NodeId> members;
  std::vector<Zone> zones;
  std::vector<NodeId> leaders;
  std::int64_t groups = 4;
  std::int64_t replicas = 5;
  std::vector<Placement> placements;
  std::vector<NamedDirectory> directories;
  TrueTime true_time;
  bool commit_wait = true;
  Duration lease = 10s;
  Duration min_next_ts_interval = 8s;
  Duration election_timeout = 1s;
  Duration transaction_timeout = 10s;
  Duration version_retention_period = 1h;
  Mutation mutation = Mutation::none;

  void options(Options& o);
  Duration heartbeat() const { return election_timeout / 5; }
  /// How long a message may go unanswered before it is sent again.
  Duration resend() const { return election_timeout / 2; }
  bool operator==(const ServerConfig&) const = default;
};

/// Which servers hold which group, and which directory holds which key: all servers work it out alike from their options.
/// Each group of the default placement begins with one directory, which has its number. The named directories follow.
struct Layout {
  struct Area {
    std::string name;
    GroupId first = 0;
    std::uint32_t groups = 0;
    std::uint32_t replicas = 0;
    std::vector<Zone> zones;    ///< those with preferred leaders first
    std::vector<Zone> leaders;  ///< the preferred leaders in each of those
    bool operator==(const Area&) const = default;
  };
  struct Named {
    std::string prefix;
    GroupId home = 0;
    bool operator==(const Named&) const = default;
  };
  std::vector<Area> areas;  ///< one for each placement, the default one first
  std::vector<Named> named;

  static Layout of(const ServerConfig& config);
  std::uint32_t groups() const { return areas.back().first + areas.back().groups; }
  /// Null if no placement has that name.
  const Area* find(std::string_view name) const;
  const Area& area_of(GroupId group) const;
  /// One in each of its zones; the one that leads at the start comes first.
  std::vector<NodeId> replicas_of(GroupId group) const;
  bool prefers(GroupId group, NodeId leader) const;

  DirectoryId directory_of(std::string_view key) const;
  /// All that may have keys in [key, end).
  std::vector<DirectoryId> directories_of(const std::string& key, const std::string& end) const;
  /// Where it is until it is moved.
  GroupId home_of(DirectoryId directory) const;
  std::string name_of(DirectoryId directory) const;
  bool operator==(const Layout&) const = default;
};

struct MoveDirectory {
  static constexpr std::string_view kName = "spanner.move_directory";
  std::string key;
  std::string to = "default";
  void options(Options& o);
  void describe(Describer& d) const;
  bool operator==(const MoveDirectory&) const = default;
};

struct HandOver {
  static constexpr std::string_view kName = "spanner.hand_over";
  Duration lasts = 60s;
  void options(Options& o);
  void describe(Describer& d) const;
  bool operator==(const HandOver&) const = default;
};

}  // namespace netsplit::spanner

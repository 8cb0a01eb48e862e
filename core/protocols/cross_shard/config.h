#pragma once
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/options.h"
#include "core/protocols/catalog.h"

// A gateway's settings, and where they put rows, index rows and transaction records.
namespace netsplit::cross_shard {

/// A shard by its place in the list, the coordinator, or a gateway's disk.
using StoreId = std::uint32_t;
inline constexpr StoreId kMostShards = 64;
inline constexpr StoreId kCoordinator = kMostShards;
inline constexpr StoreId kFirstGateway = kCoordinator + 1;

struct ShardConfig {
  std::vector<NodeId> servers;
  std::string from;
  void options(Options& o);
  bool operator==(const ShardConfig&) const = default;
};

/// The keys from `from` on that are less than `end`.
struct KeyRange {
  std::string from;
  std::string end;
  bool has(std::string_view key) const { return from <= key && key < end; }
  bool operator==(const KeyRange&) const = default;
};

/// A row in a shard that lists some of that shard's keys. When a page of it is full, it goes on in the next.
struct IndexRow {
  StoreId shard = 0;
  std::uint32_t number = 0;
  std::string key(std::uint32_t page) const { return "index/" + std::to_string(number) + "." + std::to_string(page); }
  auto operator<=>(const IndexRow&) const = default;
};

enum class Mutation : std::uint8_t {
  none,
  unlock_without_record,
  decide_by_put,
  prepare_by_put,
  reuse_record_early,
  skip_validation,
  skip_index_validation
};

struct GatewayConfig {
  enum class Scheme : std::uint8_t { hash, range };
  enum class DecisionPlace : std::uint8_t { replicated, gateway_disk };
  std::vector<NodeId> members;
  std::vector<ShardConfig> shards;
  std::vector<NodeId> store;
  Scheme scheme = Scheme::hash;
  std::vector<NodeId> coordinator;
  DecisionPlace decision = DecisionPlace::replicated;
  std::int64_t index_rows = 8;
  Duration lock_timeout = ms(1000);
  Duration statement_timeout = ms(3000);
  Duration resend = ms(200);
  Mutation mutation = Mutation::none;
  void options(Options& o);

  StoreId shard_of(std::string_view key) const;
  IndexRow index_row_of(std::string_view key) const;
  /// All that may list a key of the range.
  std::vector<IndexRow> index_rows_of(const KeyRange& range) const;
  StoreId records_of(NodeId gateway) const;
  /// Empty for the disk of a node that is not a member.
  std::span<const NodeId> servers_of(StoreId id) const;
  bool operator==(const GatewayConfig&) const = default;
};

std::optional<ConfigProblem> problem_of(std::span<const Role> roles, NodeId node);

}  // namespace netsplit::cross_shard

#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/parts/connections.h"

// The transactions of one database server, with the isolation levels as PostgreSQL and MySQL's InnoDB really have them.
// It knows nothing of logs, disks or replication: its holder takes each commit's writes, and says when they are durable.
namespace netsplit::sql {

enum class Product : std::uint8_t { postgres, mysql };

struct Settings {
  Product product = Product::postgres;
  /// Of transactions that name none. as_default: the product's own.
  database::Level default_isolation = database::Level::as_default;
  /// It refuses writes, and its rows change by `apply` alone.
  bool replica = false;
  /// Every transaction runs at this level, whatever it asks for, as on a reader of Aurora MySQL.
  database::Level forced_isolation = database::Level::as_default;
  /// No more is promised. The engine promises what holds of it alone, and a replica never promises strictness.
  database::Promise promise_at_most = database::Promise::strict_serializable;
  Duration deadlock_timeout = std::chrono::seconds(1);  ///< PostgreSQL
  Duration lock_timeout{};                              ///< 0: for ever. InnoDB's default is 50 s
  Duration idle_limit = std::chrono::seconds(10);       ///< see Connections::start
  bool operator==(const Settings&) const = default;
};

/// A transaction that can no longer be rolled back. It keeps its locks, and only dirty reads see its writes.
struct Commit {
  database::TxnId txn = 0;
  std::vector<database::Row> writes;  ///< whole rows, in the order of their keys; never none
  bool operator==(const Commit&) const = default;
};

/// After `receive`, the holder logs what `take_commits` gives, in that order.
class Engine {
 public:
  /// Forgets everything. Until then, and after `stop`, requests are ignored.
  void start(const Settings& settings, Outbox& out);
  /// Ends every transaction: those that wait for `durable` as `unknown`, the others as `unavailable`.
  void stop(const std::string& error, Outbox& out);
  bool running() const { return connections_.life != 0; }

  /// Any request, as it comes from the network.
  void receive(NodeId from, const database::Request& request, Outbox& out);
  /// False for another's timer.
  bool timeout(Timer timer, Outbox& out);
  std::vector<Commit> take_commits() { return std::exchange(commits_, {}); }
  /// Shows its writes, frees its locks and answers its client. Ignored for one that does not wait for it.
  void durable(database::TxnId txn, Outbox& out);
  /// Makes rows visible at once and together: what is loaded after `start`, and each committed write set on a replica.
  void apply(const std::vector<database::Row>& rows);

  /// Adds its numbers and its tables of transactions and locks.
  void describe(Describer& d) const;
  bool operator==(const Engine&) const = default;

 private:
  Settings settings_;
  database::Connections connections_;
  std::vector<Commit> commits_;
};

}  // namespace netsplit::sql

#include <span>

#include "core/protocols/sql/mutations.h"
#include "core/protocols/sql/server.h"

namespace netsplit::sql {
namespace {

void offer_isolation(Options& o, std::string_view name, database::Level& level) {
  int index = static_cast<int>(level) - 1;
  o.choice(name, index, std::span(database::kLevels).subspan(1), "The level of a transaction that asks for none.");
  level = static_cast<database::Level>(index + 1);
}

void postgres_options(Options& o, ServerConfig& c) {
  static constexpr std::string_view kDurabilities[] = {"off", "local", "remote_write", "on", "remote_apply"};
  offer_isolation(o, "default_transaction_isolation", c.engine.default_isolation);
  o.duration("deadlock_timeout", c.engine.deadlock_timeout, ms(1), 1h,
             "How long a transaction waits for a lock before it looks for a deadlock. If it finds one, it fails.");
  o.duration("lock_timeout", c.engine.lock_timeout, {}, 1h, "How long a statement may wait for a lock; 0: for ever.");
  o.duration("statement_timeout", c.engine.statement_timeout, {}, 24h,
             "How long a statement may take, with its waits for locks; 0: for ever.");
  o.duration("client_connection_check_interval", c.engine.connection_check, {}, 1h,
             "How often a statement looks whether its client has left, and then ends; 0: never.");
  o.duration("idle_in_transaction_session_timeout", c.engine.idle_limit, ms(10), 24h,
             "A transaction whose client is silent for one to two times as long is rolled back.");
  o.one_of("synchronous_commit", c.synchronous_commit, kDurabilities,
           "What a commit waits for: nothing; the local disk; or also until the synchronous standbys have received it, "
           "flushed it (on), or replayed it.");
  o.integer("synchronous_standbys", c.synchronous_standbys, 0, 100,
            "How many standbys a commit waits for, as with synchronous_standby_names = 'ANY n (*)'.");
  o.duration("wal_writer_delay", c.flush_every, ms(1), 10s,
             "With synchronous_commit off: how long a commit stays in memory before the log is flushed.");
  o.duration("recovery_min_apply_delay", c.apply_delay, {}, 1h, "A standby replays a commit only when it is this old.");
  o.duration("wake_up", c.wake_up, {}, 1s,
             "A backend takes up to this long to wake up and show its commit, once the log is safe.");
  o.flag(
      "commit_sequence_numbers", c.commit_sequence_numbers,
      "The primary shows commits in the order of the log, as standbys do. A proposal: PostgreSQL has no such setting.");
  offer_mutations(o, c.engine.mutation, kPostgresMutations);
}

void mysql_options(Options& o, ServerConfig& c) {
  offer_isolation(o, "transaction_isolation", c.engine.default_isolation);
  o.duration("innodb_lock_wait_timeout", c.engine.lock_timeout, 1s, 1h, "How long a statement may wait for a row.");
  o.duration("lock_wait_timeout", c.engine.table_lock_timeout, {}, 24h,
             "How long a statement may wait for a table; 0: for ever, in place of MySQL's year.");
  o.duration("max_execution_time", c.engine.statement_timeout, {}, 24h, "How long a read may take; 0: for ever.");
  o.duration("wait_timeout", c.engine.idle_limit, 1s, 24h,
             "A transaction whose client is silent for one to two times as long is rolled back.");
  o.integer(
      "innodb_flush_log_at_trx_commit", c.flush_log_at_trx_commit, 0, 2,
      "With 1 a commit waits for the disk. With 2 a crash of the machine can lose it, and with 0 a kill can, too.");
  o.duration("innodb_flush_log_at_timeout", c.flush_every, 1s, 2700s,
             "With 0 and 2: how long a commit stays in memory before the log is flushed.");
  o.duration("source_delay", c.apply_delay, {}, 1h, "A replica applies a commit only when it is this old.");
  offer_mutations(o, c.engine.mutation, kMysqlMutations);
}

}  // namespace

ServerConfig ServerConfig::of(Product product) {
  ServerConfig c;
  c.engine.product = product;
  c.engine.max_connections = 1'000;
  c.engine.default_isolation = database::Level::read_committed;
  c.engine.statement_cost = Distribution::constant(us(product == Product::postgres ? 100 : 200));
  c.engine.autocommit = true;
  if (product == Product::postgres) return c;
  c.engine.default_isolation = database::Level::repeatable_read;
  c.engine.lock_timeout = 50s;
  c.flush_every = 1s;
  c.wake_up = {};
  return c;
}

void ServerConfig::options(Options& o) {
  o.nodes("members", members, "The primary, and then its standbys. When left out, all nodes of this role.");
  // Conflicts between transactions grow with the square of their number.
  o.integer("max_connections", engine.max_connections, 1, 2'000,
            "How many transactions may be open at once. Further ones are turned away.");
  o.integer("log_kept", log_kept, 1, 1'000'000,
            "How many commits of the log are kept for standbys. One that is further behind gets a copy of all rows.");
  o.distribution("statement_cost", engine.statement_cost,
                 "The CPU time of a statement that has no `cost` of its own. Statements share the node's `cpu.cores`.");
  o.flag("autocommit", engine.autocommit,
         "Whether a request step sends a single statement without BEGIN and COMMIT, in one round trip. The first "
         "statement of a connection always takes three.");
  if (engine.product == Product::postgres)
    postgres_options(o, *this);
  else
    mysql_options(o, *this);
}

Durability ServerConfig::awaited() const {
  if (synchronous_commit == Durability::off || flush_log_at_trx_commit != 1) return Durability::off;
  return synchronous_standbys == 0 && !patroni.synchronous_mode ? Durability::local : synchronous_commit;
}

}  // namespace netsplit::sql

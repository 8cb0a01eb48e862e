#include "core/protocols/primary_replica/config.h"
#include "core/protocols/primary_replica/mutations.h"

namespace netsplit::primary_replica {
namespace {

constexpr std::array<std::string_view, 3> kReplications{"asynchronous", "semi_synchronous", "synchronous"};
constexpr std::array<std::string_view, 3> kRejoins{"rewind", "discard", "manual"};
constexpr std::array<std::string_view, 2> kAfterRestart{"wait", "show"};

}  // namespace

void Config::options(Options& o) {
  constexpr Duration kDay = std::chrono::hours(24);
  o.nodes("members", members,
          "The servers that replicate to one another, the same list on each. The first one is the first primary.");
  o.one_of("replication", replication, kReplications,
           "When a write is done: once it is on the primary's disk; or once it is on replicas' disks too, with or "
           "without a limit to the wait.");
  o.integer("confirmations", confirmations, 1, 100,
            "On how many replicas' disks a write must be, if the primary waits for them.");
  o.duration("semi_sync_timeout", semi_sync_timeout, ms(1), kDay,
             "`semi_synchronous`: how long the primary waits for replicas before it goes on alone, until they have "
             "caught up.");
  o.duration("heartbeat", heartbeat, ms(1), kDay, "How often a primary tells its replicas that it is there.");
  o.duration("patience", patience, ms(1), kDay, "How long a replica may hear nothing before it connects again.");
  o.flag("reads", reads, "Whether a replica answers reads too, from what it has.");
  o.duration("apply_delay", apply_delay, {}, kDay, "How much later a replica shows what has reached its disk.");
  o.one_of("rejoin", rejoin, kRejoins,
           "What becomes of writes that the new primary doesn't have: the server takes them back, copies all data "
           "anew, or waits for an operator.");
  o.duration(
      "lease", lease, {}, kDay,
      "Fencing: how long a primary that its orchestrator doesn't reach goes on answering; 0 means without a limit.");
  o.flag("slots", slots, "Whether a primary keeps its log until each replica has it.");
  o.integer("keep", keep, 0, 1'000'000'000, "How many kB of log are kept in any case.");
  o.integer("slot_limit", slot_limit, 0, 1'000'000'000,
            "How many kB of log a primary keeps for a replica that is behind. Beyond that, the replica has to copy "
            "everything; 0 means no limit.");
  o.integer("room", room, 0, 1'000'000'000, "How many kB of log fit on the disk; 0 means no limit.");
  o.integer("max_sessions", max_sessions, 1, 10'000'000,
            "How many client sessions it remembers; beyond that, the least recently used one ends.");
  o.one_of("after_restart", after_restart, kAfterRestart,
           "What a primary that waits for replicas does, after a restart, with writes that no replica has confirmed: "
           "it answers nobody until they have them, or shows them at once, as PostgreSQL and MySQL do. Then a failover "
           "may take back what somebody has read.");
  offer_mutations(o, mutation, kPrimaryMutations);
}

}  // namespace netsplit::primary_replica

#pragma once
#include <cstdint>

#include "core/base/options.h"

// Which of a store's servers a client asks, and when it goes to another one. Drivers of real stores differ in that, and so do the
// outages that their users see:
// - etcd's client takes the next member for each request and each attempt (etcd documentation, "etcd client design", v3.4 on), as
//   Cassandra's round-robin policy does (DataStax, "Tuning policies"). Neither sends a write again that may have arrived, unless it is
//   told that this does no harm.
// - libpq tries the hosts of its connection string in their order, past those that take no writes if it is told to want one that does,
//   and stays there as long as the connection lasts (PostgreSQL documentation, "Specifying Multiple Hosts", `target_session_attrs`).
// - A client of Redis Sentinel asks who the master is whenever it has to connect anew ("Sentinel client spec").
// - MongoDB's drivers find the primary by themselves, and may send reads to any member (manual, "Server selection algorithm").
// Simplified: there are no connections, so one breaks when a request is not answered in time, or is refused; whoever is chosen by its
// distance in reality is drawn at random; and a driver that knows which nodes keep a key (Cassandra's token-aware policy) is left out.
namespace netsplit::kv {

struct Driver {
  enum class Change : std::uint8_t { leader, round_robin, in_order, ask };
  Change change{};
  NodeId directory = kNobody;
  std::string name;
  bool spread_reads = false;
  bool resend_writes = true;
  void options(Options& o);
  bool operator==(const Driver&) const = default;
};

}  // namespace netsplit::kv

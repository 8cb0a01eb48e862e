#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/parts/service/caller.h"
#include "core/sim/role.h"

// A load balancer passes requests on to several servers, watches how they do, and checks their health. It chooses a server for
// each request (layer 7), or for each connection of a caller (layer 4).
namespace netsplit::service {

/// The servers for the requests of one path, like a `backend` of HAProxy or a target group of AWS.
struct BackendRoute {
  std::string path;
  std::vector<NodeId> backends;
  void options(Options& o);
  bool operator==(const BackendRoute&) const = default;
};

struct LoadBalancerConfig {
  enum class Unit : std::uint8_t { request, connection };
  std::vector<NodeId> backends;
  Unit balance_per = Unit::request;
  CallPolicy call{.timeout = 30s};
  BalancePolicy balance;
  Duration check_every{};  ///< 0: no health checks
  Duration check_timeout = 1s;
  bool check_after_timeout = false;
  bool check_queues = true;
  std::int64_t unhealthy_after = 3;
  std::int64_t healthy_after = 2;
  std::string check_path;  ///< Empty: a check only asks whether the process answers.
  std::vector<BackendRoute> routes;
  /// The one with the longest matching path; null if none matches.
  const BackendRoute* route_for(std::string_view path) const;
  void options(Options& o);
  bool operator==(const LoadBalancerConfig&) const = default;
};

/// An operator's requests: this server is to get nothing new, what it has it may finish; and the contrary.
struct Drain {
  static constexpr std::string_view kName = "drain";
  NodeId server = kNobody;
  void options(Options& o);
  void describe(Describer& d) const { d.node("server", server); }
  bool operator==(const Drain&) const = default;
};
struct Undrain {
  static constexpr std::string_view kName = "undrain";
  NodeId server = kNobody;
  void options(Options& o);
  void describe(Describer& d) const { d.node("server", server); }
  bool operator==(const Undrain&) const = default;
};

struct LoadBalancer {
  using Config = LoadBalancerConfig;
  /// A request that was passed on.
  struct Passed {
    NodeId from = kNobody;
    bool busy = false;
    std::uint32_t serial = 0;
    std::uint64_t id = 0;
    bool operator==(const Passed&) const = default;
  };
  /// A caller's lasting connection, which continues to one backend.
  struct Pinned {
    std::string id;
    std::size_t connection = 0;  ///< The index in Balancer::connections.
    bool operator==(const Pinned&) const = default;
  };

  Config config;
  Caller caller;  ///< For requests that match no route.
  std::vector<Caller> route_callers;
  DeadlineQueue deadlines;
  std::vector<Passed> passed;
  std::map<std::pair<NodeId, std::string>, Pinned> pinned;  ///< By caller and connection_place.
  std::vector<std::uint32_t> idle;
  std::uint32_t next_serial = 0;
  std::uint64_t came = 0;
  std::uint64_t ok = 0;
  std::uint64_t failed = 0;
  Status last_failed_check = Status::ok;

  void start(Outbox& out);
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer timer, Outbox& out);
  void describe(Describer& d) const;
  bool needs_restart(const Config& next) const;
  void reconfigured(const Config& old, Outbox& out);
  bool operator==(const LoadBalancer&) const = default;

  /// `self`: a LoadBalancer, const or not.
  static void for_each_caller(auto& self, const auto& visit) {
    visit(self.caller);
    for (auto& of_route : self.route_callers) visit(of_route);
  }

 private:
  Caller* caller_of_link(std::uint32_t link);
  /// A server that stands in several routes has a state in each.
  void for_each_state_of(NodeId server, const auto& visit) {
    for_each_caller(*this, [&](Caller& c) {
      if (Balancer::Server* state = c.balancer.find(server)) visit(*state);
    });
  }
  Caller::Policies policies() const { return {config.call, config.balance}; }
  void pass_on(NodeId from, const Request& request, Outbox& out);
  NodeId backend_of_connection(NodeId from, const Request& request, Outbox& out);
  void take_done(Caller& of, Outbox& out);
  void check(Outbox& out);
  void check(Balancer& pool, Outbox& out);
  void on_reply(const Reply& reply, Outbox& out);
  void on_checked(NodeId server, std::uint32_t number, Status status, Outbox& out);
  void judge(Balancer::Server& server, bool alive, Outbox& out);
  void drain(NodeId server, bool drains, Outbox& out);
  void settle(Outbox& out);
};

}  // namespace netsplit::service

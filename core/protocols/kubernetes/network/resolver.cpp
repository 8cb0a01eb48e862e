#include "core/protocols/kubernetes/network/resolver.h"

#include <algorithm>

#include "core/protocols/kubernetes/client/incarnation.h"
#include "core/protocols/kubernetes/network/pod_messages.h"

namespace netsplit::kubernetes {
namespace {

constexpr Label kResolverTimeout{"resolver timeout"};
constexpr Duration kDenialTtl = 5s;  // as in the Corefile of NodeLocal DNSCache
constexpr std::string_view kServiceDomain = ".svc.cluster.local";

std::string_view without_root(std::string_view name) { return name.substr(0, name.size() - name.ends_with('.')); }

std::int64_t search_domains_of(const Resolver::Lookup& lookup, const DnsConfig& config) {
  return lookup.name.ends_with('.') ? 0 : 3 + config.host_search_domains;
}

/// How many names are tried before the name as written: none, or one for each search domain.
std::int64_t turn_as_written(const Resolver::Lookup& lookup, const DnsConfig& config) {
  const bool first = std::count(lookup.name.begin(), lookup.name.end(), '.') >= pod_spec(*lookup.pod).ndots;
  return first ? 0 : search_domains_of(lookup, config);
}

/// The full name that is tried next; empty when none is left.
std::string candidate_of(const Resolver::Lookup& lookup, const DnsConfig& config) {
  const std::string& name = lookup.name;
  if (lookup.tried > search_domains_of(lookup, config)) return {};
  const std::int64_t as_written = turn_as_written(lookup, config);
  if (lookup.tried == as_written) return std::string(without_root(name));
  switch (const std::int64_t domain = lookup.tried - (as_written == 0 ? 1 : 0)) {
    case 0: return name + '.' + lookup.pod->key.space + std::string(kServiceDomain);
    case 1: return name + std::string(kServiceDomain);
    case 2: return name + ".cluster.local";
    default: return name + ".host" + std::to_string(domain - 2) + ".internal";
  }
}

/// Resolves a full name, such as "db.shop.svc.cluster.local" or "db-0.db.shop.svc.cluster.local".
std::optional<Destination> meaning_of(std::string_view full, const Resolver::Lookup& lookup, const KubeProxy& proxy) {
  if (lookup.external) return full == without_root(lookup.name) ? std::optional(Destination{}) : std::nullopt;
  if (!full.ends_with(kServiceDomain)) return std::nullopt;
  full.remove_suffix(kServiceDomain.size());
  const auto take_last = [&] {
    const std::size_t dot = full.rfind('.');
    std::string label(dot == std::string_view::npos ? full : full.substr(dot + 1));
    full = full.substr(0, dot == std::string_view::npos ? 0 : dot);
    return label;
  };
  Destination to{{Kind::service, take_last(), {}}};
  to.service.name = take_last();
  to.pod = full;
  return proxy.knows(to) ? std::optional(std::move(to)) : std::nullopt;
}

}  // namespace

void DnsConfig::options(Options& o) {
  o.integer("dns_host_search_domains", host_search_domains, 0, 29,
            "How many search domains of the machine its pods have, after the three of the cluster.");
  o.duration("dns_timeout", timeout, 1ms, 30s, "How long a pod's resolver waits for the name server.");
  o.integer("dns_attempts", attempts, 1, 5, "How often it asks before it gives up.");
  o.ratio("dns_conntrack_race", conntrack_race,
          "The chance that the kernel drops one of two queries that leave a socket at once.");
  o.flag("dns_node_local", node_local,
         "Whether the node caches DNS answers for its pods, which also avoids that race.");
  o.duration("dns_ttl", ttl, 0s, 24h, "How long that cache keeps an address. It keeps a denial for at most 5 s.");
  o.duration("dns_outlives_api", outlives_api, 0s, 24h,
             "How long a name server on this node answers after it has lost the API server; 0 means for ever.");
}

void Resolver::start(const DnsConfig& c, Outbox& out) {
  config = c;
  last_id = new_incarnation_id(out);
}

void Resolver::look_up(Lookup lookup, const KubeProxy& proxy, Outbox& out) {
  ++begun;
  if (pod_spec(*lookup.pod).single_request) lookup.fallbacks = 2;
  go_on(std::move(lookup), proxy, out);
}

void Resolver::resume(const KubeProxy& proxy, Outbox& out) {
  for (auto& [id, lookup] : std::exchange(lookups, {})) go_on(std::move(lookup), proxy, out);
}

std::uint64_t Resolver::wait(Lookup lookup, Outbox& out) {
  lookup.answered = 0;
  lookup.deadline = out.elapsed() + config.timeout;
  deadline_timer.set(lookup.deadline, {kResolverTimeout}, out);
  lookups[last_id += 2] = std::move(lookup);
  return last_id;
}

void Resolver::go_on(Lookup lookup, const KubeProxy& proxy, Outbox& out) {
  if (!proxy.has_rules()) return static_cast<void>(wait(std::move(lookup), out));
  const Destination servers{{Kind::service, std::string(kSystemSpace), "kube-dns"}};
  const bool costs = proxy.rules.contains(servers.service) && proxy.rules.at(servers.service).service;
  std::string name;
  for (;; ++lookup.tried) {
    name = candidate_of(lookup, config);
    if (name.empty()) {
      ++failures;
      return results.push_back({lookup.ticket, std::nullopt});
    }
    if (const auto at = cached.find(name); costs && (at == cached.end() || at->second <= out.elapsed())) break;
    if (auto found = meaning_of(name, lookup, proxy)) return results.push_back({lookup.ticket, std::move(found)});
  }
  const Endpoint* server = proxy.choose(servers, out);
  if (!server) return try_again(std::move(lookup), Failure::refused, proxy, out);
  const bool races = lookup.fallbacks == 0 && !config.node_local && out.chance(config.conntrack_race);
  const std::uint64_t id = wait(std::move(lookup), out);
  for (std::uint64_t i = 0; i < (races ? 1u : 2u); ++i, ++queries)
    out.send(server->address,
             PodRequest{server->uid,
                        {.id = id + i, .operation = id + i, .bytes = 60, .body = Value::of(DnsQuery{name, i > 0})}});
}

/// After the last attempt, SERVFAIL leads to the next name. A timeout ends the search, but the name is still tried as written.
void Resolver::try_again(Lookup lookup, Failure why, const KubeProxy& proxy, Outbox& out) {
  if (++lookup.attempt < config.attempts) return go_on(std::move(lookup), proxy, out);
  lookup.attempt = 0;
  const std::int64_t as_written = turn_as_written(lookup, config);
  const bool next = why == Failure::server_failure || lookup.tried == as_written;
  const bool skips = why == Failure::timeout && lookup.tried < as_written;
  lookup.tried = skips ? as_written : lookup.tried + 1;
  if ((next || skips) && !candidate_of(lookup, config).empty()) return go_on(std::move(lookup), proxy, out);
  ++failures;
  results.push_back({lookup.ticket, std::nullopt});
}

/// With only one of two answers, glibc asks again one query at a time, then with a new socket for each, and finally accepts the A
/// answer alone. None of that counts as an attempt.
void Resolver::on_silence(Lookup lookup, const KubeProxy& proxy, Outbox& out) {
  const bool half = lookup.fallbacks == 0 ? lookup.answered != 0 : lookup.answered == 1;
  if (!half) return try_again(std::move(lookup), Failure::timeout, proxy, out);
  if (lookup.fallbacks == 2) return on_answered(std::move(lookup), proxy, out);
  ++lookup.fallbacks;
  go_on(std::move(lookup), proxy, out);
}

bool Resolver::on_reply(const service::Reply& reply, const KubeProxy& proxy, Outbox& out) {
  const auto at = lookups.find(reply.id & ~std::uint64_t{1});
  if (at == lookups.end()) return false;
  const bool ok = reply.status == service::Status::ok;
  // DNS uses UDP: a server that drops a query, or dies, sends no answer.
  if (!ok && reply.status != service::Status::unavailable && reply.status != service::Status::denied) return true;
  at->second.answered |= static_cast<std::uint8_t>(1u << (reply.id & 1));
  if (ok && at->second.answered != 3) return true;
  Lookup lookup = std::move(lookups.extract(at).mapped());
  if (ok)
    on_answered(std::move(lookup), proxy, out);
  else
    try_again(std::move(lookup), reply.status == service::Status::denied ? Failure::server_failure : Failure::refused,
              proxy, out);
  return true;
}

void Resolver::on_answered(Lookup lookup, const KubeProxy& proxy, Outbox& out) {
  const std::string name = candidate_of(lookup, config);
  std::optional<Destination> found = meaning_of(name, lookup, proxy);
  if (config.node_local) {
    if (!cached.contains(name)) std::erase_if(cached, [&](const auto& entry) { return entry.second <= out.elapsed(); });
    cached[name] = out.elapsed() + (found ? config.ttl : std::min(config.ttl, kDenialTtl));
  }
  ++lookup.tried;
  lookup.attempt = 0;
  if (found)
    results.push_back({lookup.ticket, std::move(found)});
  else
    go_on(std::move(lookup), proxy, out);
}

bool Resolver::timeout(Timer timer, const KubeProxy& proxy, Outbox& out) {
  if (!timer.is(kResolverTimeout)) return false;
  deadline_timer.fired();
  while (!lookups.empty() && lookups.begin()->second.deadline <= out.elapsed()) {
    ++timeouts;
    on_silence(std::move(lookups.extract(lookups.begin()).mapped()), proxy, out);
  }
  if (!lookups.empty()) deadline_timer.set(lookups.begin()->second.deadline, timer, out);
  return true;
}

}  // namespace netsplit::kubernetes

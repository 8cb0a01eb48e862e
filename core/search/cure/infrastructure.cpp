#include "core/search/cure/infrastructure.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/parts/advice/remedies.h"
#include "core/protocols/parts/advice/suspect.h"
#include "core/text/json_text.h"
#include "core/text/plain_text.h"

namespace netsplit::search {
namespace {

/// Takes a field out of each item of a list that has it. `inner`, if given, is a field inside that field.
void remove_in_items(advice::Remedies& r, std::string_view list, std::string_view field, std::string_view inner = {}) {
  parts::for_each_item(r.tree, list, [&](const std::string& path, Json item) {
    const std::optional<Json> found = json_field(item, field);
    if (found && inner.empty()) r.set(path_to(path, field), "");
    if (!inner.empty() && json_field(found, inner)) r.set(path_to(path_to(path, field), inner), "");
  });
}

void trust_all_issuers(advice::Remedies& r) {
  std::vector<std::string> issuers;
  for (const HostSpec& host : r.spec.hosts)
    if (const std::string& issuer = host.certificate.issuer;
        !issuer.empty() && std::find(issuers.begin(), issuers.end(), issuer) == issuers.end())
      issuers.push_back(issuer);
  if (issuers.size() < 2) return;
  JsonText json;
  json.array();
  for (const std::string& issuer : issuers) json.put({}, issuer);
  json.end();
  const std::string list = std::move(json).take();
  parts::for_each_item(r.tree, "nodes", [&](const std::string& path, Json) { r.set(path + "/trusts", list); });
}

void encrypt_links(advice::Remedies& r) {
  const auto taps = [](const ScriptedCommand& c) { return std::holds_alternative<command::Tap>(c.command); };
  if (std::any_of(r.spec.script.begin(), r.spec.script.end(), taps)) r.set("/network/default/channel", "mutual_tls");
}

void negotiate_versions(advice::Remedies& r) {
  const std::vector<HostSpec>& hosts = r.spec.hosts;
  const auto differs = [&](const HostSpec& host) { return host.speaks != hosts.front().speaks; };
  const auto negotiates = [](const HostSpec& host) { return host.negotiates; };
  if (std::none_of(hosts.begin(), hosts.end(), differs) || std::all_of(hosts.begin(), hosts.end(), negotiates)) return;
  parts::for_each_item(r.tree, "nodes",
                       [&](const std::string& path, Json) { r.set(path + "/protocol/negotiates", "true"); });
}

/// Removes each "dont_fragment" at or below this value.
void allow_fragments(const std::string& path, Json value, advice::Remedies& r) {
  const bool is_list = value.is(Json::Kind::array);
  if (!is_list && !value.is(Json::Kind::object)) return;
  std::size_t index = 0;
  value.for_each([&](Json inner) {
    const std::string inner_path = is_list ? path_to(path, index++) : path_to(path, inner.key());
    if (!is_list && inner.key() == "dont_fragment") r.set(inner_path, "");
    allow_fragments(inner_path, inner, r);
  });
}

void fragment_packets(advice::Remedies& r) {
  if (const std::optional<Json> network = json_field(r.tree.root(), "network"))
    allow_fragments("/network", *network, r);
}

void renew_certificates(advice::Remedies& r) {
  remove_in_items(r, "nodes", "certificate", "expires");
  if (json_field(json_field(json_field(r.tree.root(), "defaults"), "certificate"), "expires"))
    r.set("/defaults/certificate/expires", "");
}

struct DiskStalls {
  Duration usual{};
  Duration stall{};  ///< The median of the stalls.
  std::uint64_t one_in = 0;
};

/// Syncs that take at least 100 ms, and twenty times the median. The parts of a mixture are drawn apart, so that rare ones count.
std::optional<DiskStalls> stalls_of(const Distribution& sync) {
  constexpr int kDraws = 1000;
  if (sync.kind == Distribution::Kind::constant || sync.kind == Distribution::Kind::uniform) return std::nullopt;
  std::vector<Distribution::Part> mixed = sync.parts;
  if (mixed.empty()) mixed.push_back({Ratio::one(), sync});
  Rng rng = Rng::stream(1, "disk stalls");
  std::vector<std::pair<Duration, std::uint64_t>> draws;  // with their weights
  for (const Distribution::Part& part : mixed)
    for (int i = 0; i < kDraws; ++i) draws.emplace_back(part.distribution.draw(rng), part.weight.ppb);
  std::sort(draws.begin(), draws.end());
  const auto weight_from = [&](Duration least) {
    std::uint64_t sum = 0;
    for (const auto& [time, weight] : draws) sum += time >= least ? weight : 0;
    return sum;
  };
  const auto median_from = [&](Duration least) {
    const std::uint64_t half = weight_from(least) / 2;
    std::uint64_t sum = 0;
    for (const auto& [time, weight] : draws) {
      sum += time >= least ? weight : 0;
      if (sum > half) return time;
    }
    return least;
  };
  const Duration usual = median_from({});
  const Duration limit = std::max<Duration>(20 * usual, std::chrono::milliseconds{100});
  const std::uint64_t stalled = weight_from(limit);
  if (stalled == 0) return std::nullopt;
  return DiskStalls{usual, median_from(limit), (weight_from({}) + stalled / 2) / stalled};
}

void steady_disks(advice::Remedies& r) {
  for (const auto& entry : r.entries())
    if (const auto stalls = stalls_of(r.spec.hosts[index_of(entry.first)].sync_time)) {
      r.set(entry.path + "/disk/sync", format_duration(stalls->usual));
    }
}

void suspect_disk_stalls(const WorldSpec& spec, advice::Suspects& suspects) {
  for (const HostSpec& host : spec.hosts)
    if (const auto stalls = stalls_of(host.sync_time)) {
      const auto alike = std::count_if(spec.hosts.begin(), spec.hosts.end(),
                                       [&](const HostSpec& other) { return other.sync_time == host.sync_time; });
      const std::string disks =
          alike == 1 ? "disk of " + host.name : "disks of " + host.name + " and " + std::to_string(alike - 1) + " more";
      return suspects.push_back({.what = {"one sync in {} takes {} instead of {}, on the {}", stalls->one_in,
                                          stalls->stall, stalls->usual, disks}});
    }
}

constexpr advice::Rule kInfrastructureRules[] = {
    {"synchronised-clocks", "synchronised clocks", "a time service that somebody monitors",
     +[](advice::Remedies& r) { remove_in_items(r, "nodes", "clock"); }},
    {"renew-certificates", "certificates that are renewed in time", "automatic renewal", &renew_certificates},
    {"no-quota", "no quota", "the owner has to agree",
     +[](advice::Remedies& r) { remove_in_items(r, "domains", "quota"); }},
    {"old-versions", "old protocol versions stay allowed", "the owner has to agree",
     +[](advice::Remedies& r) { remove_in_items(r, "domains", "versions"); }},
    {"no-change-windows", "changes at any time", "the owner has to agree",
     +[](advice::Remedies& r) { remove_in_items(r, "domains", "change_windows"); }},
    {"close-stale-connections", "closing old connections when an address moves", "all clients reconnect at once",
     +[](advice::Remedies& r) { remove_in_items(r, "faults", "stale"); }},
    {"trust-all-issuers", "trust in every issuer that is in use", "an update of each client", &trust_all_issuers},
    {"mutual-tls", "mutual TLS", "certificates, and a handshake for each connection", &encrypt_links},
    {"negotiate-versions", "negotiation of the protocol version", "each node keeps the code of older versions",
     &negotiate_versions},
    {"fragmentation", "fragmentation of packets that are too large", "one lost fragment loses the whole packet",
     &fragment_packets},
    {"steady-disks", "disks that do not stall", "dedicated or faster storage", &steady_disks, &suspect_disk_stalls},
    {kLargerResource, "more of the saturated resource, for its measured demand", "more load on what comes after it"},
    {kReadReplicas, "reads that are spread over idle replicas", "a read may not see the latest writes"},
    {kFailFast, "a timeout that frees what a call without an answer holds", "a slower answer is an error"},
    {kSizedTimeout, "a timeout that outlasts an ordinary answer", "an error takes longer to show"},
    {kFewerRetries, "fewer retries at the caller that multiplies the load", "errors that a retry would have hidden"},
    {kShorterEjection, "a shorter ejection after a failure", "a failing server is tried more often"},
    {kAvoidServer, "callers that turn from a failing server to another", "a request may be done twice"},
    {kStagedRollout, "a rollout in stages, and a rollback at the first bad stage", "a change takes longer to arrive"},
};

}  // namespace

advice::RuleTable infrastructure_rules() { return advice::table_of(kInfrastructureRules); }

}  // namespace netsplit::search

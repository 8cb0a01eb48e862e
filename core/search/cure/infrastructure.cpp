#include "core/search/cure/infrastructure.h"

#include <algorithm>
#include <string>
#include <utility>

#include "core/protocols/parts/advice/remedies.h"
#include "core/text/json_text.h"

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

constexpr advice::Rule kInfrastructureRules[] = {
    {"synchronised-clocks", "synchronised clocks", "a time service that somebody monitors",
     +[](advice::Remedies& r) { remove_in_items(r, "nodes", "clock"); }},
    {"renew-certificates", "certificates that are renewed in time", "automatic renewal",
     +[](advice::Remedies& r) { remove_in_items(r, "nodes", "certificate", "expires"); }},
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
};

}  // namespace

advice::RuleTable infrastructure_rules() { return advice::table_of(kInfrastructureRules); }

}  // namespace netsplit::search

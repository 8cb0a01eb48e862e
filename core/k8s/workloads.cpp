#include "core/k8s/workloads.h"

#include <algorithm>

#include "core/text/words.h"

namespace netsplit::k8s {
namespace {

constexpr std::string_view kInHost = "abcdefghijklmnopqrstuvwxyz0123456789-._ABCDEFGHIJKLMNOPQRSTUVWXYZ";

/// `rest` follows a host: ":9080/reviews?a=b".
void read_port_and_path(std::string_view rest, ServiceMention& mention) {
  const std::string_view port = rest.starts_with(':') ? rest.substr(1, rest.find_first_not_of(kInHost, 1) - 1) : "";
  if (!port.empty() && port.size() <= 5 && port.find_first_not_of("0123456789") == std::string_view::npos) {
    mention.port = port;
    rest.remove_prefix(1 + port.size());
  }
  if (rest.starts_with('/')) mention.path = rest.substr(0, rest.find_first_of("?#$%:*"));
}

/// Adds the meanings of "db", "db.shop", "db.shop.svc.cluster.local" or "db-0.db", the likelier first.
void add_meanings(std::string_view host, const ServiceMention& written, std::vector<ServiceMention>& all) {
  std::vector<std::string_view> labels = words_in(host, ".");
  if (labels.empty()) return;
  labels.erase(std::find(labels.begin() + 1, labels.end(), "svc"), labels.end());
  const auto add = [&](std::size_t first) {
    ServiceMention& mention = all.emplace_back(written);
    mention.name = labels[first];
    mention.is_of_pod = first > 0;
    mention.has_namespace = labels.size() > first + 1;
    if (mention.has_namespace) mention.space = labels[first + 1];
  };
  if (labels.size() == 2 || (labels.size() == 1 && (written.is_address || written.is_whole))) add(0);
  if ((labels.size() == 2 || labels.size() == 3) && labels[0].back() >= '0' && labels[0].back() <= '9') add(1);
}

PodPort target_port(const Cursor& entry) {
  const Cursor target = entry["targetPort"];
  if (target.is(Cursor::Shape::text) && !target.text().empty()) return {std::string(target.text())};
  return {"", (target.integer() > 0 ? target : entry["port"]).integer()};
}

}  // namespace

bool is_workload_kind(std::string_view kind) {
  return is_one_of(kind, "Deployment StatefulSet DaemonSet ReplicaSet ReplicationController Job CronJob Pod Rollout");
}

std::int64_t Container::port_number(const Cursor& port) const {
  const auto named = std::find_if(ports.begin(), ports.end(), [&](const PodPort& own) { return port.is(own.name); });
  return named == ports.end() ? port.integer() : named->number;
}

Container read_container(const Cursor& written, bool is_init) {
  Container container{written, !is_init || written["restartPolicy"].is("Always"), {}};
  for (const Cursor& port : written["ports"].items())
    container.ports.push_back({std::string(port["name"].text()), port["containerPort"].integer()});
  return container;
}

PodSpec read_pod_spec(const Cursor& spec) {
  PodSpec pod{std::string(spec["serviceAccountName"].or_else(spec["serviceAccount"]).text()), {}};
  for (const bool is_init : {true, false})
    for (const Cursor& written : spec[is_init ? "initContainers" : "containers"].items())
      pod.containers.push_back(read_container(written, is_init));
  return pod;
}

ServiceSpec read_service_spec(const Cursor& spec) {
  ServiceSpec service{spec["selector"].labels(), {}};
  for (const Cursor& entry : spec["ports"].items())
    service.ports.push_back({std::string(entry["name"].text()), entry["port"].integer(), target_port(entry)});
  return service;
}

std::vector<ServiceMention> service_mentions(std::string_view value, std::string_view space) {
  std::vector<ServiceMention> all;
  const std::string_view whole = value.substr(value.rfind('=') + 1);
  for (const std::string_view word : words_in(value, " \t\r\n,;'\"=()[]{}<>|&")) {
    if (word.data() != whole.data() && word.find(':') == word.npos && word.find('.') == word.npos) continue;
    for (std::size_t at = word.rfind('@') + 1; (at = word.find_first_of(kInHost, at)) != word.npos;) {
      const std::string_view before = word.substr(0, at);
      const std::string_view host = word.substr(at, word.find_first_not_of(kInHost, at) - at);
      at += host.size();
      const bool in_url = before.ends_with("//") || (before.ends_with('@') && before.find("://") != word.npos);
      if (before.ends_with('/') && !in_url) continue;
      ServiceMention written{.space = space, .is_whole = host.data() == whole.data() && host.size() == whole.size()};
      read_port_and_path(word.substr(at, 200), written);
      written.is_address = in_url || !written.port.empty() || host.find(".svc") != word.npos;
      if (written.is_address || written.is_whole || host.find('.') != word.npos) add_meanings(host, written, all);
    }
  }
  return all;
}

}  // namespace netsplit::k8s

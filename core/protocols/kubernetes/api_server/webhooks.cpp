#include "core/protocols/kubernetes/api_server/webhooks.h"

#include <algorithm>

namespace netsplit::kubernetes {
namespace {

bool lists_either(const std::vector<std::string>& names, std::string_view name, std::string_view wildcard = "*") {
  return std::any_of(names.begin(), names.end(), [&](const std::string& n) { return n == name || n == wildcard; });
}

/// "*" is every resource, but no subresource.
bool rule_matches(const Webhook::Rule& rule, const Request& request, bool exists) {
  const Verb verb = request.verb;
  const bool creates = verb == Verb::create || verb >= Verb::bind || (verb == Verb::apply && !exists);
  const std::string sub = verb == Verb::update_status ? "/status"
                          : verb == Verb::scale       ? "/scale"
                          : verb == Verb::bind        ? "/binding"
                          : verb == Verb::evict       ? "/eviction"
                                                      : "";
  const KindNames& names = names_of(request.object->key.kind);
  const std::string resource(names.resource);
  return lists_either(rule.operations, creates                ? "CREATE"
                                       : verb == Verb::remove ? "DELETE"
                                                              : "UPDATE") &&
         lists_either(rule.groups, names.group) &&
         (lists_either(rule.resources, resource + sub, "*" + sub) ||
          lists_either(rule.resources, resource + "/*", "*/*"));
}

bool selectors_match(const Webhook& webhook, const Object& object, const Object& stored, const Cache& cache) {
  if (!matches(webhook.object_selector, *object.labels) && !matches(webhook.object_selector, *stored.labels))
    return false;
  const bool is_space = object.key.kind == Kind::name_space;
  if (!is_space && object.key.space.empty()) return true;
  const std::string& space = is_space ? object.key.name : object.key.space;
  Labels labels = is_space ? *object.labels : *cache.find({Kind::name_space, {}, space})->labels;
  labels["kubernetes.io/metadata.name"] = space;
  return matches(webhook.namespace_selector, labels);
}

}  // namespace

std::vector<std::vector<Webhook>> webhooks_for(const Request& request, const Cache& cache) {
  std::vector<std::vector<Webhook>> found;
  std::vector<Webhook> validating;
  const Key& key = request.object->key;
  if (request.verb == Verb::get || key.kind == Kind::mutating_webhooks || key.kind == Kind::validating_webhooks)
    return found;
  for (const Kind kind : {Kind::mutating_webhooks, Kind::validating_webhooks})
    for (const auto& configuration : cache.all(kind)) {
      const Ref stored = cache.find(key);
      const Object& object = request.verb >= Verb::scale && stored ? *stored : *request.object;
      const auto applies = [&](const Webhook::Rule& rule) { return rule_matches(rule, request, bool{stored}); };
      for (const Webhook& webhook : configuration.second->spec.as<WebhooksSpec>().webhooks)
        if (!webhook.service.name.empty() && std::any_of(webhook.rules.begin(), webhook.rules.end(), applies) &&
            selectors_match(webhook, object, stored ? *stored : object, cache))
          (kind == Kind::mutating_webhooks ? found.emplace_back() : validating).push_back(webhook);
    }
  if (!validating.empty()) found.push_back(std::move(validating));
  return found;
}

std::optional<Endpoint> ready_endpoint_of(const Key& service, const Cache& cache, Outbox& out) {
  std::vector<const Endpoint*> ready;
  for (const auto& [key, slice] : cache.all(Kind::endpoint_slice, service.space)) {
    const auto name = slice->labels->find(kServiceNameLabel);
    if (name == slice->labels->end() || name->second != service.name) continue;
    for (const Endpoint& endpoint : slice->spec.as<SliceSpec>().endpoints)
      if (endpoint.ready && endpoint.address != kNobody) ready.push_back(&endpoint);
  }
  if (ready.empty()) return std::nullopt;
  return *ready[static_cast<std::size_t>(out.pick(ready.size()))];
}

}  // namespace netsplit::kubernetes

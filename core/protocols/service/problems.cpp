#include "core/protocols/service/problems.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "core/protocols/parts/service/problems.h"
#include "core/protocols/parts/service/service.h"
#include "core/protocols/service/client.h"
#include "core/protocols/service/load_balancer.h"

namespace netsplit::service {
namespace {

std::vector<NodeId> next_of(std::span<const Role> roles, NodeId node) {
  std::vector<NodeId> next;
  for (const RoleEntry& entry : catalog())
    if (entry.passes_on && entry.passes_on(roles, node, next)) break;
  return next;
}

enum class Mark : std::uint8_t { unseen, on_the_way, done };

/// The way from `way.back()` to a node that is on it already.
bool find_circle(std::span<const Role> roles, std::vector<NodeId>& way, std::vector<Mark>& marks) {
  for (const NodeId next : next_of(roles, way.back())) {
    Mark& mark = marks[index_of(next)];
    if (mark == Mark::done) continue;
    const bool closes = mark == Mark::on_the_way;
    mark = Mark::on_the_way;
    way.push_back(next);
    if (closes || find_circle(roles, way, marks)) return true;
    way.pop_back();
    mark = Mark::done;
  }
  return false;
}

std::string circle_from(std::span<const Role> roles, NodeId node) {
  std::vector<NodeId> way{node};
  std::vector<Mark> marks(roles.size());
  marks[index_of(node)] = Mark::on_the_way;
  if (!find_circle(roles, way, marks)) return {};
  std::string text;
  for (auto at = std::find(way.begin(), way.end(), way.back()); at != way.end(); ++at)
    text += (text.empty() ? "#" : " to #") + std::to_string(index_of(*at));
  return text;
}

/// Settings about requests that wait for their turn, where none ever does.
std::optional<ConfigProblem> idle_setting(const ServiceConfig& config) {
  if (config.concurrency > 0) return std::nullopt;
  const ServiceConfig usual;
  const char* set = config.queue_time != usual.queue_time ? "queue_time"
                    : config.queue != usual.queue         ? "queue"
                    : config.order != usual.order         ? "order"
                                                          : nullptr;
  if (!set) return std::nullopt;
  return ConfigProblem{set,
                       "found no \"concurrency\" beside it, expected one: without that limit requests wait for the CPU "
                       "alone, and \"queue\" of the node's \"cpu\" says how many may"};
}

}  // namespace

/// A service that denies what came too far ends it.
bool passes_on(std::span<const Role> roles, NodeId node, std::vector<NodeId>& to) {
  const Role& role = roles[index_of(node)];
  const auto add = [&](const std::vector<NodeId>& asked, const BalancePolicy& how) {
    const std::vector<NodeId> all = asked_by(roles, asked, how);
    to.insert(to.end(), all.begin(), all.end());
  };
  if (const auto* balancer = role.as<LoadBalancer>()) {
    add(balancer->config.backends, balancer->config.balance);
    return true;
  }
  const auto* service = role.as<Service>();
  if (!service) return false;
  if (service->config.depth > 0) return true;
  for (const Step& step : service->config.steps)
    if (step.action == Step::Do::call) add(step.to, step.balance);
  return true;
}

std::optional<ConfigProblem> problem_of(std::span<const Role> roles, NodeId node) {
  const Role& role = roles[index_of(node)];
  if (const auto* client = role.as<Client>()) {
    const ClientConfig& c = client->config;
    return problem_of_servers(roles, c.servers, c.balance, Contract::service, "servers");
  }
  if (const auto* balancer = role.as<LoadBalancer>()) {
    const LoadBalancerConfig& c = balancer->config;
    if (auto problem = problem_of_servers(roles, c.backends, c.balance, Contract::service, "backends")) return problem;
  } else if (const auto* service = role.as<Service>()) {
    if (auto problem = idle_setting(service->config)) return problem;
    if (auto problem = problem_of_steps(roles, service->config.steps)) return problem;
  }
  const std::string circle = circle_from(roles, node);
  if (circle.empty()) return std::nullopt;
  return ConfigProblem{role.as<Service>() ? "steps" : "backends",
                       "found calls that go round in a circle, " + circle +
                           "; expected calls that come to an end, or a \"depth\" that ends them"};
}

}  // namespace netsplit::service

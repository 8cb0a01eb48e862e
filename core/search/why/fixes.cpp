#include "core/search/why/fixes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "core/edit/draft.h"
#include "core/protocols/catalog.h"
#include "core/protocols/parts/written_config.h"
#include "core/protocols/preset.h"
#include "core/scenario/fields/directory.h"
#include "core/search/cure/fault_script.h"
#include "core/search/cure/infrastructure.h"
#include "core/text/json_text.h"
#include "core/text/plain_text.h"
#include "core/timeline/resources/resource_words.h"

namespace netsplit::search {
namespace {

namespace call_option = resource::call_option;

/// Queues stay short up to about this utilisation.
constexpr double kTargetUtilisation = 0.7;
constexpr std::int64_t kTimesTimeout = 5;

/// Up to a number that people would choose: whole up to 20, and then with two digits of which the second is 0 or 5.
double round_size(double size) {
  double unit = 1;
  if (size > 20) unit = 5;
  while (size / unit > 20) unit *= 10;
  return std::ceil(std::min(size, 1e15) / unit) * unit;
}

double size_for(const Cause& cause) {
  const resource::Use& use = *cause.use;
  const double capacity = use.account.capacity;
  const double demand = use.demand() * cause.scale;
  switch (use.id.kind) {
    case resource::Kind::cpu: return round_size(std::max(demand / kTargetUtilisation, capacity + 1));
    case resource::Kind::memory: return round_size(4 * capacity);
    case resource::Kind::cache: return round_size(10 * capacity);
    case resource::Kind::link:
    case resource::Kind::rate_limit:
    case resource::Kind::quota: return round_size(std::max(demand / kTargetUtilisation, 1.5 * capacity));
    // Random arrivals need room for three deviations (square-root staffing).
    default: return round_size(std::max({demand / kTargetUtilisation, demand + 3 * std::sqrt(demand), 1.5 * capacity}));
  }
}

std::string whole_text(double number) { return std::to_string(static_cast<std::int64_t>(number)); }

/// Down to one digit, for a time that is only a proposal.
Duration round_time(Duration time) {
  Duration unit{1};
  while (time / unit >= 10) unit *= 10;
  return std::max(time / unit * unit, us(1));
}

/// The paths of all fields of this name at or below `value`.
void find_fields(const std::string& path, Json value, std::string_view name,
                 std::vector<std::pair<std::string, Json>>& found) {
  const bool is_list = value.is(Json::Kind::array);
  if (!is_list && !value.is(Json::Kind::object)) return;
  std::size_t index = 0;
  value.for_each([&](Json inner) {
    const std::string inner_path = is_list ? path_to(path, index++) : path_to(path, inner.key());
    if (!is_list && inner.key() == name) found.emplace_back(inner_path, inner);
    find_fields(inner_path, inner, name, found);
  });
}

}  // namespace

Patch SizedFix::patch() const {
  Patch all;
  for (const Part& part : parts)
    for (const Setting& setting : part.patch) set_in(all, setting.path, setting.value);
  return all;
}

std::string SizedFix::words() const {
  std::string text;
  for (const Part& part : parts) text += (text.empty() ? "" : &part == &parts.back() ? ", and " : ", ") + part.words;
  return text;
}

SizedFix SizedFix::plus(const SizedFix& more) const {
  SizedFix sum = *this;
  for (const Part& part : more.parts) {
    const auto same = std::find_if(sum.parts.begin(), sum.parts.end(), [&](const Part& known) {
      return known.rule == part.rule && known.patch.front().path == part.patch.front().path;
    });
    (same == sum.parts.end() ? sum.parts.emplace_back() : *same) = part;
  }
  return sum;
}

Fixer::Fixer(const Scenario& scenario)
    : scenario_(scenario),
      text_(scenario.text.empty() ? "{}" : scenario.text),
      remedies_(text_, scenario.spec),
      entries_(remedies_.entries()) {}

const Fixer::Entry* Fixer::entry_of(NodeId node) const {
  const Entry* found = nullptr;
  for (const Entry& entry : entries_)
    if (entry.first <= node) found = &entry;
  const bool is_known = index_of(node) < scenario_.spec.hosts.size();
  return found && is_known && found->role == scenario_.spec.hosts[index_of(node)].role_name ? found : nullptr;
}

std::string Fixer::setting_name(NodeId node, std::string_view option) const {
  const Entry* entry = entry_of(node);
  const std::string_view name =
      entry ? product_setting(parts::field_text(entry->json, "like"), entry->role, option) : option;
  return std::string(name.empty() ? option : name);
}

bool Fixer::set(Patch& patch, NodeId node, std::string_view step, std::string_view option, std::string value) const {
  const Entry* entry = entry_of(node);
  if (!entry || option.empty() || product_setting(parts::field_text(entry->json, "like"), entry->role, option).empty())
    return false;
  set_in(patch, entry->path_of(step.empty() ? std::string(option) : fmt::format("{}/{}", step, option)),
         std::move(value));
  return true;
}

std::optional<SizedFix::Part> Fixer::enlarge(const Cause& cause) const {
  const resource::Use& use = *cause.use;
  const resource::Kind kind = use.id.kind;
  if (kind == resource::Kind::link) return widen_link(cause);
  const Entry* entry = entry_of(use.id.node);
  if (!entry || use.option.empty()) return std::nullopt;
  const bool is_group = expand_range(entry->name).size() > 1;
  const std::string whom = is_group ? "each of " + entry->name : entry->name;
  const bool is_external = find_role(entry->role)->is_external;
  SizedFix::Part part{.rule = kLargerResource,
                      .words = {},
                      .costs = is_external ? "its owner has to agree" : "more load on what it calls",
                      .patch = {}};
  if (kind == resource::Kind::disk) {
    const Duration sync = round_time(resource::duration_of(use.account.hold() / 10));
    part.words = fmt::format("give {} a disk that syncs in {}", whom, duration_text(sync));
    part.costs = "faster storage";
    part.patch = {{entry->path + '/' + use.option, format_duration(sync)}};
    return part;
  }
  const double size = size_for(cause);
  const std::string amount = resource::capacity_words(kind, size);
  if (kind == resource::Kind::cpu) {
    part.words = fmt::format("give {} {}", whom, amount);
    part.costs = is_group ? "larger machines" : "a larger machine";
    part.patch = {{entry->path + '/' + use.option, whole_text(size)}};
    return part;
  }
  const bool is_memory = kind == resource::Kind::memory;
  if (is_memory || kind == resource::Kind::cache) part.costs = "more memory";
  const std::string value = is_memory ? format_size(static_cast<std::uint64_t>(size)) : whole_text(size);
  if (!set(part.patch, use.id.node, use.step, use.option, value)) return std::nullopt;
  part.words = fmt::format("raise the `{}` of {} to {}", setting_name(use.id.node, use.option), entry->name,
                           is_memory ? amount : resource::amount_words(size));
  return part;
}

/// A link has its bandwidth from one of the network's rules, which is known by its value.
std::optional<SizedFix::Part> Fixer::widen_link(const Cause& cause) const {
  const resource::Use& use = *cause.use;
  const double size = size_for(cause);
  std::vector<std::pair<std::string, Json>> fields;
  if (const std::optional<Json> network = json_field(remedies_.tree.root(), "network"))
    find_fields("/network", *network, use.option, fields);
  Patch patch;
  for (const auto& [path, value] : fields)
    if (parse_bandwidth(value.text()) == static_cast<std::uint64_t>(use.account.capacity))
      patch.push_back({path, whole_text(size / 1000) + "kbit/s"});
  if (patch.empty()) return std::nullopt;
  const std::vector<HostSpec>& hosts = scenario_.spec.hosts;
  return SizedFix::Part{
      kLargerResource,
      fmt::format("give the link from {} to {} {}", hosts[index_of(use.id.node)].name, hosts[index_of(use.peer)].name,
                  resource::capacity_words(resource::Kind::link, size)),
      "a faster link", std::move(patch)};
}

std::optional<SizedFix::Part> Fixer::use_replicas(const Cause& cause) const {
  if (cause.idle.empty() || !cause.call || !cause.call->may_use_replicas) return std::nullopt;
  const resource::CallUse& call = *cause.call;
  // Those that have been idle may be too few for all reads.
  std::vector<NodeId> servers = cause.idle;
  const double demand = cause.use->demand() * cause.scale / cause.use->account.capacity;
  if (demand > kTargetUtilisation * static_cast<double>(servers.size())) return std::nullopt;
  JsonText names;
  names.array();
  for (const NodeId server : servers) names.put({}, scenario_.spec.hosts[index_of(server)].name);
  Patch patch;
  if (!set(patch, call.node, call.step, call_option::kServers, std::move(names.end()).take())) return std::nullopt;
  set(patch, call.node, call.step, call_option::kPoolTarget, "spread");
  return SizedFix::Part{kReadReplicas,
                        fmt::format("spread the reads of {} over the idle {}", entry_of(call.node)->name,
                                    servers.size() == 1 ? "replica" : "replicas"),
                        "a read may not see the latest writes", std::move(patch)};
}

std::optional<SizedFix::Part> Fixer::change_call(const resource::CallUse& call, std::string_view rule,
                                                 std::string_view step, std::string_view option,
                                                 const std::string& value) const {
  Patch patch;
  if (!set(patch, call.node, step, option, value)) return std::nullopt;
  const bool is_step = !step.empty() && !call.servers.empty();
  const std::string callee = is_step ? " for " + scenario_.spec.hosts[index_of(call.servers.front().node)].name : "";
  return SizedFix::Part{rule,
                        fmt::format("set the `{}` of {}{} to {}", setting_name(call.node, option),
                                    entry_of(call.node)->name, callee, value),
                        advice::rule_with_id(infrastructure_rules(), rule).costs, std::move(patch)};
}

/// At the call that retries most, and at the others on the way, since their attempts multiply.
std::optional<SizedFix::Part> Fixer::limit_retries(const Chain& chain, const Cause& cause, std::string_view option,
                                                   const std::string& value) const {
  constexpr double kNoticeableAmplification = 1.2;
  std::optional<SizedFix::Part> part = change_call(*cause.call, kFewerRetries, cause.call->retry_step, option, value);
  if (!part) return part;
  std::vector<std::string> callers{entry_of(cause.call->node)->name};
  for (const Hop& hop : chain.hops) {
    if (!hop.call || hop.call->amplification() < kNoticeableAmplification) continue;
    if (!set(part->patch, hop.call->node, hop.call->retry_step, option, value)) continue;
    const std::string& name = entry_of(hop.call->node)->name;
    if (std::find(callers.begin(), callers.end(), name) == callers.end()) callers.push_back(name);
  }
  if (callers.size() > 1) part->words = fmt::format("set `{}` to {} at {}", option, value, fmt::join(callers, " and "));
  return part;
}

/// Lets all callers of a failing server turn to another, which is added if there is none.
std::optional<SizedFix::Part> Fixer::avoid_server(const Scene& scene, const Cause& cause, NodeId server) const {
  const Entry* entry = entry_of(server);
  if (!entry || !cause.call || !cause.call->balances || !cause.call->calls_server(server)) return std::nullopt;
  SizedFix::Part part{kAvoidServer, {}, "a request may be done twice", {}};
  const auto works = [&](const resource::CallUse::Server& other) {
    const resource::NodeUse use = scene.profile.node(other.node, scene.trouble);
    return other.node != server &&
           2 * (use.down_seconds + use.paused_seconds) < resource::seconds_in(scene.trouble.length());
  };
  if (std::none_of(cause.call->servers.begin(), cause.call->servers.end(), works)) {
    const auto number = static_cast<std::size_t>(entry - entries_.data());
    const bool stopped = cause.is == Cause::Is::down || cause.is == Cause::Is::paused;
    if (!stopped || cause.call->servers.size() > 1 || find_role(entry->role)->is_external ||
        is_hit_as_a_service(remedies_.tree, number))
      return std::nullopt;
    part.patch = settings_for_more(text_, number, 1);
    if (part.patch.empty()) return std::nullopt;
    part.words = fmt::format("run a second {}, and ", entry->name);
    part.costs = "one more machine; " + part.costs;
  }
  const std::size_t known = part.patch.size();
  for (const resource::CallUse& call : scene.profile.calls(scene.trouble)) {
    if (!call.balances || !call.calls_server(server)) continue;
    if (call.retries == 0) set(part.patch, call.node, call.step, call_option::kAttempts, "2");
    set(part.patch, call.node, call.step, call_option::kRetryElsewhere, "true");
    set(part.patch, call.node, call.step, call_option::kEjectAfter, "3");
    const std::optional<resource::CallUse> calm =
        scene.calm ? scene.profile.call(call.node, call.index, *scene.calm) : std::nullopt;
    const double usual = calm ? seconds_per_attempt(scene.profile, *calm, *scene.calm) : 0;
    const Duration timeout = round_time(std::max(resource::duration_of(10 * usual), ms(300)));
    if (usual > 0 && timeout < call.timeout && cause.seconds > 2 * usual)
      set(part.patch, call.node, call.step, call.timeout_option, format_duration(timeout));
  }
  if (part.patch.size() == known) return std::nullopt;
  part.words += fmt::format("let {} retry on another server, and stop using servers that fail",
                            entry_of(cause.call->node) ? entry_of(cause.call->node)->name : "its callers");
  return part;
}

/// Calls that get no answer hold a resource until they time out, so requests that do not need that server fail too.
std::optional<SizedFix::Part> Fixer::fail_fast(const Chain& chain) const {
  const auto full = std::find_if(chain.hops.begin(), chain.hops.end(), [](const Hop& hop) { return hop.use; });
  const auto waits =
      std::find_if(full, chain.hops.end(), [](const Hop& hop) { return hop.call && hop.call->timeouts > 0; });
  if (waits == chain.hops.end()) return std::nullopt;
  const resource::CallUse& call = *waits->call;
  const Duration timeout = round_time(std::max(call.timeout / 30, ms(300)));
  if (timeout >= call.timeout) return std::nullopt;
  auto part = change_call(call, kFailFast, call.step, call.timeout_option, format_duration(timeout));
  if (part) part->words += ", in place of its timeout of " + format_duration(call.timeout);
  return part;
}

std::vector<SizedFix> Fixer::fixes_for(const Scene& scene, const Chain& chain, const Cause& cause) const {
  std::vector<SizedFix> fixes;
  const auto add = [&](std::optional<SizedFix::Part> part) {
    if (part) fixes.push_back({{*std::move(part)}});
  };
  const auto lengthen_timeout = [&](const resource::CallUse& call) {
    add(change_call(call, kSizedTimeout, call.step, call.timeout_option,
                    format_duration(kTimesTimeout * call.timeout)));
  };
  switch (cause.is) {
    case Cause::Is::resource:
      add(use_replicas(cause));
      add(enlarge(cause));
      break;
    case Cause::Is::cache_misses: add(enlarge(cause)); break;
    case Cause::Is::retries:
      // A budget lets a caller with few calls make all its retries.
      if (cause.call->calls >= 20) add(limit_retries(chain, cause, call_option::kRetryBudget, "0.1"));
      add(limit_retries(chain, cause, call_option::kAttempts, "1"));
      break;
    case Cause::Is::timeout: lengthen_timeout(*cause.call); break;
    case Cause::Is::ejection:
      add(change_call(*cause.call, kShorterEjection, cause.call->step, call_option::kEjectFor,
                      format_duration(round_time(cause.call->eject_for / 10))));
      break;
    case Cause::Is::slow:
    case Cause::Is::network:
      add(avoid_server(scene, cause, cause.call && cause.call->node == cause.node ? cause.peer : cause.node));
      if (cause.use && cause.use->id.kind == resource::Kind::disk) add(enlarge(cause));
      for (auto hop = chain.hops.rbegin(); hop != chain.hops.rend() && fixes.size() < 2; ++hop)
        if (hop->call && times_out(*hop->call)) lengthen_timeout(*hop->call);
      break;
    case Cause::Is::cut: add(avoid_server(scene, cause, cause.peer)); break;
    case Cause::Is::errors:
    case Cause::Is::down:
    case Cause::Is::paused: add(avoid_server(scene, cause, cause.node)); break;
    case Cause::Is::none:
    case Cause::Is::other: break;
  }
  if (fixes.empty() && (cause.is_failure() || cause.is == Cause::Is::other)) add(fail_fast(chain));
  return fixes;
}

}  // namespace netsplit::search

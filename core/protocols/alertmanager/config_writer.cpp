#include <set>
#include <utility>

#include "core/promql/format.h"
#include "core/protocols/alertmanager/config_file.h"
#include "core/protocols/alertmanager/setting_values.h"
#include "core/text/json_text.h"

namespace netsplit::alertmanager {
namespace {

void put_texts(JsonText& json, std::string_view name, const std::vector<std::string>& texts) {
  json.array(name);
  for (const std::string& text : texts) json.put({}, text);
  json.end();
}

void put_if_any(JsonText& json, std::string_view name, const std::vector<std::string>& texts) {
  if (!texts.empty()) put_texts(json, name, texts);
}

/// Leaves out what the route inherits.
void put_route(JsonText& json, const Routing& routing, std::size_t index, const RouteOptions& parent) {
  const Route& route = routing.routes[index];
  const RouteOptions& own = route.options;
  json.object(index == 0 ? "route" : "");
  put_if_any(json, "matchers", route.matchers.texts());
  if (index == 0 || own.receiver != parent.receiver) json.put("receiver", routing.receiver_of(index).name);
  if (own.group_by != parent.group_by || own.group_by_all != parent.group_by_all)
    put_texts(json, "group_by", own.group_by_all ? std::vector<std::string>{"..."} : own.group_by);
  const auto put_interval = [&](std::string_view name, Duration RouteOptions::*field) {
    if (own.*field != parent.*field) json.put(name, promql::format_millis(own.*field / 1ms));
  };
  put_interval("group_wait", &RouteOptions::group_wait);
  put_interval("group_interval", &RouteOptions::group_interval);
  put_interval("repeat_interval", &RouteOptions::repeat_interval);
  if (route.continues) json.put("continue", true);
  put_if_any(json, "mute_time_intervals", route.mute_time_intervals);
  put_if_any(json, "active_time_intervals", route.active_time_intervals);
  if (!route.children.empty()) {
    json.array("routes");
    for (const std::size_t child : route.children) put_route(json.break_line(), routing, child, own);
    json.end();
  }
  json.end();
}

void put_placeholders(JsonText& json, const std::vector<Placeholder>& placeholders) {
  for (const Placeholder& placeholder : placeholders) json.put(placeholder.setting, placeholder_text(placeholder));
}

void put_receiver(JsonText& json, const Receiver& receiver) {
  json.object().put("name", receiver.name);
  const std::vector<Integration>& all = receiver.integrations;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (i == 0 || all[i - 1].kind != all[i].kind) json.array(all[i].kind);
    json.object().put("send_resolved", all[i].send_resolved);
    put_placeholders(json, all[i].placeholders);
    json.end();
    if (i + 1 == all.size() || all[i + 1].kind != all[i].kind) json.end();
  }
  json.end();
}

void put_time_intervals(JsonText& json, const Routing& routing) {
  std::set<std::string> names;
  for (const Route& route : routing.routes) {
    names.insert(route.mute_time_intervals.begin(), route.mute_time_intervals.end());
    names.insert(route.active_time_intervals.begin(), route.active_time_intervals.end());
  }
  if (names.empty()) return;
  json.array("time_intervals");
  for (const std::string& name : names) json.object().put("name", name).end();
  json.end();
}

}  // namespace

std::string write_config_file(const Routing& routing) {
  JsonText json;
  json.array().object();
  if (routing.resolve_timeout != Routing().resolve_timeout || !routing.global_placeholders.empty()) {
    json.object("global").put("resolve_timeout", promql::format_millis(routing.resolve_timeout / 1ms));
    put_placeholders(json, routing.global_placeholders);
    json.end();
  }
  put_route(json, routing, 0, {});
  json.break_line().array("receivers");
  for (const Receiver& receiver : routing.receivers) put_receiver(json.break_line(), receiver);
  json.end();
  if (!routing.inhibit_rules.empty()) {
    json.break_line().array("inhibit_rules");
    for (const InhibitRule& rule : routing.inhibit_rules) {
      json.break_line().object();
      put_if_any(json, "source_matchers", rule.source.texts());
      put_if_any(json, "target_matchers", rule.target.texts());
      put_if_any(json, "equal", rule.equal);
      json.end();
    }
    json.end();
  }
  put_time_intervals(json, routing);
  for (const std::string& section : routing.ignored_sections)
    (section == "templates" ? json.array(section) : json.object(section)).end();
  return std::move(json.end().end()).take();
}

}  // namespace netsplit::alertmanager

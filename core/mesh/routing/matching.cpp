#include "core/mesh/routing/matching.h"

#include <algorithm>

#include "core/base/ascii.h"

namespace netsplit::mesh {
namespace {

constexpr std::string_view kClusterDomain = ".svc.cluster.local";

std::optional<std::string_view> query_value(std::string_view target, std::string_view name) {
  for (std::size_t at = target.find('?'); at != std::string_view::npos; at = target.find('&', at + 1)) {
    const std::string_view pair = target.substr(at + 1, target.find('&', at + 1) - at - 1);
    if (pair.substr(0, pair.find('=')) == name) return pair.substr(std::min(pair.size(), name.size() + 1));
  }
  return std::nullopt;
}

Truth test_condition(const Condition& condition, const HttpRequest& request) {
  std::optional<std::string_view> given;
  switch (condition.subject) {
    case Condition::Subject::path: given = path_of(request); break;
    case Condition::Subject::method: given = request.method; break;
    case Condition::Subject::authority: given = request.host; break;
    case Condition::Subject::header: given = header_of(request, condition.name); break;
    case Condition::Subject::query: given = query_value(request.path, condition.name); break;
  }
  // Istio's withoutHeaders compares a missing header as an empty one.
  const bool has_pattern =
      condition.text.form != TextMatch::Form::any && condition.text.form != TextMatch::Form::hidden;
  if (!given && condition.negated && has_pattern) given = "";
  const Truth found = given ? condition.text.test(*given) : Truth::no;
  return condition.negated ? negation(found) : found;
}

}  // namespace

Truth TextMatch::test(std::string_view text) const {
  const auto equals = [&](std::string_view part) {
    if (!ignores_case) return part == value;
    return std::equal(part.begin(), part.end(), value.begin(), value.end(),
                      [](char a, char b) { return lower_case(a) == lower_case(b); });
  };
  const std::size_t size = value.size();
  switch (form) {
    case Form::any: return Truth::yes;
    case Form::exact: return truth(equals(text));
    case Form::prefix: return truth(equals(text.substr(0, size)));
    case Form::suffix: return truth(text.size() >= size && equals(text.substr(text.size() - size)));
    case Form::segments: return truth(equals(text.substr(0, size)) && (text.size() == size || text[size] == '/'));
    case Form::regex: return truth(regex && regex->matches(text));
    case Form::hidden: break;
  }
  return Truth::assumed_no;
}

Truth Match::test(const HttpRequest& request) const {
  Truth result = std::min(at_most, path.test(path_of(request)));
  for (const Condition& condition : conditions)
    if (result != Truth::no) result = std::min(result, test_condition(condition, request));
  return result;
}

bool Match::is_catch_all() const {
  using Form = TextMatch::Form;
  const bool any_path = path.form == Form::any || (path.form == Form::prefix && path.value == "/") ||
                        (path.form == Form::segments && path.value.empty()) ||
                        (path.form == Form::regex && path.value == ".*");
  return any_path && conditions.empty() && at_most == Truth::yes;
}

std::string_view path_of(const HttpRequest& request) {
  return std::string_view(request.path).substr(0, request.path.find('?'));
}

std::optional<std::string_view> header_of(const HttpRequest& request, std::string_view name) {
  if (name == "host" || name == ":authority") return request.host;
  if (name == ":method") return request.method;
  if (name == ":path") return request.path;
  const auto found = request.headers.find(name);
  if (found == request.headers.end()) return std::nullopt;
  return found->second;
}

bool selects(const Labels& selector, const Labels& labels) {
  return std::includes(labels.begin(), labels.end(), selector.begin(), selector.end());
}

bool selects_gateway(const Labels& selector) {
  return selector.contains("istio") || selector.contains("gateway.networking.k8s.io/gateway-name") ||
         selector.contains("istio.io/gateway-name") || value_of(selector, "app").ends_with("gressgateway");
}

std::string labels_text(const Labels& labels) {
  std::string text;
  for (const auto& [name, value] : labels) text += (text.empty() ? "" : ",") + name + '=' + value;
  return text;
}

Selector Selector::read(const Node& selector) {
  Selector result{selector["matchLabels"].labels(), {}};
  for (const Node& item : selector["matchExpressions"].items())
    result.expressions.push_back({item["key"].text(), item["operator"].text(), item["values"].texts()});
  return result;
}

bool Selector::selects(const Labels& given) const {
  return mesh::selects(labels, given) && std::all_of(expressions.begin(), expressions.end(), [&](const Expression& e) {
           const auto label = given.find(e.key);
           const bool found =
               label != given.end() && (!e.operation.ends_with("In") || has_text(e.values, label->second));
           return found == (e.operation == "In" || e.operation == "Exists");
         });
}

bool has_lower_case(std::string_view text) {
  return std::any_of(text.begin(), text.end(), [](char c) { return c >= 'a' && c <= 'z'; });
}

bool has_text(const std::vector<std::string>& list, std::string_view text) {
  return std::find(list.begin(), list.end(), text) != list.end();
}

bool covers_host(std::string_view pattern, std::string_view host) {
  return pattern.starts_with('*') ? host.ends_with(pattern.substr(1)) : pattern == host;
}

bool hosts_overlap(std::string_view a, std::string_view b) { return covers_host(a, b) || covers_host(b, a); }

std::string full_host(std::string_view host, std::string_view space) {
  if (host == "*" || host.find('.') != std::string_view::npos) return lower_case(host);
  return ServiceName{std::string(space), lower_case(host)}.host();
}

ServiceName service_at(std::string_view host) {
  const std::size_t dot = host.find('.');
  if (!host.ends_with(kClusterDomain) || host.starts_with('*') ||
      host.find('.', dot + 1) != host.size() - kClusterDomain.size())
    return {"", std::string(host)};
  return {std::string(host.substr(dot + 1, host.size() - kClusterDomain.size() - dot - 1)),
          std::string(host.substr(0, dot))};
}

std::string host_of(const ServiceName& service) { return service.space.empty() ? service.name : service.host(); }

std::string name_of(const ServiceName& service) {
  return service.space.empty() ? service.name : service.space + '/' + service.name;
}

bool is_public(const std::vector<std::string>& export_to) { return export_to.empty() || has_text(export_to, "*"); }

bool is_exported(const std::vector<std::string>& export_to, std::string_view owner, std::string_view space) {
  return is_public(export_to) || has_text(export_to, space) || (owner == space && has_text(export_to, "."));
}

}  // namespace netsplit::mesh

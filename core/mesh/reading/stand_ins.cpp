#include "core/mesh/reading/stand_ins.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "core/base/ascii.h"
#include "core/base/label.h"
#include "core/mesh/reading/reading.h"
#include "core/mesh/routing/matching.h"

namespace netsplit::mesh {
namespace {

constexpr std::string_view kStandInPrefix = "stand-in-";
constexpr std::size_t kStandInDigits = 5;

/// The values that rules compare with one header or parameter.
struct Comparisons {
  std::vector<Datum*> exact;
  std::vector<TextMatch> patterns;
  bool decides = false;  ///< Otherwise rules only set it, and its values are not kept at all.

  void add(TextMatch::Form form, Datum* value) {
    if (!value || value->shape != Datum::Shape::text) return;
    if (form == TextMatch::Form::exact) return exact.push_back(value);
    TextMatch& pattern = patterns.emplace_back();
    pattern.form = form;
    pattern.value = value->text;
    if (form != TextMatch::Form::regex) return;
    auto compiled = promql::Regex::compile(value->text);
    if (auto* regex = std::get_if<promql::Regex>(&compiled)) pattern.regex = std::move(*regex);
  }

  /// An entry is a member of a map in Istio, and has a `name` and a `value` in the Gateway API.
  void add_entry(Datum& entry) {
    using Form = TextMatch::Form;
    add(Form::exact, &entry);
    add(Form::exact, entry.find("/exact"));
    add(Form::prefix, entry.find("/prefix"));
    add(Form::regex, entry.find("/regex"));
    add(entry["type"].text == "RegularExpression" ? Form::regex : Form::exact, entry.find("/value"));
  }

  /// Of an AuthorizationPolicy, where a star may begin or end it.
  void add_policy_value(Datum& value) {
    Datum rest(value.text.starts_with('*') ? value.text.substr(1) : value.text.substr(0, value.text.size() - 1));
    if (value.text.starts_with('*'))
      add(TextMatch::Form::suffix, &rest);
    else if (value.text.ends_with('*'))
      add(TextMatch::Form::prefix, &rest);
    else
      add(TextMatch::Form::exact, &value);
  }

  void replace() const {
    std::map<std::string, std::set<std::string>> by_stand_in;
    for (const Datum* value : exact) by_stand_in[stand_in_for(value->text)].insert(value->text);
    for (Datum* value : exact) {
      const std::string stand_in = stand_in_for(value->text);
      const auto tells_apart = [&](const TextMatch& pattern) {
        return pattern.test(value->text) != pattern.test(stand_in);
      };
      const bool says_nothing =
          value->text.empty() || is_one_of(lower_case(value->text), "true false yes no on off 0 1 http https");
      if (!says_nothing && !is_stand_in(value->text) && value->text != kNotKept && !looks_secret(*value) &&
          by_stand_in[stand_in].size() == 1 && std::none_of(patterns.begin(), patterns.end(), tells_apart))
        value->text = stand_in;
    }
  }
};

/// By name, in lower case.
void collect_comparisons(Datum& value, bool in_match, std::map<std::string, Comparisons>& all) {
  for (Datum& item : value.items) {
    if (in_match ? is_one_of(value.key, "headers withoutHeaders queryParams") : is_one_of(value.key, "set add")) {
      Comparisons& named = all[entry_name(item)];
      named.add_entry(item);
      named.decides = named.decides || in_match;
    } else if (const std::string name = value.key == "when" ? header_in_key(item["key"].text) : ""; !name.empty()) {
      all[name].decides = true;
      for (Datum& list : item.items)
        for (Datum& each : list.items) all[name].add_policy_value(each);
    } else if (item.key == "httpHeaderName") {
      all[lower_case(item.text)].decides = true;
    } else {
      collect_comparisons(item, in_match || item.key == "match" || item.key == "matches", all);
    }
  }
}

bool has_scalar(const Datum& value, const std::string& text) {
  return value.text == text ||
         std::any_of(value.items.begin(), value.items.end(), [&](const Datum& item) { return has_scalar(item, text); });
}

}  // namespace

std::string stand_in_for(std::string_view value) {
  // The last bytes hardly reach the high bits of FNV, so it is applied twice.
  const std::string digits = fmt::format("{:016x}", fnv1a(fmt::format("{:016x}", fnv1a(value))));
  return std::string(kStandInPrefix) + digits.substr(0, kStandInDigits);
}

bool is_stand_in(std::string_view text) {
  return text.size() == kStandInPrefix.size() + kStandInDigits && text.starts_with(kStandInPrefix);
}

bool mentions_stand_in(std::string_view text) { return text.find(kStandInPrefix) != text.npos; }

bool stands_in(std::string_view a, std::string_view b) {
  if (is_stand_in(a) == is_stand_in(b)) return false;
  return is_stand_in(a) ? a == stand_in_for(b) : b == stand_in_for(a);
}

void put_stand_ins(std::vector<Document>& documents) {
  std::map<std::string, Comparisons> all;
  for (Document& document : documents)
    if (document.kind != Kind::manifest) collect_comparisons(document.yaml, false, all);
  for (const auto& [name, comparisons] : all) {
    const bool addresses = name.starts_with(':') || is_one_of(name, "host x-http-method-override");
    const bool is_credential = name.starts_with('@') || (name != "cookie" && is_secret_name(name));
    if (comparisons.decides && !addresses && !is_credential) comparisons.replace();
  }
}

void put_stand_ins(HttpRequest& request, const Datum& objects) {
  const auto shown = [&](const std::string& value) {
    return has_scalar(objects, stand_in_for(value)) ? stand_in_for(value) : value;
  };
  for (auto& header : request.headers) header.second = shown(header.second);
  std::string& path = request.path;
  for (std::size_t at = path.find('=', path.find('?')); at != path.npos; at = path.find('=', path.find('&', at))) {
    const std::string value = path.substr(at + 1, path.find('&', at) - at - 1);
    path.replace(at + 1, value.size(), shown(value));
  }
}

}  // namespace netsplit::mesh

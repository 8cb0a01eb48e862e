// Names in a drawn scenario: when a part is renamed or removed, every reference to it is updated.
#include "core/edit/draft_names.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "core/base/ascii.h"
#include "core/base/leading_number.h"
#include "core/edit/parts.h"
#include "core/edit/references.h"
#include "core/text/json_edit.h"
#include "core/text/json_text.h"
#include "core/text/json_tree.h"
#include "core/text/patch.h"
#include "core/text/plain_text.h"

namespace netsplit {
namespace {

constexpr int kMostRepairs = 400;
constexpr int kMostOfAPart = 200;

using Names = std::vector<std::string>;

std::string range_of(std::string_view stem, int first, int count) {
  return count == 1 ? fmt::format("{}{}", stem, first) : fmt::format("{0}{1}..{0}{2}", stem, first, first + count - 1);
}

bool is_free(const std::string& name, const std::set<std::string>& taken) {
  const Names names = expand_range(name);
  return std::none_of(names.begin(), names.end(), [&](const std::string& n) { return taken.contains(n); });
}

std::set<std::string> other_names(std::span<const DraftPart> parts, std::size_t but) {
  std::set<std::string> taken;
  for (std::size_t i = 0; i < parts.size(); ++i)
    if (i != but) taken.insert(parts[i].nodes.begin(), parts[i].nodes.end());
  return taken;
}

std::string free_range(std::string_view stem, int first, int count, const std::set<std::string>& taken) {
  while (!is_free(range_of(stem, first, count), taken)) ++first;
  return range_of(stem, first, count);
}

/// Whether the place is an option of a role that names one node only.
bool names_one_node(std::string_view text, const std::string& place) {
  const std::vector<std::string> steps = steps_to(place);
  if (steps.size() != 4 || steps[0] != "nodes") return false;
  return node_option(plain_json(json_at(text, fmt::format("/nodes/{}/role", steps[1]))), steps[3]) == NodeOption::one;
}

/// The settings that give a part these names everywhere that it is mentioned.
Expected<std::vector<Setting>> rename_settings(std::string_view text, const DraftPart& part, const std::string& whole) {
  const auto read = References::read(text);
  if (const auto* error = std::get_if<InputError>(&read)) return *error;
  const Names now = expand_range(whole);
  std::vector<Setting> settings;
  for (const std::string& place : std::get<References>(read).mentions) {
    const std::string before = plain_json(json_at(text, place));
    // A fault of a single machine does not spread to the machines that are added later.
    const bool to_one = part.nodes.size() == 1 && (place.starts_with("/faults/") || names_one_node(text, place));
    const std::string after = renamed_reference(before, part.nodes, now, to_one ? now.front() : whole);
    if (after != before) set_in(settings, place, quoted_json(after));
  }
  return settings;
}

/// The result may not load yet.
Expected<std::string> with_names(std::string_view text, const DraftPart& part, const std::string& whole) {
  const auto settings = rename_settings(text, part, whole);
  if (const auto* error = std::get_if<InputError>(&settings)) return *error;
  std::string next(text);
  for (const Setting& s : std::get<0>(settings)) next = with_json(next, s.path, s.value);
  return next;
}

std::string counted(const std::vector<DraftPart>& parts, std::size_t part, int count) {
  const std::string& one = parts.at(part).nodes.front();
  count = std::clamp(count, 1, kMostOfAPart);
  if (count == 1) return one;
  const std::string_view stem = stem_of_part(one);
  const int first = std::max(1, leading_number(one.substr(stem.size())));
  return free_range(stem, first, count, other_names(parts, part));
}

/// The path of the optional element that contains an error; empty if the error is in something required.
std::string removable_path(std::string_view text, const std::vector<std::string>& steps) {
  const std::size_t n = steps.size();
  const auto first = [&](std::size_t count) {
    std::string place;
    for (std::size_t i = 0; i < count; ++i) place = path_to(place, steps[i]);
    return place;
  };
  // One name in a list of names.
  if (n >= 3 && steps[n - 1].find_first_not_of("0123456789") == std::string::npos &&
      json_at(text, first(n)).starts_with('"') && json_size(text, first(n - 1)) > 1)
    return first(n);
  // An option of a request step, or the whole step if it has lost its servers or its transaction.
  if (const std::size_t list = n >= 7 && steps[3] == "routes" ? 5 : 3;
      n >= list + 2 && steps[0] == "nodes" && steps[list] == "steps") {
    const bool option = n > list + 2 && steps[list + 2] != "to" && steps[list + 2] != "do";
    return first(option && !json_at(text, first(list + 3)).empty() ? list + 3 : list + 2);
  }
  // A route goes with its last server, but a name server's record stays.
  if (n >= 6 && steps[0] == "nodes" && (steps[3] == "routes" || steps[3] == "records"))
    return first(steps[3] == "routes" ? 5 : 6);
  if (n >= 4 && steps[0] == "nodes" && steps[2] == "config") return first(4);
  if (n >= 3 && (steps[0] == "expect" || steps[0] == "network")) return first(3);
  if (n >= 2 && steps[0] != "nodes" && steps[0] != "lesson") return first(2);
  return n >= 1 && steps[0] == "lesson" ? "/lesson" : "";
}

/// Whether the path is an option that names whom a role asks. Such a list may be empty in a draft.
bool names_servers(std::string_view text, const std::vector<std::string>& steps) {
  if (steps.size() < 4 || steps[0] != "nodes" || steps[3] == "steps") return false;
  const std::string role = plain_json(json_at(text, fmt::format("/nodes/{}/role", steps[1])));
  const auto kinds = line_kinds();
  return std::any_of(kinds.begin(), kinds.end(),
                     [&](const LineKind& k) { return k.from == role && k.option == steps[3]; });
}

Expected<std::string> with_stem(std::string_view text, std::size_t part, std::string_view stem) {
  const auto read = drawn_parts(text);
  if (const auto* error = std::get_if<InputError>(&read)) return *error;
  const auto& parts = std::get<0>(read);
  const int count = static_cast<int>(parts.at(part).nodes.size());
  const std::string whole = count == 1 ? std::string(stem) : range_of(stem, 1, count);
  if (!is_name(stem) || expand_range(whole).empty())
    return InputError{"",
                      fmt::format("found {}, expected a name of letters and digits, a letter first", in_quotes(stem))};
  if (!is_free(whole, other_names(parts, part)))
    return InputError{"", fmt::format("found {}, expected a name that no other node has", in_quotes(whole))};
  auto next = with_names(text, parts[part], whole);
  return std::holds_alternative<InputError>(next) ? next : settled(std::get<std::string>(std::move(next)));
}

}  // namespace

std::string_view stem_of_part(std::string_view name) {
  name = name.substr(0, name.find(".."));
  const std::size_t last = name.find_last_not_of("0123456789");
  return name.substr(0, last == std::string_view::npos ? name.size() : last + 1);
}

std::string free_name(std::span<const DraftPart> parts, std::string_view stem, int count) {
  const std::set<std::string> taken = other_names(parts, parts.size());
  if (count > 1) return free_range(stem, 1, count, taken);
  return taken.contains(std::string(stem)) ? free_range(stem, 2, 1, taken) : std::string(stem);
}

Expected<std::string> if_loadable(std::string text) {
  const auto loaded = load_stage(text, "draft");
  if (const auto* error = std::get_if<InputError>(&loaded)) return *error;
  return text;
}

Expected<std::string> settled(std::string text) {
  for (int i = 0; i < kMostRepairs && !is_empty_draft(text); ++i) {
    const auto loaded = load_scenario(text, "draft");
    const auto* error = std::get_if<InputError>(&loaded);
    if (!error) return text;
    const std::vector<std::string> steps = steps_to(error->path);
    const std::string place = removable_path(text, steps);
    const bool asked = names_servers(text, steps) && json_at(text, place) != "[]" && steps_to(place).size() == 4;
    if (place.empty() || (json_at(text, place).empty() && !asked)) return *error;
    text = asked ? with_json(text, place, "[]") : without_json(text, place);
  }
  return if_loadable(std::move(text));
}

Expected<std::string> without_part(std::string_view text, std::size_t part) {
  const auto read = drawn_parts(text);
  if (const auto* error = std::get_if<InputError>(&read)) return *error;
  const auto& parts = std::get<0>(read);
  // These lines have changed more than the option that names their end.
  for (std::size_t from = 0; from < parts.size(); ++from)
    for (const DraftLine& line : parts[from].lines) {
      if (!(line.kind->scales && (from == part || line.to == part)) && (line.kind->replaces.empty() || line.to != part))
        continue;
      auto cut = disconnected(text, line);
      return std::holds_alternative<InputError>(cut) ? cut : without_part(std::get<std::string>(cut), part);
    }
  const std::size_t owner = owner_of(parts, part);
  if (owner != part) {
    auto alone = if_loadable(without_json(text, fmt::format("/nodes/{}", part)));
    if (std::holds_alternative<std::string>(alone)) return alone;
  }
  const auto is_shared = [&](std::size_t companion) {
    return std::count_if(parts.begin(), parts.end(), [&](const DraftPart& p) {
             return std::find(p.companions.begin(), p.companions.end(), companion) != p.companions.end();
           }) > 1;
  };
  std::set<std::size_t> gone{part};
  if (!is_shared(part)) gone.insert(owner);
  for (const std::size_t companion : parts.at(owner).companions)
    if (!is_shared(companion)) gone.insert(companion);
  std::string next(text);
  for (auto i = gone.rbegin(); i != gone.rend(); ++i) next = without_json(next, fmt::format("/nodes/{}", *i));
  return settled(std::move(next));
}

Expected<std::string> renamed(std::string_view text, std::size_t part, std::string_view stem) {
  auto next = with_stem(text, part, stem);
  if (std::holds_alternative<InputError>(next)) return next;
  const auto parts = std::get<0>(drawn_parts(text));
  const std::string prefix = fmt::format("{}-", stem_of_part(parts[part].name));
  for (const std::size_t companion : parts[part].companions) {
    const std::string_view own = stem_of_part(parts[companion].name);
    if (!own.starts_with(prefix)) continue;
    // A companion whose new name is taken or too long keeps its old one.
    auto along =
        with_stem(std::get<std::string>(next), companion, fmt::format("{}-{}", stem, own.substr(prefix.size())));
    if (std::holds_alternative<std::string>(along)) next = std::move(along);
  }
  return next;
}

Expected<std::string> with_count(std::string_view text, std::size_t part, int count) {
  const auto read = drawn_parts(text);
  if (const auto* error = std::get_if<InputError>(&read)) return *error;
  const auto& parts = std::get<0>(read);
  auto next = with_names(text, parts.at(part), counted(parts, part, count));
  if (std::holds_alternative<InputError>(next)) return next;
  // A setting that needs more nodes, such as a replication factor, is not dropped without a word.
  auto checked = if_loadable(std::get<std::string>(next));
  const auto* error = std::get_if<InputError>(&checked);
  if (!error || error->path.starts_with(fmt::format("/nodes/{}/", owner_of(parts, part)))) return checked;
  return settled(std::get<std::string>(std::move(next)));
}

std::vector<Setting> settings_for_more(std::string_view text, std::size_t part, int more) {
  const auto read = drawn_parts(text);
  const auto* parts = std::get_if<0>(&read);
  if (!parts || part >= parts->size()) return {};
  const int count = static_cast<int>((*parts)[part].nodes.size()) + more;
  auto settings = rename_settings(text, (*parts)[part], counted(*parts, part, count));
  auto* all = std::get_if<0>(&settings);
  return all ? std::move(*all) : std::vector<Setting>{};
}

std::string renamed_reference(const std::string& reference, const Names& before, const Names& now,
                              const std::string& whole) {
  const Names named = expand_range(reference);
  if (named.empty()) return reference;
  if (named == before) return whole;
  const auto first = std::find(before.begin(), before.end(), named.front());
  const auto last = std::find(before.begin(), before.end(), named.back());
  if (first == before.end() || last == before.end()) return reference;
  const auto from = static_cast<std::size_t>(first - before.begin());
  const auto to = std::min(static_cast<std::size_t>(last - before.begin()), now.size() - 1);
  if (from >= now.size()) return reference;
  return from == to ? now[from] : now[from] + ".." + now[to];
}

std::string with_name_added(std::string_view text, const std::string& place, std::string_view name) {
  const std::string_view value = json_at(text, place);
  if (value.empty() || value == "[]") return with_json(text, place, quoted_json(name));
  if (value.front() == '[') return with_json(text, place + "/-", quoted_json(name));
  return with_json(text, place, fmt::format("[{}, {}]", value, quoted_json(name)));
}

std::string slug_of(std::string_view words) {
  std::string slug;
  for (const char c : lower_case(std::string(words))) {
    const bool is_plain = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
    if (is_plain || (!slug.empty() && slug.back() != '-')) slug += is_plain ? c : '-';
  }
  return slug.erase(slug.find_last_not_of('-') + 1);
}

Expected<std::string> labelled(std::string_view text, std::size_t part, std::string_view words) {
  constexpr std::size_t kLongestStem = 20;
  const std::string label = entry_field(part, "label");
  if (is_name(words) || words.find_first_not_of(' ') == std::string_view::npos)
    return renamed(without_json(text, label), part, words);
  std::string next = with_json(text, label, quoted_json(words));
  // Where the words make no free name, the nodes keep theirs.
  auto named = renamed(next, part, slug_of(slug_of(words).substr(0, kLongestStem)));
  return std::holds_alternative<InputError>(named) ? if_loadable(std::move(next)) : named;
}

}  // namespace netsplit

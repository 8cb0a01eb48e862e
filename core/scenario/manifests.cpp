#include "core/scenario/manifests.h"

#include <fmt/format.h>

#include <algorithm>
#include <cassert>
#include <utility>

#include "core/protocols/family.h"
#include "core/scenario/fields/read_fields.h"
#include "core/scenario/fields/read_values.h"
#include "core/text/in_place.h"
#include "core/text/json_edit.h"
#include "core/text/json_text.h"
#include "core/text/plain_text.h"
#include "core/text/yaml.h"

namespace netsplit {
namespace {

const ManifestReader& manifest_reader() {
  const auto all = families();
  const auto family = std::find_if(all.begin(), all.end(), [](const Family* f) { return f->manifests; });
  assert(family != all.end());
  return *(*family)->manifests;
}

/// Where the first node that applies manifests has them, or would; empty when there is no such node.
std::string place_of_manifests(std::string_view scenario) {
  if (std::holds_alternative<InputError>(JsonTree::parse(scenario))) return {};
  const std::string role = fmt::format("\"{}\"", manifest_reader().role);
  for (std::size_t i = 0, count = json_size(scenario, "/nodes"); i < count; ++i)
    if (json_at(scenario, fmt::format("/nodes/{}/role", i)) == role)
      return fmt::format("/nodes/{}/config/{}", i, kManifestsOption);
  return {};
}

std::vector<Yaml> manifests_at(std::string_view scenario, const std::string& place) {
  std::vector<Yaml> documents;
  const auto written = JsonTree::parse(json_at(scenario, place));
  if (const auto* tree = std::get_if<JsonTree>(&written))
    if (const auto problem = parse_yaml(manifests_text(tree->root(), place), documents)) refuse(place, *problem);
  return documents;
}

/// The line that a problem begins with becomes its place.
[[noreturn]] void refuse_pasted(const std::string& problem) {
  const std::size_t colon = problem.starts_with("line ") ? problem.find(": ") : std::string::npos;
  if (colon == std::string::npos) refuse("line 1", one_line(problem, kLongestManifestError));
  refuse(problem.substr(0, colon), one_line(problem.substr(colon + 2), kLongestManifestError));
}

PastedManifests with_manifests(std::string_view scenario, const std::string& place, std::string_view file) {
  PastedManifests result;
  std::vector<Yaml> documents = manifests_at(scenario, place);
  std::vector<Yaml> pasted;
  if (const auto problem = parse_yaml(file, pasted)) refuse_pasted(*problem);
  if (pasted.empty()) refuse("line 1", "found no objects, expected manifests in YAML or JSON");
  if (const auto problem = manifest_reader().add(documents, std::move(pasted), manifest_tools(), result.taken))
    refuse_pasted(*problem);
  std::string json = "[";
  for (const Yaml& document : documents) json += (json.size() == 1 ? "\n      " : ",\n      ") + json_of(document);
  json += ']';
  const auto fits = [](std::string_view text) { return std::holds_alternative<JsonTree>(JsonTree::parse(text)); };
  auto changed = fits(json) ? with_value_at(scenario, place, json) : std::nullopt;
  if (!changed || !fits(*changed))
    refuse("line 1", fmt::format("found more than a scenario has room for ({} KiB), expected fewer objects",
                                 kLongestText / 1024));
  result.scenario = std::move(*changed);
  result.changes.push_back({place, std::move(json)});
  constexpr std::string_view kMeantToBreak = "/expect/broken";
  if (!json_at(result.scenario, kMeantToBreak).empty()) {
    result.scenario = without_json(result.scenario, kMeantToBreak);
    result.changes.push_back({std::string(kMeantToBreak), {}});
  }
  return result;
}

}  // namespace

const ManifestTools& manifest_tools() {
  static constexpr ManifestTools kTools{&parse_yaml, &nearest_name};
  return kTools;
}

std::string manifests_text(Json option, const std::string& path) {
  if (option.is(Json::Kind::string)) return std::string(option.text());
  expect_kind(option, path, Json::Kind::array, "a text, an array of its lines, or an array of objects");
  std::string lines;
  bool objects = false;
  std::size_t index = 0;
  option.for_each([&](Json item) {
    if (index == 0) objects = item.is(Json::Kind::object);
    const std::string_view expected = index == 0 ? "a line of text or an object"
                                      : objects  ? "an object, like the first entry"
                                                 : "a line of text, like the first entry";
    expect_kind(item, path_to(path, index++), objects ? Json::Kind::object : Json::Kind::string, expected);
    if (!objects) (lines += item.text()) += '\n';
  });
  return objects ? std::move(JsonText().put({}, option)).take() : lines;
}

std::vector<std::string> ignored_in_manifests(const Scenario& scenario) {
  std::vector<std::string> ignored = manifest_reader().ignored(scenario.spec.roles);
  for (std::string& name : ignored) name = one_line(name, 100);
  return ignored;
}

bool looks_like_manifests(std::string_view text) {
  const std::string_view mark = manifest_reader().mark;
  if (text.find(mark) == std::string_view::npos) return false;
  // Also with a mistake further on.
  const std::string key = fmt::format("\n{}:", mark);
  if (text.starts_with(key.substr(1)) || text.find(key) != std::string_view::npos) return true;
  std::vector<Yaml> documents;
  if (parse_yaml(text, documents))
    return text.find(fmt::format(" {}: ", mark)) != std::string_view::npos &&
           text.find("\"role\"") == std::string_view::npos;
  return std::any_of(documents.begin(), documents.end(), [&](const Yaml& document) {
    return std::any_of(document.items.begin(), document.items.end(), [&](const Yaml& f) { return f.key == mark; });
  });
}

bool takes_manifests(std::string_view scenario) { return !place_of_manifests(scenario).empty(); }

std::string_view scenario_for_manifests() { return manifest_reader().scenario; }

Expected<PastedManifests> paste_manifests(std::string_view scenario, std::string_view file) {
  const std::string place = place_of_manifests(scenario);
  if (place.empty())
    return InputError{"/nodes", fmt::format("found a scenario without {}, expected one such as {}",
                                            manifest_reader().role, scenario_for_manifests())};
  try {
    return with_manifests(scenario, place, file);
  } catch (const Refusal& refusal) {
    return refusal.error;
  }
}

}  // namespace netsplit

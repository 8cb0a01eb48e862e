#pragma once
#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include "core/protocols/kubernetes/manifests/importer.h"
#include "core/scenario/document/document.h"
#include "core/search/trial.h"
#include "tests/scenario_file.h"

// The scenarios and manifests in cases/, each of which has one common mistake.
namespace netsplit::kubernetes::cases {

inline std::string text_of(const std::string& path) {
  std::ostringstream text;
  text << std::ifstream(NETSPLIT_SOURCE_DIR "/" + path).rdbuf();
  return text.str();
}

inline Datum default_cluster() { return constant_datum(text_of("scenarios/kubernetes/your_manifests.json")); }

/// A file in cases/, or a built-in scenario of this family if `name` has no extension. Manifests are imported as a user's are.
inline Scenario load_case(const std::string& name, std::vector<Setting> settings = {}) {
  const bool built_in = name.find('.') == std::string::npos;
  std::string text =
      built_in ? scenario_on_disk("kubernetes/" + name) : text_of("tests/protocols/kubernetes/health/cases/" + name);
  if (name.ends_with(".yaml"))
    text = printed(std::get<Imported>(import_file(kManifestImporter, default_cluster(), text)).scenario);
  // A lesson would refuse a shorter run.
  const bool shorter =
      std::any_of(settings.begin(), settings.end(), [](const Setting& s) { return s.path == "/until"; });
  if (shorter && ScenarioDocument(text).written("/lesson")) settings.push_back({"/lesson", ""});
  auto loaded = load_scenario(text, name, {.settings = settings});
  if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(error->line());
  return std::move(std::get<Scenario>(loaded));
}

/// A case, played to its end.
struct Played {
  Scenario scenario;
  search::Trial trial;

  explicit Played(const std::string& name, const std::vector<Setting>& settings = {})
      : scenario(load_case(name, settings)), trial(scenario, {}, scenario.until) {
    while (!trial.advance(100'000)) {}
  }
  const RunHealth& health() const { return trial.health(); }
  template <class R>
  const R& role(std::string_view name) const {
    return *trial.world().role(trial.world().find(name)).as<R>();
  }
  /// The longest period of this kind; an empty one if there is none.
  HealthPeriod period(std::string_view kind) const {
    HealthPeriod longest;
    for (const std::vector<HealthPeriod>* periods : {&health().periods, &health().causes})
      for (const HealthPeriod& p : *periods)
        if (p.kind == kind && p.length() >= longest.length()) longest = p;
    return longest;
  }
};

}  // namespace netsplit::kubernetes::cases

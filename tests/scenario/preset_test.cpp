#include "core/protocols/preset.h"

#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>
#include <string>
#include <string_view>
#include <variant>

#include "core/edit/draft.h"
#include "core/edit/knobs.h"
#include "core/edit/parts.h"
#include "core/protocols/catalog.h"
#include "core/protocols/version_defaults.h"
#include "core/scenario/fields/read_fields.h"
#include "core/search/cure/candidates.h"
#include "core/search/trial.h"
#include "core/text/words.h"

namespace netsplit {
namespace {

constexpr std::string_view kBehindHaproxy = R"({"version": 1, "nodes": [
  {"name": "lb", "role": "load_balancer", "like": "haproxy", "config": {"backends": "api"}},
  {"name": "api", "role": "service", "like": "http"}]})";

}  // namespace

TEST_CASE("a preset gives the same role as its options written out") {
  for (const Preset& preset : presets()) {
    INFO(preset.product);
    Datum config = Datum::map();
    for (const std::string_view option : words_in(preset.options)) {
      const auto sides = words_in(option, "=");
      config.set(sides[0], typed_datum(sides[1]));
    }
    const auto tree = JsonTree::parse(json_of(config));
    const auto written = find_role(preset.role)->draft();
    ReadContext context;
    read_options(std::get<JsonTree>(tree).root(), "", context, [&](Options& o) { written->options(o); });
    // Reading settles the options that depend on others.
    const auto like = draft_like(*find_role(preset.role), preset.product, kScenarioVersion);
    read_options(std::nullopt, "", context, [&](Options& o) { like->options(o); });
    CHECK((written->build() == like->build()));
  }
}

TEST_CASE("the structs have the newest defaults, and each row of an old version differs from them") {
  const auto role_with = [](std::string_view role, const Datum& config) {
    const auto tree = JsonTree::parse(json_of(config));
    const auto draft = find_role(role)->draft();
    ReadContext context;
    read_options(std::get<JsonTree>(tree).root(), "", context, [&](Options& o) { draft->options(o); });
    return draft->build();
  };
  CHECK(old_defaults(kScenarioVersion).empty());
  REQUIRE(old_defaults(1).size() > old_defaults(2).size());
  for (const OldDefault& old : old_defaults(1)) {
    const UnrealisticDefault& row = old.setting;
    if (!find_role(row.role)) continue;  // It is a field of every node, or this program lacks the family.
    INFO(row.role << " " << row.option);
    const auto with = [&](std::string_view value) {
      Datum config = Datum::map();
      if (row.option == "loop") config.set("rate", 5);
      if (row.option == "patience") config.set("timeout", "20s");
      if (!value.empty()) config.set(row.option, typed_datum(value));
      return role_with(row.role, config);
    };
    CHECK((with(row.real_value) == with({})));
    CHECK_FALSE((with(row.value) == with({})));
  }
  CHECK(HostSpec{}.scheduling == CpuScheduling::per_request);
  CHECK(HostSpec{}.transport == Transport::by_role);
}

TEST_CASE("sliders, lines and cures begin at a preset's values") {
  const ScenarioDocument document{std::string(kBehindHaproxy)};
  Duration shown{};
  for (const KnobGroup& group : knobs_of(document))
    for (const Knob& knob : group.knobs)
      if (knob.path == "/nodes/0/config/timeout") shown = Duration{knob.value};
  CHECK(shown == 50s);
  CHECK(parts_in(document)[0].lines.at(0).timeout == 50s);

  const Scenario scenario = std::get<Scenario>(load_scenario(kBehindHaproxy, "test"));
  const advice::Rule rule{.id = "test", .fix = advice::Fix("load_balancer", "check_every=*2")};
  CHECK(search::remedies_of({&rule}, scenario).at(0).patch.at(0).value == "4s");
}

TEST_CASE("drawn parts and copies of templates have presets") {
  const ScenarioDocument document{std::string(kBehindHaproxy)};
  const auto drawn = document.with(std::get<Patch>(with_part(document, *find_part_kind("balancer"))));
  CHECK(std::get<ScenarioDocument>(drawn).entries()[2].like == "haproxy");
  for (const char* name : {"shop", "api_database", "queue_workers", "three_regions"}) {
    INFO(name);
    const Scenario original = std::get<Scenario>(load_builtin(fmt::format("templates/{}", name)));
    const Scenario scenario = std::get<Scenario>(load_patched(original, with_presets(original.document())));
    CHECK(scenario.text.find(R"("like")") != std::string::npos);
    search::Trial trial(scenario, {}, 15s);
    while (!trial.advance(100'000)) {}
    CHECK(trial.health().status == HealthStatus::healthy);
  }
}

}  // namespace netsplit

#include "core/search/drill/plan.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "core/formats/input_kind.h"
#include "core/link/source.h"
#include "core/protocols/family.h"
#include "core/protocols/monitoring.h"
#include "core/scenario/settings.h"
#include "core/search/drill/parts.h"
#include "core/text/json_edit.h"
#include "core/text/json_text.h"
#include "core/text/plain_text.h"

namespace netsplit::drill {
namespace {

constexpr Duration kWatchedWithoutFault = 1min;

/// Alert rules, and what goes with them.
bool is_for_monitoring(const Importer* importer) {
  return std::any_of(families().begin(), families().end(), [&](const Family* family) {
    return std::count(family->importers.begin(), family->importers.end(), importer) > 0 &&
           is_monitoring({.role_name = std::string(family->roles.front().name)});
  });
}

InputError in_file(const std::string& name, const InputError& error) {
  return {name + (error.path.empty() ? "" : ": " + error.path), error.message};
}

std::vector<const Importer*> importers_for(std::span<const UserFile> files) {
  std::vector<const Importer*> chosen;
  for (const UserFile& file : files) chosen.push_back(recognise_file(file.name, file.text).importer);
  return chosen;
}

/// Imports either the files for monitoring, or all others. Those about another system leave the drill unknown.
std::optional<InputError> import_into(DrillSetup& setup, const Sources& sources, bool monitoring) {
  Imported& into = setup.scenario;
  const std::vector<UserFile>& files = sources.files;
  std::vector<const Importer*> chosen = importers_for(files);
  join_importers(chosen, into.scenario);
  for (const Importer* importer : importers()) {
    if (is_for_monitoring(importer) != monitoring) continue;
    std::vector<UserFile> named;
    for (std::size_t i = 0; i < files.size(); ++i)
      if (chosen[i] == importer) named.push_back(files[i]);
    if (named.empty() && !takes_overrides_alone(*importer, into)) continue;
    const bool fits = importer->accepts(into.scenario);
    if (!fits && !monitoring && sources.scenario.text.empty()) {
      setup.unknown.push_back(
          fmt::format("{}{} left out, since a drill tries one system; drill such {} apart", named[0].name,
                      named.size() == 1 ? " is" : fmt::format(" and {} more are", named.size() - 1), importer->name));
      continue;
    }
    if (!fits)
      return InputError{named[0].name, fmt::format("this file needs a scenario with {}, and the other input has none; "
                                                   "drill them apart",
                                                   importer->needs)};
    auto result = import_files(*importer, into.scenario, named, into.overrides);
    if (const auto* bad = std::get_if<ImportError>(&result))
      return in_file(named.empty() ? kAssumeOption : named[bad->file].name, bad->error);
    Imported& imported = std::get<Imported>(result);
    if (imported.taken.empty() && !monitoring && sources.scenario.text.empty())
      setup.unknown.push_back(fmt::format("nothing in these {} changes the run; add your other files", importer->name));
    into.append(std::move(imported));
  }
  return std::nullopt;
}

/// Of the importers' own scenarios, the first that takes the most text. Empty if all files are for monitoring.
std::string scenario_for_most_of(std::span<const UserFile> files) {
  const std::vector<const Importer*> own = importers_for(files);
  std::string best;
  std::size_t most = 0;
  for (auto candidate = own.begin(); candidate != own.end(); ++candidate) {
    if (is_for_monitoring(*candidate) || std::find(own.begin(), candidate, *candidate) != candidate) continue;
    std::string scenario = std::get<Scenario>(load_builtin((*candidate)->scenario)).text;
    std::vector<const Importer*> chosen = own;
    join_importers(chosen, scenario);
    std::size_t taken = 0;
    for (const Importer* importer : importers())
      if (!is_for_monitoring(importer) && importer->accepts(scenario))
        for (std::size_t i = 0; i < files.size(); ++i) taken += chosen[i] == importer ? files[i].text.size() : 0;
    if (!best.empty() && taken <= most) continue;
    best = std::move(scenario);
    most = taken;
  }
  return best;
}

Expected<std::string> first_scenario(const Sources& sources) {
  for (const UserFile& file : sources.files)
    if (!recognise_file(file.name, file.text).importer)
      return InputError{
          file.name,
          "found a file of an unknown kind, expected manifests, settings, traces, alert rules or a scenario"};
  if (!sources.scenario.text.empty()) return sources.scenario.text;
  if (std::string scenario = scenario_for_most_of(sources.files); !scenario.empty()) return scenario;
  return InputError{sources.files.empty() ? "the drill" : sources.files[0].name,
                    "found nothing that runs, expected manifests, settings, traces or a scenario"};
}

/// The other names in `holds` stay, since they ask for checks such as a level of isolation.
std::string without_objectives_in_holds(std::string scenario) {
  std::vector<std::string> names;
  for (const auto& [list, field] : {std::pair("/expect/objectives", "name"), std::pair("/expect/eventually", "claim")})
    for (std::size_t i = 0; i < json_size(scenario, list); ++i)
      names.emplace_back(json_at(scenario, fmt::format("{}/{}/{}", list, i, field)));
  for (std::size_t i = json_size(scenario, "/expect/holds"); i-- > 0;)
    if (const std::string place = fmt::format("/expect/holds/{}", i);
        std::count(names.begin(), names.end(), json_at(scenario, place)) > 0)
      scenario = without_json(scenario, place);
  return scenario;
}

/// The user's system without the story that its scenario tells.
Expected<DrillSetup> system_of(const Sources& sources) {
  auto first = first_scenario(sources);
  if (const auto* error = std::get_if<InputError>(&first)) return *error;
  DrillSetup setup{{std::get<std::string>(std::move(first))}};
  setup.files = sources.files;
  Imported& system = setup.scenario;
  system.overrides = sources.overrides;
  system.assumed = sources.assumed;
  if (const auto parsed = JsonTree::parse(system.scenario); const auto* error = std::get_if<InputError>(&parsed))
    return in_file(sources.scenario.name, *error);
  if (!sources.scenario.text.empty() && json_size(system.scenario, "/faults") > 0)
    system.note("The scenario's own faults are left out.");
  system.scenario = without_objectives_in_holds(std::move(system.scenario));
  for (const char* path : {"/faults", "/compare/fault", "/lesson", "/gallery", "/measures", "/hint", "/summary",
                           "/expect/broken", "/expect/eventually", "/expect/objectives"})
    system.scenario = without_json(system.scenario, path);
  if (auto error = import_into(setup, sources, false)) return *std::move(error);
  if (auto error = system.store_denials()) return *std::move(error);
  if (sources.settings.empty()) return setup;
  auto changed = with_settings(system.scenario, sources.settings);
  if (const auto* error = std::get_if<InputError>(&changed)) return in_file("--set", *error);
  system.scenario = std::get<std::string>(std::move(changed));
  return setup;
}

std::string file_at_fault(const Sources& sources, const InputError& error) {
  if (const UserFile* file = file_with_error(sources.files, error)) return file->name;
  return sources.scenario.text.empty() ? sources.files[0].name : sources.scenario.name;
}

std::vector<const Drill*> owners_in(const WorldSpec& spec) {
  std::vector<const Drill*> owners;
  for (const Family* family : families())
    if (family->drill && std::any_of(spec.hosts.begin(), spec.hosts.end(),
                                     [&](const HostSpec& host) { return family->drill->owns(host.role_name); }))
      owners.push_back(family->drill);
  return owners;
}

/// Some caveats are only about faults that a scenario leaves out, so this asks one with a fault of each kind.
std::vector<InputCaveat> caveats_of(const Script& script, const Scenario& without_faults) {
  DrillFault all;
  for (std::size_t i = 1; i < script.faults.size(); ++i)
    if (const DrillFault& fault = script.faults[i]; fault.changes.empty() && fault.kind != script.faults[i - 1].kind)
      all.steps.insert(all.steps.end(), fault.steps.begin(), fault.steps.end());
  const auto loaded = load_scenario(scenario_with(script, all), {});
  const auto* scenario = std::get_if<Scenario>(&loaded);
  return (scenario ? *scenario : without_faults).doubts;
}

void list_faults(const Sources& sources, const Scenario& scenario, DrillSetup& setup, Plan& plan) {
  Duration longest = setup.longest;
  Script& script = plan.script;
  auto world = std::make_shared<World>(scenario.spec);
  world->run_until(script.settled, scenario.max_events);
  script.faults = {{.kind = "no fault", .name = "without any fault", .watched = kWatchedWithoutFault}};
  for (const Drill* family : plan.families)
    family->list_faults({sources.files, script.scenario, *world}, script.faults);
  list_part_faults(*world, plan.families, script.faults, setup.scenario);
  plan.settled = std::move(world);
  for (const DrillFault& fault : script.faults) longest = std::max(longest, fault.watched);
  script.scenario = with_json(script.scenario, "/until", quoted_json(format_duration(script.settled + longest)));
  if (script.faults.size() == 1) plan.unknown.emplace_back("the system has no part that the drill could break");
  for (const InputCaveat& caveat : caveats_of(script, scenario)) plan.unknown.push_back(caveat.text);
}

}  // namespace

std::string_view group_of_file(std::string_view text) {
  const Importer* importer = is_scenario_text(text) ? nullptr : recognise_file({}, text).importer;
  if (!importer) return {};
  if (is_for_monitoring(importer)) return "*";
  for (const Family* family : families())
    for (const Importer* own : family->importers)
      if (family->drill && own->scenario == importer->scenario) return importer->scenario;
  return {};
}

std::string scenario_with(const Script& script, const DrillFault& fault) {
  std::string steps;
  for (const FaultStep& step : fault.steps)
    steps += fmt::format(R"({}{{"at": "{}", {}}})", steps.empty() ? "" : ", ",
                         format_duration(script.settled + step.after), step.fields);
  return with_json(with_json(script.scenario, "/faults", '[' + steps + ']'), "/title",
                   quoted_json(one_line("Drill: " + fault.name, 77)));
}

LoadOptions options_for(const DrillFault& fault, std::uint64_t seed) {
  return {.seed = seed, .settings = fault.changes};
}

Expected<Plan> plan_drill(const Sources& sources) {
  auto system = system_of(sources);
  if (const auto* error = std::get_if<InputError>(&system)) return *error;
  DrillSetup& setup = std::get<DrillSetup>(system);
  Expected<Scenario> loaded = InputError{};
  std::string loaded_text;
  // Null once the scenario has an error.
  const auto current = [&]() -> const Scenario* {
    if (loaded_text != setup.scenario.scenario) loaded = load_scenario(loaded_text = setup.scenario.scenario, {});
    return std::get_if<Scenario>(&loaded);
  };
  Plan plan;
  if (current()) plan.families = owners_in(current()->spec);
  if (current()) keep_clients_going(setup);
  for (const Drill* family : plan.families) {
    if (family->assume && current()) family->assume(current()->spec, setup);
    if (current()) family->prepare(current()->spec, setup);
  }
  if (plan.families.empty() && current()) add_probing_clients(*current(), setup);
  // Last, so that it watches the probing clients, too. Every run has it, since a run without it would differ by chance.
  if (auto error = current() ? import_into(setup, sources, true) : std::nullopt) return *std::move(error);
  if (!current()) return in_file(file_at_fault(sources, std::get<InputError>(loaded)), std::get<InputError>(loaded));

  plan.script = {setup.scenario.scenario, setup.settled, current()->seed, std::move(setup.ignored_claims),
                 std::move(setup.ignored_subjects)};
  plan.seeds = sources.seeds > 0 ? sources.seeds : setup.seeds;
  plan.caveat = std::move(setup.caveat);
  plan.unknown = std::move(setup.unknown);
  list_faults(sources, *current(), setup, plan);
  plan.assumptions = std::move(setup.scenario.assumed);
  plan.notes = std::move(setup.scenario.notes);
  return plan;
}

}  // namespace netsplit::drill

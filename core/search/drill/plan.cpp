#include "core/search/drill/plan.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "core/formats/input_kind.h"
#include "core/link/source.h"
#include "core/protocols/family.h"
#include "core/protocols/monitoring.h"
#include "core/protocols/parts/written_steps.h"
#include "core/scenario/settings.h"
#include "core/search/drill/lists.h"
#include "core/search/drill/parts.h"
#include "core/text/json_edit.h"
#include "core/text/json_text.h"
#include "core/text/plain_text.h"

namespace netsplit::drill {
namespace {

constexpr Duration kWatchedWithoutFault = 1min;

InputError in_file(const std::string& name, const InputError& error) {
  return {name + (error.path.empty() ? "" : ": " + error.path), error.message};
}

/// Imports either the files for monitoring, or all others.
std::optional<InputError> import_into(DrillSetup& setup, const System& system, bool monitoring) {
  Imported& into = setup.scenario;
  for (const Importer* importer : importers()) {
    if (is_for_monitoring(importer) != monitoring) continue;
    std::vector<UserFile> named;
    for (std::size_t i = 0; i < system.files.size(); ++i)
      if (system.importers[i] == importer) named.push_back(system.files[i]);
    if (named.empty() && !takes_overrides_alone(*importer, into)) continue;
    auto result = import_files(*importer, into.scenario, named, into.overrides);
    if (const auto* bad = std::get_if<ImportError>(&result))
      return in_file(named.empty() ? kAssumeOption : named[bad->file].name, bad->error);
    Imported& imported = std::get<Imported>(result);
    if (imported.taken.empty() && !monitoring && !system.is_given)
      setup.unknown.push_back(fmt::format("nothing in these {} changes the run; add your other files", importer->name));
    into.append(std::move(imported));
  }
  return std::nullopt;
}

std::optional<InputError> import_monitoring(DrillSetup& setup, const System& system) {
  if (auto error = import_into(setup, system, true)) return error;
  if (auto error = ensure_monitoring(setup.scenario)) return error;
  return adapt_monitoring(setup.scenario, system.files, std::exchange(setup.settled, setup.settled + kBaselineTime));
}

/// Requests that fail anyway would hide those that a fault makes fail.
void remove_recorded_errors(std::string& scenario, Imported& report) {
  const auto tree = JsonTree::parse(scenario);
  parts::for_each_options_object(std::get<JsonTree>(tree), {}, [&](const std::string& path, Json options) {
    if (!json_field(options, "errors")) return;
    scenario = without_json(scenario, path + "/errors");
    report.note("The errors in the traces are the baseline. Only those that a fault adds are counted.");
  });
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
Expected<DrillSetup> setup_of(const System& system, const Sources& sources, bool takes_settings) {
  DrillSetup setup{{system.scenario}};
  setup.files = system.files;
  setup.recorded = system.recorded;
  setup.untraced = sources.untraced;
  setup.has_alerts =
      sources.monitored || std::any_of(system.importers.begin(), system.importers.end(), &is_for_monitoring);
  Imported& into = setup.scenario;
  into.overrides = sources.overrides;
  into.assumed = sources.assumed;
  if (const auto parsed = JsonTree::parse(into.scenario); const auto* error = std::get_if<InputError>(&parsed))
    return in_file(sources.scenario.name, *error);
  if (system.is_given && json_size(into.scenario, "/faults") > 0) into.note("The scenario's own faults are left out.");
  if (system.is_given && sources.scenario_is_recorded) remove_recorded_errors(into.scenario, into);
  if (!setup.recorded.empty()) remove_recorded_errors(setup.recorded, into);
  into.scenario = without_objectives_in_holds(std::move(into.scenario));
  for (const char* path : {"/faults", "/compare/fault", "/lesson", "/figure", "/incident", "/gallery", "/measures",
                           "/hint", "/summary", "/expect/broken", "/expect/eventually", "/expect/objectives"})
    into.scenario = without_json(into.scenario, path);
  if (auto error = import_into(setup, system, false)) return *std::move(error);
  if (auto error = into.store_denials()) return *std::move(error);
  for (const Setting& setting : sources.settings) {
    if (setting.path != "/seed" && !takes_settings) continue;
    auto changed = with_settings(into.scenario, {&setting, 1});
    if (const auto* error = std::get_if<InputError>(&changed)) return in_file("--set", *error);
    into.scenario = std::get<std::string>(std::move(changed));
    setup.has_settings = setup.has_settings || setting.path != "/seed";
  }
  return setup;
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

void add_caveats(std::span<const InputCaveat> caveats, DrillSetup& setup) {
  for (const InputCaveat& caveat : caveats)
    if (caveat.reason.empty()) setup.unknown.push_back(caveat.text);
}

void list_faults(const Scenario& scenario, DrillSetup& setup, bool tests_alerts, Slice& slice) {
  Duration longest = setup.longest;
  Script& script = slice.script;
  auto world = std::make_shared<World>(scenario.spec);
  world->run_until(script.settled, scenario.max_events);
  script.faults = {{.kind = "no fault", .name = "without any fault", .watched = kWatchedWithoutFault}};
  for (const Drill* family : slice.families)
    family->list_faults({setup.files,
                         script.scenario,
                         *world,
                         setup.scenario.overrides,
                         {},
                         setup.model.get(),
                         setup.scope,
                         tests_alerts},
                        script.faults);
  list_part_faults(scenario, *world, slice.families, script.faults, setup.scenario);
  slice.settled = std::move(world);
  for (const DrillFault& fault : script.faults) longest = std::max(longest, fault.watched);
  script.scenario = with_json(script.scenario, "/until", quoted_json(format_duration(script.settled + longest)));
  if (setup.scope == 0) add_caveats(caveats_of(script, scenario), setup);
}

std::size_t size_of(const System& system) {
  std::size_t bytes = 0;
  for (const UserFile& file : system.files) bytes += file.text.size();
  return bytes;
}

Remarks remarks_of(const DrillSetup& setup) {
  return {setup.scenario.assumed, setup.scenario.notes, setup.unknown, setup.caveat};
}

/// Adds one system to a plan.
class SystemPlanner {
 public:
  SystemPlanner(const Sources& sources, std::size_t index, const Plan* earlier, Plan& plan)
      : sources_(sources), index_(index), system_(plan.systems[index]), earlier_(earlier), plan_(plan) {}

  std::optional<InputError> add() {
    for (const Family* family : families())
      for (UserFile& file : system_.files)
        if (family->drill && family->drill->modernise) family->drill->modernise(file, plan_.unjudged);
    auto made = setup_of(system_, sources_, index_ == 0);
    if (const auto* error = std::get_if<InputError>(&made)) return *error;
    DrillSetup& setup = std::get<DrillSetup>(made);
    for (const Family* family : families())
      while (!system_.is_given && family->drill && family->drill->repair && !load(setup) &&
             family->drill->repair(std::get<InputError>(loaded_), setup)) {}
    if (!load(setup)) return load_error();
    const Scenario whole = *load(setup);
    families_ = owners_in(whole.spec);
    for (const Drill* family : families_)
      if (family->review) family->review(whole.spec, whole.doubts, setup);
    system_.model = setup.model;
    for (Weakness& weakness : setup.findings) plan_.findings.push_back({index_, std::move(weakness)});
    plan_.unjudged.merge(setup.unjudged);
    if (system_.is_given || families_.empty() || !families_[0]->split) return add_slice({}, std::move(setup));

    add_caveats(whole.doubts, setup);
    const std::vector<DrillSlice> slices = families_[0]->split(whole.spec, setup);
    plan_.add(remarks_of(setup));
    for (const DrillSlice& source : slices) {
      if (copy_unchanged(source)) continue;
      if (auto error = add_slice(source, {.scenario = {.scenario = source.scenario, .overrides = sources_.overrides},
                                          .files = setup.files,
                                          .model = setup.model,
                                          .recorded = setup.recorded,
                                          .has_alerts = setup.has_alerts,
                                          .scope = source.scope}))
        return error;
    }
    return std::nullopt;
  }

 private:
  /// Null if the scenario has an error. The result is valid until the scenario changes.
  const Scenario* load(const DrillSetup& setup) {
    if (loaded_text_ != setup.scenario.scenario) loaded_ = load_scenario(loaded_text_ = setup.scenario.scenario, {});
    return std::get_if<Scenario>(&loaded_);
  }

  InputError load_error() const {
    const auto& error = std::get<InputError>(loaded_);
    const UserFile* file = file_with_error(system_.files, error);
    return in_file(file ? file->name : system_.is_given ? sources_.scenario.name : system_.files[0].name, error);
  }

  bool copy_unchanged(const DrillSlice& source) {
    for (const Slice& slice : earlier_ ? std::span(earlier_->slices) : std::span<const Slice>())
      if (slice.system == index_ && slice.source.scope == source.scope && slice.source.scenario == source.scenario) {
        plan_.slices.push_back(slice);
        return true;
      }
    return false;
  }

  std::optional<InputError> add_slice(const DrillSlice& source, DrillSetup setup) {
    keep_clients_going(setup);
    for (const Drill* family : families_) {
      if (family->assume && load(setup)) family->assume(load(setup)->spec, setup);
      if (load(setup)) family->prepare(load(setup)->spec, setup);
    }
    if (families_.empty() && load(setup)) add_probing_clients(*load(setup), setup);
    // Last, so that it watches the probing clients, too. Every run has it, since a run without it would differ by chance.
    if (auto error = setup.has_alerts && load(setup) ? import_monitoring(setup, system_) : std::nullopt) return error;
    const Scenario* scenario = load(setup);
    if (!scenario) return load_error();
    Slice slice{.system = index_,
                .source = source,
                .script = {setup.scenario.scenario, setup.settled, scenario->seed, std::move(setup.ignored_claims),
                           std::move(setup.ignored_subjects)},
                .families = families_,
                .seeds = sources_.seeds > 0 ? sources_.seeds : setup.seeds};
    list_faults(*scenario, setup, sources_.monitored, slice);
    slice.remarks = remarks_of(setup);
    plan_.slices.push_back(std::move(slice));
    return std::nullopt;
  }

  const Sources& sources_;
  std::size_t index_;
  System& system_;
  const Plan* earlier_;
  Plan& plan_;
  std::vector<const Drill*> families_;
  Expected<Scenario> loaded_ = InputError{};
  std::string loaded_text_;
};

}  // namespace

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

void Remarks::add(const Remarks& more) {
  for (const Assumption& each : more.assumptions) add_once(assumptions, each);
  for (const std::string& each : more.notes) add_once(notes, each);
  for (const std::string& each : more.unknown) add_once(unknown, each);
  if (caveat.empty()) caveat = more.caveat;
}

Expected<Plan> plan_drill(const Sources& sources, const Plan* earlier) {
  auto systems = systems_in(sources);
  if (const auto* error = std::get_if<InputError>(&systems)) return *error;
  Plan plan;
  plan.systems = std::get<std::vector<System>>(std::move(systems));
  plan.unjudged = sources.unjudged;
  for (std::size_t i = 0; i < plan.systems.size(); ++i) {
    const std::optional<InputError> error = SystemPlanner(sources, i, earlier, plan).add();
    if (!error) continue;
    // A side system, or one set of a repository, that cannot be read must not hide the findings of the others.
    const bool is_main = std::none_of(plan.systems.begin(), plan.systems.end(),
                                      [&](const System& other) { return size_of(other) > size_of(plan.systems[i]); });
    if (error->path.starts_with("--") || plan.systems[i].is_given ||
        (is_main && sources.sets.empty() && sources.unjudged.empty()))
      return *error;
    plan.unjudged.emplace(plan.systems[i].set.empty() ? "files" : plan.systems[i].set, error->line());
  }
  for (const Slice& slice : plan.slices) {
    plan.add(slice.remarks);
    plan.seeds = std::max(plan.seeds, slice.seeds);
  }
  const auto has_faults = [](const Slice& slice) { return slice.script.faults.size() > 1; };
  if (!plan.slices.empty() && std::none_of(plan.slices.begin(), plan.slices.end(), has_faults))
    plan.unknown.emplace_back("the system has no part that the drill could break");
  return plan;
}

}  // namespace netsplit::drill

// How runs come into the app: built-in scenarios, files and links. sharer.cpp makes a link of one.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "core/edit/draft.h"
#include "core/formats/history_scenario.h"
#include "core/formats/input_kind.h"
#include "core/formats/traces/trace_import.h"
#include "core/lesson/moves.h"
#include "core/link/corrected_files.h"
#include "core/protocols/application.h"
#include "core/protocols/console_of.h"
#include "core/protocols/importer.h"
#include "core/protocols/monitoring.h"
#include "core/protocols/review.h"
#include "core/scenario/compare/side_by_side.h"
#include "core/scenario/editions.h"
#include "core/scenario/listing.h"
#include "core/scenario/yaml_scenario.h"
#include "core/search/drill/systems.h"
#include "core/text/json_edit.h"
#include "core/text/plain_text.h"
#include "core/text/text_encoding.h"
#include "core/traces/collector_config.h"
#include "core/traces/reader.h"
#include "scenarios_embedded.h"
#include "web/app/app.h"
#include "web/base/built_in.h"
#include "web/base/format.h"
#include "web/base/own_scenarios.h"
#include "web/base/words.h"
#include "web/model/mesh_lanes.h"
#include "web/views/aws/aws_view.h"
#include "web/views/mesh/mesh_view.h"

namespace netsplit {
namespace {

/// A scenario with a mistake still begins with a bracket or a comment, and the loader says where the mistake is.
bool looks_like_json(std::string_view text) { return text.find_first_not_of(" \t\r\n") == text.find_first_of("{[/\""); }

/// What else was meant to be opened, in words; empty when it may be a scenario.
std::string no_scenario(std::string_view text) {
  constexpr std::string_view kBinary{"\0\x01\x02\x03\x04", 5};
  if (text.find_first_not_of(" \t\r\n") == std::string_view::npos)
    return tr("found no text, expected a scenario in JSON, a history or a link");
  if (text.substr(0, 4096).find_first_of(kBinary) != std::string_view::npos)
    return tr(
        "found a picture, a program or something else that is not text, expected a scenario in JSON, a history or a "
        "link");
  return std::string(traces::refusal_of_collector_config(text));
}

std::string stem_of(std::string_view file) {
  if (const auto slash = file.find_last_of("/\\"); slash != std::string_view::npos) file.remove_prefix(slash + 1);
  if (const auto dot = file.rfind('.'); dot != std::string_view::npos && dot > 0) file = file.substr(0, dot);
  return std::string(file);
}

std::string_view built_in_text(std::string_view name) {
  const EmbeddedScenario* embedded = find_embedded(name);
  return embedded ? embedded->text : std::string_view();
}

/// About all files in the scenario, because a file of one kind can bring a mistake in an earlier one to light.
std::vector<std::string> warnings_about(const Scenario& scenario) {
  std::vector<std::string> warnings;
  for (const InputCaveat& caveat : scenario.doubts) warnings.push_back(caveat.text);
  for (const Importer* importer : importers())
    for (std::string& warning : importer->ignored(scenario.text, scenario.spec.roles).warnings)
      if (std::find(warnings.begin(), warnings.end(), warning) == warnings.end())
        warnings.push_back(std::move(warning));
  return warnings;
}

/// Reports an import: whole warnings first, then what was taken, and how much is not modelled. The side panel has the rest.
Notice notice_of(const Importer& importer, const Imported& imported, const Scenario& scenario) {
  constexpr std::size_t kMostWarnings = 4, kLongestTaken = 120;
  const std::vector<std::string> warnings = warnings_about(scenario);
  std::vector<std::string> lines;
  for (std::size_t i = 0; i < std::min(warnings.size(), kMostWarnings); ++i)
    lines.push_back(trf("Warning: {}", printable(warnings[i])));
  if (warnings.size() > kMostWarnings)
    lines.push_back(trf("More warnings: {}. The side panel lists them.", warnings.size() - kMostWarnings));
  std::string taken;
  for (const std::string& line : imported.taken) taken += (taken.empty() ? "" : "; ") + line;
  if (!taken.empty()) lines.push_back(trf("Now in use: {}", one_line(taken, kLongestTaken)));
  if (const std::size_t others = importer.ignored(scenario.text, scenario.spec.roles).not_modelled; others > 0)
    lines.push_back(trf("Not modelled: {}. The side panel lists them, and what was assumed.", others));
  else if (!imported.lines().empty())
    lines.emplace_back(tr("The side panel lists what was assumed."));
  const bool changed = !imported.taken.empty();
  Notice notice{.tone = changed && warnings.empty() ? Tone::active : Tone::waiting,
                .title = std::string(tr(changed ? importer.title : importer.title_unchanged))};
  for (const std::string& line : lines) notice.text += (notice.text.empty() ? "" : "\n") + line;
  std::erase(notice.text, '`');  // A notice has no markup.
  return notice;
}

struct OpenedTraces {
  std::string scenario;
  Notice notice;
};

Expected<OpenedTraces> scenario_of_traces(std::string_view text, std::string_view name) {
  traces::SpanSet set;
  if (auto error = traces::read_spans(text, name, set, traces::kMostSpansInPage)) return *std::move(error);
  if (set.spans.size() > traces::kMostSpansInPage)
    return InputError{"",
                      tr("found more than 100,000 spans, which is the most that the page takes; on the command line, "
                         "netsplit import makes a scenario of any number, which you can open here")};
  const traces::Analysis analysis = traces::analyse(std::move(set));
  auto imported = traces::import_traces(analysis);
  if (const auto* error = std::get_if<InputError>(&imported)) return *error;
  const std::vector<std::string> notes = traces::reading_notes(analysis, traces::Audience::scenario);
  return OpenedTraces{
      std::move(std::get<traces::ImportedTraces>(imported).scenario),
      {.tone = notes.empty() ? Tone::active : Tone::waiting,
       .title = tr("Your traces are running as a system"),
       .text = (notes.empty() ? "" : notes.front() + '\n') +
               trf("{}. Press Begin in the side panel to read the report.", traces::counts_line(analysis))}};
}

/// Only release 1.0 put the positions of a figure's controls beside its name, so they mean the controls of its edition.
bool open_for_view(App& app, std::string_view name, std::string_view view) {
  const std::string_view released = text_in_edition(name, kEditionOfRelease10);
  const auto positions = numbers_of_view(kFigureView, view);
  return positions && !positions->empty() && !released.empty() ? app.open_text(released, name) : app.open_named(name);
}

}  // namespace

/// Gives what is about to run its address, and keeps it when it isn't built in. Returns the name that it has from now on.
std::string App::keep_place(const std::string& name, std::string_view own) {
  if (platform_.kept(std::string(kOwnScenarios)).empty()) return name;
  if (own.empty()) {
    platform_.keep(kPlace, name);
    return name;
  }
  platform_.keep(std::string(kOwnScenarios) + name, std::string(own));
  const std::string place = platform_.kept(kPlace);
  return place.starts_with(kOwnScenarios) ? place.substr(kOwnScenarios.size()) : name;
}

void App::open_start() {
  open_first();
  if (!options_.embed) show("gallery");
}

void App::open_first() {
  if (!options_.embed) tutor_.begin_first_steps();
  if (!default_scenario().empty() && open_named(default_scenario())) return;
  for (const EmbeddedScenario& embedded : embedded_scenarios()) {
    if (open_named(embedded.name)) return;
  }
  if (run_.is_open()) return;
  Scenario empty;
  empty.name = "empty";
  empty.title = tr("Nothing to run");
  empty.summary = tr("Open a scenario file.");
  start(std::move(empty), {});
}

/// What the reader chose in the picture. A link in the address stays until the other run is there, so that Back leads to it.
bool App::open_chosen(const std::string& name) {
  if (name == Notebook::list_name()) return show_homework(), true;
  if (!open_named(name)) return false;
  platform_.set_address_hash({});
  return true;
}

/// The faults that the reader left in it come back, unless it has changed in more than its title.
bool App::open_own(const std::string& text, const std::string& place) {
  const auto kept = decode_link(platform_.kept(kOwnFaults + place));
  if (!open_text(text, place)) return false;
  const auto* last = std::get_if<OpenedLink>(&kept);
  if (!last || without_json(last->scenario.text, "/title") != without_json(text, "/title")) return true;
  if (last->link.seed) run_again(last->link.seed);
  run_.replay(last->link, {.tone = Tone::active,
                           .title = tr("Your faults are as you left them"),
                           .text = tr("To remove them, choose Run again from the start in the menu.")});
  return true;
}

bool App::open_named(std::string_view name) {
  if (const std::string set = notebook_.text_of(std::string(name)); !set.empty()) return open_text(set, name);
  if (name.starts_with(kOwnScenarios)) {
    if (const std::string own = platform_.kept(std::string(name)); !own.empty())
      return open_own(own, std::string(name));
    fail({one_line(name.substr(kOwnScenarios.size()), 80),
          tr("this browser has no scenario of that name. Your own scenarios stay in the browser where you wrote them; "
             "to open them elsewhere, take a link or a file along")});
    return false;
  }
  fail(
      {"scenario", trf("there is none called \"{}\"; press the title at the top to see them all", name.substr(0, 80))});
  return false;
}

/// True if the address names a figure or an incident, and that is under way.
bool App::begin_view_of_address() {
  if (activities_.scenario() || begin_activity(options_.view)) return true;
  if (numbers_of_view(kFigureView, options_.view) && !figure_of(run_.scenario()))
    embed_trouble_ = tr("This scenario has no figure. Choose Make a figure in Netsplit's menu");
  if (numbers_of_view(kIncidentView, options_.view)) embed_trouble_ = tr("This scenario has no incident");
  return false;
}

void App::open_lesson(std::string_view name, std::optional<int> step) {
  if (!open_for_view(*this, name, options_.view) || step == 0 || begin_view_of_address()) return;
  if (step)
    tutor_.begin_at(*step - 1);
  else if (!options_.embed && options_.view.empty() && tutor_.lesson().is_offered())
    begin_lesson_or_game();
}

void App::open_address(std::string_view name) {
  if (!open_for_view(*this, name, options_.view) || begin_view_of_address()) return;
  tutor_.come_back();
  if (!options_.embed && options_.view.empty() && tutor_.lesson().progress().step < 0) begin_activity(kIncidentView);
}

bool App::open_text(std::string_view text, std::string_view name) {
  // A teacher's lesson keeps its name like a built-in one, and stays out of the student's own scenarios.
  const bool built_in = find_embedded(name) || name == homework::own_lesson_name(text);
  const bool kept = name.starts_with(kOwnScenarios);
  const std::string short_name = built_in ? std::string(name)
                                 : kept   ? std::string(name.substr(kOwnScenarios.size()))
                                          : stem_of(name);
  auto loaded = load_stage(text, short_name);
  if (const auto* error = std::get_if<InputError>(&loaded)) {
    fail(*error);
    return false;
  }
  notifier_.dismiss();
  auto& scenario = std::get<Scenario>(loaded);
  scenario.name = keep_place(short_name, built_in ? std::string_view() : text);
  const Corrections corrected = corrections_of_released_file(scenario);
  start(std::move(scenario), {});
  run_.begin_warm();
  if (!corrected.empty())
    notifier_.tell({.tone = Tone::waiting,
                    .title = tr("This file gives another run today"),
                    .text = trf("It is from an earlier release, and these rules were corrected: {}.",
                                corrections_text(corrected, &tr))},
                   Notifier::kLong);
  if (!options_.embed && options_.view.empty() && (side_by_side_in(text) || has_lanes(text))) {
    constexpr float kRoomForLab = 300;
    workbench_.open_view(kLabView);
    workbench_.resize_lower(std::max(workbench_.choice().lower_height, kRoomForLab));
  }
  if (tutor_.lesson().lesson() && name != default_scenario()) workbench_.offer_lesson();
  // On a phone it shares its place with the views, and comes first unless the address names one.
  if (workbench_.phone() && tutor_.lesson().lesson() && !options_.embed && options_.view.empty())
    workbench_.open_view(kLessonView);
  if (options_.embed) begin_view_of_address();
  return true;
}

bool App::open_anything(std::string_view bytes, std::string_view name) {
  if (!options_.embed) end_activity(false);  // A file may be added to the open scenario.
  const auto open_traces = [&](std::string_view traces_text) {
    const auto read = scenario_of_traces(traces_text, name);
    if (const auto* error = std::get_if<InputError>(&read)) {
      fail({one_line(name, 80) + (error->path.empty() ? "" : ", " + error->path), error->message});
      return false;
    }
    if (!open_text(std::get<OpenedTraces>(read).scenario, "your_traces.json")) return false;
    platform_.set_address_hash({});
    notifier_.tell(std::get<OpenedTraces>(read).notice, Notifier::kLong);
    return true;
  };
  // Traces may have hundreds of megabytes, which decoding would copy.
  if (traces::looks_like_traces(bytes)) return open_traces(bytes);
  const auto decoded = decode_text(std::string(bytes));
  if (const auto* error = std::get_if<InputError>(&decoded)) {
    refuse(name, error->message);
    return false;
  }
  const std::string_view text = std::get<std::string>(decoded);
  if (const std::string why = no_scenario(text); !why.empty()) {
    refuse(name, why);
    return false;
  }
  const RecognisedFile file = recognise_file(name, text);
  if (file.kind == InputKind::traces) return open_traces(text);
  if (file.kind == InputKind::homework_result) return open_results({{std::string(name), std::string(text)}});
  if (file.kind == InputKind::homework_link || file.kind == InputKind::link) return open_link(text);
  if (file.kind == InputKind::aws) return open_aws_files({{std::string(name), std::string(text)}}, {});
  if (file.unsupported) {
    refuse(name, std::string(tr(file.unsupported->message)));
    return false;
  }
  if (file.kind == InputKind::yaml_scenario) {
    const auto json = scenario_json_of(text);
    const auto* error = std::get_if<InputError>(&json);
    if (!error) return open_anything(std::get<std::string>(json), name);
    fail({one_line(name, 80) + (error->path.empty() ? "" : ", " + error->path), error->message});
    return false;
  }
  if (file.importer) {
    // Nobody chose the run behind the first screen, so a file is not meant for it.
    const bool chosen =
        run_.is_open() && !(sheets_.shown() == Sheet::gallery && run_.scenario().name == default_scenario());
    return open_imported(*file.importer, text, name, chosen);
  }
  if (file.kind == InputKind::session_script) {
    if (!run_.is_open()) open_first();  // The sheet lies over a run.
    sheets_.show_sessions(std::string(text));
    frames_.need();
    return true;
  }
  const bool is_history = file.kind == InputKind::history;
  if (!is_history && !name.ends_with(".json") && !looks_like_json(text)) {
    refuse(name, tr("found text in no known format, expected a scenario, manifests, settings, traces, alert rules, AWS "
                    "policies, a history or a link"));
    return false;
  }
  const bool opened = is_history ? open_history(text, name) : open_text(text, name);
  if (opened) platform_.set_address_hash({});
  return opened;
}

void App::open_several(std::vector<std::pair<std::string, std::string>> files) {
  if (std::any_of(files.begin(), files.end(), [](const auto& file) { return homework::is_result(file.second); }))
    return static_cast<void>(open_results(std::move(files)));
  std::vector<aws_view::File> taken;
  std::string unused;
  for (auto& [name, bytes] : files) {
    auto decoded = decode_text(std::move(bytes));
    auto* text = std::get_if<std::string>(&decoded);
    if (text && recognise_file(name, *text).kind == InputKind::aws)
      taken.push_back({name, std::move(*text)});
    else
      unused += (unused.empty() ? "" : ", ") + name;
  }
  if (taken.empty())
    return refuse(trf("{} files", files.size()),
                  tr("found several files at once, expected one: a run has one scenario"));
  open_aws_files(std::move(taken), unused);
}

/// The run only pauses, and the files go to the view alone.
bool App::open_aws_files(std::vector<aws_view::File> files, const std::string& unused) {
  if (!run_.is_open()) open_first();
  AwsView& view = workbench_.aws_view();
  if (const auto error = view.take(std::move(files))) {
    refuse(error->path, one_line(error->message, 600));
    return false;
  }
  sheets_.close();
  tutor_.end_first_steps();
  workbench_.open_aws_files();
  set_playing(false);
  frames_.need(2);
  std::string names;
  for (const aws_view::File& file : view.files()) names += (names.empty() ? "" : ", ") + file.name;
  notifier_.tell({.tone = unused.empty() ? Tone::active : Tone::waiting,
                  .title = tr("Your files stay in this page, and out of links"),
                  .text = trf("Answers now come from: {}", one_line(names, 160)) +
                          (unused.empty() ? "" : trf("\nNot used: {}", one_line(unused, 160)))},
                 unused.empty() ? Notifier::kShort : Notifier::kLong);
  return true;
}

/// The file goes into the open scenario if it may and that accepts it, and otherwise into the importer's own.
bool App::open_imported(const Importer& importer, std::string_view text, std::string_view name, bool into_open_run) {
  const bool here = into_open_run && importer.accepts(run_.scenario().text);
  const std::string into = here ? run_.scenario().name : std::string(importer.scenario);
  auto result = import_file(importer, here ? std::string_view(run_.scenario().text) : built_in_text(into), text, name);
  if (const auto* error = std::get_if<InputError>(&result)) {
    fail({one_line(name, 80) + (error->path.empty() ? "" : ", " + error->path), error->message});
    return false;
  }
  // It is opened as a file would be, so a built-in scenario becomes one of the user's own.
  auto& imported = std::get<Imported>(result);
  std::vector<UserFile> so_far = here ? imported_files_ : std::vector<UserFile>();
  // Manifests add up, whereas a new version of a file for the monitoring replaces the old one.
  if (drill::is_for_monitoring(&importer))
    std::erase_if(so_far,
                  [&](const UserFile& file) { return file.name == name && importer_for(file.text) == &importer; });
  so_far.push_back({std::string(name), std::string(text)});
  if (!follow_monitors(imported, so_far) || !open_with_monitoring(imported.scenario, into + ".json", name, here))
    return false;
  imported_files_ = std::move(so_far);
  platform_.set_address_hash({});
  tutor_.end_first_steps();
  // The parts of a cluster are its machines, whereas the stage shows the user's pods.
  if (!here && !console_of(run_.scenario().spec.hosts)) workbench_.show_parts(true);
  if (mesh_reader_of(run_.world()) && metrics_stores(run_.world()).empty()) {
    constexpr Duration kTestTrafficRuns = 99s;
    workbench_.open_view(kMeshView);
    run_.seek(std::min(kTestTrafficRuns, run_.scenario().until));
  } else if (!options_.plays_by_itself()) {
    run_.seek(run_.scenario().until);  // At the start there is nothing to see yet.
  }
  run_.note_import(
      imported.lines(),
      imported.application ? advice::summary_lines(imported.application->advice) : std::vector<std::string>(), here);
  if (drill::is_for_monitoring(&importer) && workbench_.explain_rules(text, run_.scenario(), !here)) return true;
  notifier_.tell(notice_of(importer, imported, futures_.latest().scenario), Notifier::kLong);
  return true;
}

/// Somebody's history is a run, too: of clients who do what they did. It is shown to its end, in the History.
bool App::open_history(std::string_view text, std::string_view name) {
  const auto read = read_history(text);
  const auto refuse_it = [&](const InputError& error) {
    fail({one_line(name, 80) + (error.path.empty() ? "" : ", " + error.path), error.message});
    return false;
  };
  if (const auto* error = std::get_if<InputError>(&read)) return refuse_it(*error);
  const auto scenario = scenario_of(std::get<ReadHistory>(read), name);
  if (const auto* error = std::get_if<InputError>(&scenario)) return refuse_it(*error);
  if (!open_text(std::get<std::string>(scenario), name)) return false;
  tutor_.end_first_steps();  // A history has no node to crash.
  workbench_.open_view("history");
  run_.seek(run_.scenario().until);
  return true;
}

std::string App::complaint_about(std::string_view text) {
  if (is_empty_draft(text)) return {};
  const auto loaded = load_scenario(text, "draft");
  const auto* error = std::get_if<InputError>(&loaded);
  return error ? error->line() : std::string();
}

bool App::reopen(std::string_view text, std::string_view name) {
  if (!open_anything(text, name)) return false;
  notifier_.tell({.tone = Tone::active, .title = tr("Read again: the file was edited"), .path = std::string(name)},
                 Notifier::kShort);
  return true;
}

void App::refuse(std::string_view what, std::string_view why) { fail({one_line(what, 120), std::string(why)}); }

bool App::open_link(std::string_view link) {
  if (homework::is_link(link)) return open_homework(link);
  auto decoded = decode_link(link, LinkTo::run_or_empty_stage);
  if (const auto* error = std::get_if<InputError>(&decoded)) {
    fail(*error);
    return false;
  }
  auto& opened = std::get<OpenedLink>(decoded);
  // The way back to a scenario of one's own, which is open: it is still that one.
  if (run_.is_open() && opened.scenario.text == run_.scenario().text) opened.scenario.name = run_.scenario().name;
  // A link to a step holds no run of its own, so it leads to the corrected lesson.
  if (Sharer::step_of(opened.link) && is_archived_text(opened.scenario.name, opened.scenario.text))
    if (auto corrected = load_builtin(opened.scenario.name, {opened.link.seed, opened.link.mutation});
        std::holds_alternative<Scenario>(corrected))
      opened.scenario = std::get<Scenario>(std::move(corrected));
  start(std::move(opened.scenario), {opened.link.seed, opened.link.mutation});
  if (begin_activity(opened.link.view, has_hash_of_moves(opened.link) ? &opened.link : nullptr) ||
      (options_.embed && begin_view_of_address()))
    return true;
  if (const auto step = Sharer::step_of(opened.link); step && tutor_.lesson().lesson()) {
    notifier_.dismiss();
    run_.begin_warm();
    tutor_.begin_at(*step);
    sharer_.note_step_in_address();
    return true;
  }
  workbench_.set_words(opened.link.view, run_.playback());
  run_.replay(opened.link);
  if (run_.world().nodes() == 0 && !options_.embed) begin_drawing();  // there is nothing else to be done there
  return true;
}

void App::fail(const InputError& error) {
  sheets_.close();  // it would lie over what is said now
  const bool stays = run_.is_open();
  if (!stays) open_first();
  notifier_.tell({Tone::bad, tr("This could not be opened"), error.path,
                  error.message + (stays ? tr("\nThe run on the screen stays as it was.") : "")});
}

}  // namespace netsplit

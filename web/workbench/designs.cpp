#include "web/workbench/designs.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>

#include "core/base/leading_number.h"
#include "core/edit/draft.h"
#include "core/edit/script_edit.h"
#include "core/search/cure/fault_script.h"
#include "web/base/built_in.h"
#include "web/base/words.h"
#include "web/model/draw/templates.h"
#include "web/model/tool_actions/tool_actions.h"
#include "web/workbench/keep_if_own.h"

namespace netsplit {
namespace {

constexpr std::string_view kNameCountPrefix = "drawn/";  ///< Storage key prefix: how often each name was used.

/// Turns "API with a database" into "api_with_a_database".
std::string name_of(std::string_view title) {
  std::string name;
  for (const char c : title) {
    const bool plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    if (plain) name += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    if (!plain && !name.empty() && name.back() != '_') name += '_';
  }
  while (!name.empty() && name.back() == '_') name.pop_back();
  return name.substr(0, 40);
}

/// A change ends all redo. So typed text that was undone becomes a copy first, unless the reader is typing over it.
void record_change(Drawing& drawing, const Drawing::Change& change, Platform& platform, const std::string& name) {
  if (const ScenarioDocument* undone = drawing.undone_typing(); undone && !change.is_typed)
    platform.keep("copy/draft/" + name, undone->text());
  drawing.made(change);
}

/// The reader's own copy, without the fields that belong to the lesson.
ScenarioDocument readers_copy(const ScenarioDocument& original, std::string_view title, Patch patch = {}) {
  for (const char* field : {"/lesson", "/gallery", "/expect", "/topic", "/hint", "/summary"})
    if (!original.written("/challenge")) patch.push_back(Edit::remove(field));
  if (!original.written("/view/layout")) patch.push_back(Edit::set("/view/layout", "parts"));
  patch.push_back(Edit::set("/title", title));
  // A text from the editor may be no scenario at all. Opening it then tells of its mistake.
  const auto copy = original.with(patch);
  return std::holds_alternative<InputError>(copy) ? original : std::get<ScenarioDocument>(copy);
}

/// Just after the moment shown. A run that is nearly over has no room for a surge, so it comes earlier.
Time surge_time(const OpenRun& run) {
  constexpr Duration kStep = 100ms;
  const Time until = run.scenario().until;
  const Time at = run.aimed_at() < until * 9 / 10 ? run.aimed_at() : until / 3;
  return (at / kStep + 1) * kStep;
}

}  // namespace

bool Designs::handle(const Request& asked) {
  return dispatch(
      asked, [&](const request::NewSystem& r) { new_system(r.of); }, [&](const request::Draw& r) { draw_system(r); },
      [&](const request::Undo&) { undo(); }, [&](const request::Redo&) { redo(); });
}

void Designs::follow(RunChange change) {
  const std::string& text = run_.scenario().document().text();
  // In a drawn system, a changed setting is recorded like any other edit.
  if (change == RunChange::setting && drawing_.on() && !drawing_.shows(run_.scenario().text)) {
    record_change(drawing_, {run_.scenario().document(), tr("A setting was changed."), {}}, session_.platform,
                  run_.scenario().name);
    session_.platform.follow_text(run_.scenario().name, text);
  }
  // While a system is drawn, either that has changed or another run has begun. Only the next frame can tell which.
  if (change != RunChange::setting && !drawing_.on()) session_.platform.text_runs(text);
}

void Designs::advance() {
  session_.fails_in(later("The test of the design"), [&] { challenges_.advance(); });
  if (!drawing_.on() || drawing_.shows(run_.scenario().text)) return;
  drawing_.end();
  session_.platform.text_runs(run_.scenario().document().text());
}

void Designs::offer_in(ActionContext& here) const {
  here.tools.drawing_actions = [this](const ActionContext& now) { return drawing_actions(now, drawing_); };
}

/// A title that was not used before, so that a new system does not overwrite a stored one.
std::string Designs::fresh_title(std::string_view title) {
  const std::string place = std::string(kNameCountPrefix) + name_of(title);
  const int number = leading_number(session_.platform.kept(place)) + 1;
  session_.platform.keep(place, fmt::to_string(number));
  return number == 1 ? std::string(title) : fmt::format("{} {}", title, number);
}

bool Designs::new_system(const std::string& of) {
  const auto all = templates();
  const auto chosen = std::find_if(all.begin(), all.end(), [&](const Template& t) { return t.scenario == of; });
  if (chosen == all.end()) return false;
  const EmbeddedScenario* embedded = of.empty() ? nullptr : find_embedded(of);
  const std::string title = fresh_title(embedded ? tr(chosen->title) : tr("My system"));
  session_.platform.set_address_hash({});
  const ScenarioDocument original(embedded ? std::string(embedded->text) : empty_draft(title));
  if (!session_.opener.open_text(readers_copy(original, title, with_presets(original)).text(), name_of(title)))
    return false;
  begin_drawing();
  return true;
}

bool Designs::open_imported(Datum scenario) {
  const std::string title = fresh_title(tr("Your system"));
  session_.platform.set_address_hash({});
  if (!session_.opener.open_text(printed(scenario.set("title", title)), name_of(title))) return false;
  begin_drawing();
  return true;
}

void Designs::begin_drawing() {
  // Only nodes that the scenario text lists explicitly can be drawn.
  if (const ScenarioDocument open = run_.scenario().document(); open.compares()) {
    const std::string title = fresh_title(tr("My system"));
    if (!session_.opener.open_text(readers_copy(open.written_out(), title).text(), name_of(title))) return;
  }
  drawing_.follow(run_.scenario().document());
  drawing_.begin();
  session_.tutor.end_first_steps();
  if (session_.tutor.lesson().active()) session_.tutor.handle({request::Learn::What::leave, 0, {}});
  session_.screen.begin_drawing();
  session_.platform.follow_text(run_.scenario().name, run_.scenario().document().text());
}

void Designs::draw_system(const request::Draw& asked) {
  using What = request::Draw::What;
  if (asked.what == What::begin) return begin_drawing();
  if (asked.what == What::end) return drawing_.end();
  drawing_.follow(run_.scenario().document());
  if (asked.what >= What::start_level) return challenges_.play(asked);
  if (asked.what == What::select) return select(asked.further);
  if (asked.what == What::add_note) run_.selection().clear();
  // Faults name their nodes, so in the script they follow renames and removals. A text from the editor is the reader's own.
  const std::vector<PlacedCommand>& commands = run_.timeline().commands();
  const bool only_moves = asked.only_changes_picture();
  const bool keeps_faults =
      !only_moves && !run_.scenario().challenge && asked.what != What::write && search::can_be_scripted(commands);
  const auto scripted =
      run_.scenario().document().with(keeps_faults ? with_scripted(run_.scenario(), commands) : Patch());
  if (const auto* error = std::get_if<InputError>(&scripted)) return session_.fail(*error);
  const auto& from = std::get<ScenarioDocument>(scripted);
  auto change = drawing_.change(asked, from, surge_time(run_));
  if (const auto* error = std::get_if<InputError>(&change))
    return session_.notifier.tell({Tone::waiting, tr("This can't be drawn"), error->path, error->message},
                                  Notifier::kLong);
  auto& next = std::get<Drawing::Change>(change);
  if (!only_moves && !challenges_.allows(next.document, asked)) return;
  const bool drops_faults =
      !next.only_moves && !commands.empty() && (!keeps_faults || asked.what == What::remove_faults);
  if (next.document.text() == from.text() && (asked.what != What::remove_faults || !drops_faults)) return;
  const Time at = surge_time(run_);
  if (!make_change(next)) return;
  // A paused run would stand just before the outage.
  if (asked.what == What::fail_frame || asked.what == What::restore_frame) run_.go_to(at);
  if (drops_faults && asked.what != What::remove_faults)
    session_.notifier.tell({.tone = Tone::active,
                            .title = tr("The changed system runs without what you did by hand"),
                            .text = tr("Undo brings it back.")},
                           Notifier::kShort);
}

void Designs::select(const std::vector<std::size_t>& parts) {
  drawing_.subject = {.parts = parts.size() > 1 ? parts : std::vector<std::size_t>()};
  run_.selection().clear();
  if (parts.size() == 1) run_.selection().node(drawing_.document().entries()[parts.front()].first);
  if (parts.size() > 1) session_.notifier.say(trf("{} parts are selected.", parts.size()));
}

bool Designs::make_change(const Drawing::Change& change) {
  std::vector<PlacedCommand> commands = run_.timeline().commands();
  if (!redraw(change)) return false;
  record_change(
      drawing_,
      {run_.scenario().document(), change.what, change.chosen, change.only_moves, std::move(commands), change.is_typed},
      session_.platform, run_.scenario().name);
  return true;
}

bool Designs::write(std::string_view text) {
  if (!drawing_.on()) return false;
  draw_system({.what = request::Draw::What::write, .text = std::string(text)});
  session_.frames.need();
  return run_.scenario().document().text() == text;
}

/// Rebuilds the run and seeks to the same time, if the new run reaches it, so that the change's effect is visible.
bool Designs::redraw(const Drawing::Change& change) {
  const Scenario& before = run_.scenario();
  const EmbeddedScenario* embedded = find_embedded(before.name);
  if (change.only_moves && !embedded) {
    run_.set_document(session_.opener.keep_place(before.name, change.document.text()), change.document);
    session_.notifier.say(change.what);
    session_.platform.follow_text(before.name, change.document.text());
    return true;
  }
  const std::string title = embedded ? fresh_title(before.title) : std::string();
  const std::string name = embedded ? name_of(title) : before.name;
  const std::string text = (embedded ? readers_copy(change.document, title) : change.document).text();
  const bool begins = run_.world().nodes() == 0 || (run_.timeline().finished() && !run_.seeking());
  const Time looked_at = run_.aimed_at();
  const Playback playback = run_.playback();
  const auto* node = std::get_if<NodeId>(&run_.selection().what);
  const std::string chosen = !change.chosen.empty() ? change.chosen : node ? run_.world().host(*node).name : "";
  Link again = run_.plain_link();
  if (!change.only_moves) again.commands = change.commands;
  const bool shows_parts = session_.screen.choice().parts;
  if (!session_.opener.open_text(text, name)) return false;
  session_.screen.show_parts(shows_parts);
  session_.notifier.say(change.what);
  session_.platform.follow_text(name, text);
  for (std::size_t i = 0; i < run_.world().nodes(); ++i)
    if (run_.world().host(node_id(i)).name == chosen) run_.selection().node(node_id(i));
  if (!again.commands.empty()) {
    again.at = again.reached = std::max(looked_at, again.commands.back().at);
    run_.replay(again);
    return true;
  }
  if (begins) return true;
  run_.playback() = playback;
  if (looked_at > run_.world().now()) run_.go_to(looked_at);
  return true;
}

void Designs::undo() {
  // The drawing knows a setting only once its run has arrived, so the run's own undo step takes it back.
  const bool is_of_pending_setting = session_.futures.is_ahead_of_run();
  session_.futures.stop_making();
  if (is_of_pending_setting) keep_if_own(session_.platform, run_.scenario());
  if (is_of_pending_setting || !drawing_.on() || !drawing_.can_undo(run_.timeline().commands().size()))
    return run_.undo();
  take_up(drawing_.undo());
}

void Designs::redo() {
  session_.futures.stop_making();
  if (!drawing_.on() || !drawing_.can_redo(run_.timeline().commands().size())) return run_.redo();
  take_up(drawing_.redo());
}

void Designs::take_up(const Drawing::Change& version) {
  redraw(version);
  session_.notifier.tell({Tone::active, version.what, {}, {}}, Notifier::kShort);
}

}  // namespace netsplit

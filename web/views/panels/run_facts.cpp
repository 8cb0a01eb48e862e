#include "web/views/panels/lesson.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/protocols/importer.h"
#include "core/scenario/document/document.h"
#include "core/scenario/run.h"
#include "core/timeline/health_report.h"
#include "icons.h"
#include "web/base/format.h"
#include "web/base/words.h"
#include "web/model/run/health_words.h"
#include "web/views/common/glossary.h"

namespace netsplit {
namespace {

/// A row with an icon; returns its rectangle's state through ImGui's last item.
void icon_row(const PanelContext& context, const char* icon, ImU32 ink, std::string_view text, ImU32 text_ink) {
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const float width = ImGui::GetContentRegionAvail().x;
  ImGui::Dummy({width, 22});
  ImDrawList& out = *ImGui::GetWindowDrawList();
  draw_icon(out, context.fonts().icon16, {at.x + 8, at.y + 11}, ink, icon);
  draw_text_cut(out, context.fonts().regular14, {at.x + 24, at.y + 3}, width - 24, text_ink, text);
}

/// What a claim that still holds says, on its row.
void explain_claim(const PanelContext& context, std::string_view name) {
  const GlossaryTerm* term = find_term(name);
  if (!term) return;
  const ImVec2 min = ImGui::GetItemRectMin();
  const float width = text_width(context.fonts().regular14, title_case(name));
  explained(context.ui, {min.x + 24, min.y}, {min.x + 24 + width, ImGui::GetItemRectMax().y - 1}, term->word,
            tr(term->meaning));
}

const Violation* broken(const World& world, const Label& claim) {
  const auto& all = world.violations();
  const auto found = std::find_if(all.begin(), all.end(), [&](const Violation& v) { return v.claim == &claim; });
  return found == all.end() ? nullptr : &*found;
}

/// The row of a claim of which it is not known whether it holds.
void open_row(const PanelContext& context, std::string_view claim, std::string_view why) {
  icon_row(context, ICON_CLOCK, context.ui.theme.tone(Tone::waiting), title_case(claim), context.colours().text);
  context.ui.log.add(fmt::format("claim.open.{}", claim), ImGui::GetItemRectMin(), ImGui::GetItemRectMax());
  tooltip(context.ui, why);
}

/// A claim's row. Broken, it says why, and a click goes to where it was seen.
void claim_row(const PanelContext& context, std::string_view claim, const std::string& why, RecordId seen) {
  const bool holds = why.empty();
  if (holds && context.scenario.has_caveat_about(claim))
    return open_row(context, claim, tr("A line of your files could change whether this holds."));
  icon_row(context, holds ? ICON_CHECK : ICON_TRIANGLE_ALERT, context.ui.theme.tone(holds ? Tone::good : Tone::bad),
           title_case(claim), holds ? context.colours().text : context.ui.theme.tone(Tone::bad));
  if (holds) return explain_claim(context, claim);
  tooltip(context.ui, why);
  if (!ImGui::IsItemClicked()) return;
  context.selection.record(seen);
  context.ask(request::SeekRecord{seen});
}

/// Nothing if there are no lines.
void draw_fact_list(const PanelContext& context, std::string_view title, std::span<const std::string> lines) {
  if (!lines.empty()) heading(context.ui, title);
  for (const std::string& line : lines) paragraph(context.ui, context.fonts().regular14, context.colours().text, line);
}

void draw_caveats(const PanelContext& context) {
  if (!context.scenario.caveats.empty()) heading(context.ui, tr("Warnings about your files"));
  for (const InputCaveat& caveat : context.scenario.caveats)
    paragraph(context.ui, context.fonts().regular14, context.ui.theme.tone(Tone::waiting), caveat.text);
}

/// The same lines as in the report of `netsplit run`.
void draw_health(const PanelContext& context) {
  const RunHealth* health = context.verdict.health;
  if (!health) return;
  heading(context.ui, trf("Health up to {}", format_moment(health->at)));
  const auto line = [&](ImU32 ink, const std::string& text) {
    paragraph(context.ui, context.fonts().regular14, ink, text);
  };
  line(health->is_bad() ? context.ui.theme.tone(Tone::bad) : context.colours().text, health_headline(*health));
  for (const std::string& detail : health_details(*health)) line(context.colours().text, detail);
}

/// What the scenario holds of imported files that has no effect on the run.
void draw_ignored_input(const PanelContext& context) {
  static std::string read;                               // Reading a scenario is too slow for each frame.
  static std::vector<std::vector<std::string>> ignored;  // by importer
  if (read != context.scenario.text) {
    read = context.scenario.text;
    ignored.clear();
    for (const Importer* importer : importers())
      ignored.push_back(
          harmless_lines(importer->ignored(context.scenario.document().written(), context.scenario.spec.roles)));
  }
  for (std::size_t i = 0; i < ignored.size(); ++i)
    draw_fact_list(context, tr(importers()[i]->ignored_heading), ignored[i]);
}

}  // namespace

void draw_claims(const PanelContext& context) {
  const World& world = context.world();
  if (world.monitors().empty() && context.judge.empty() && context.judge.isolation().empty()) return;
  heading(context.ui, tr("Claims that must hold"));
  ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, ImVec2(8, 2));
  std::vector<const Label*> listed;
  for (const Monitor& monitor : world.monitors()) {
    for (const Label* claim : monitor.made()) {
      const Violation* violation = broken(world, *claim);
      // Two systems of one kind make the same claims.
      if (violation || !monitor.waits()) {
        if (std::count(listed.begin(), listed.end(), claim) > 0) continue;
        listed.push_back(claim);
      }
      if (!violation && monitor.waits() && monitor.deadline() == kForever) {
        const auto unjudged = unjudged_objective(monitor);
        open_row(context, claim->name,
                 !unjudged ? tr("A part of this run could not be judged, so it is unknown whether this holds.")
                 : unjudged->hanging == 0 ? tr("No request fell into its window, so it is unknown whether this holds.")
                                          : tr("Too many requests still had no answer when its window ended, so it is "
                                               "unknown whether this holds."));
        continue;
      }
      if (!violation && monitor.waits()) {
        const std::string when = format_moment(monitor.deadline());
        open_row(context, claim->name,
                 monitor.is_aim() ? trf("It must be true by {}.", when) : trf("It is checked at {}.", when));
        continue;
      }
      claim_row(context, claim->name, violation ? with_names(violation->why, world) : "",
                violation ? violation->record : kNoRecord);
    }
  }
  if (!context.judge.empty()) {
    const checkers::Witness* witness = context.judge.broken(world);
    const checkers::StoreWatch& store = context.judge.store();
    const std::string_view claim = checkers::kLinearizability.name;
    if (witness)
      claim_row(context, claim, store.why(world), witness->stuck.answered);
    else if (store.undecided() > 0)
      open_row(context, claim, tr("There are too many orders to try."));
    else if (!store.up_to_date() && !context.playback.playing())
      open_row(context, claim, tr("The search for an order is still running."));
    else
      claim_row(context, claim, "", kNoRecord);
  }
  for (const LevelVerdict& v : context.judge.weaker()) {
    const bool broken_by_now = v.answer == checkers::Answer::broken && v.seen < world.records();
    if (v.answer == checkers::Answer::unknown)
      open_row(context, v.claim, tr("There are too many orders to try, so it is unknown whether one explains this"));
    else
      claim_row(context, v.claim, broken_by_now ? v.why : "", v.seen);
  }
  for (const checkers::IsolationVerdict& v : context.judge.isolation()) {
    if (v.answer == checkers::Answer::unknown)
      open_row(context, v.claim, v.why);
    else
      claim_row(context, v.claim, v.seen < world.records() ? v.why : "", v.seen);
  }
  ImGui::PopStyleVar();
  if (context.verdict.tone == Tone::bad) {
    explained_paragraph(context, context.fonts().regular14, context.ui.theme.tone(Tone::bad), context.verdict.sentence);
    if (!context.panes.embed && button(context.ui, "verdict.why",
                                       {.icon = ICON_CIRCLE_HELP,
                                        .label = tr("Why?"),
                                        .tip = tr("See what led to it, and what would have saved us")}))
      context.ask(request::ShowView{"why"});
  }
  if (!context.is_shrunk_run()) draw_shrinking(context);
}

void draw_shrinking(const PanelContext& context) {
  if (context.panes.embed || (context.shrinking && context.shrinking->draw(context)) || context.verdict.claim.empty())
    return;
  if (button(context.ui, "shrink.begin",
             {.icon = ICON_MINIMIZE,
              .label = tr("Shrink this run"),
              .tip = tr("Look for the smallest run that breaks the same claim, and tell step by step how it happens")}))
    context.ask(request::Shrink{request::Shrink::What::begin});
}

void draw_facts(const PanelContext& context) {
  const World& world = context.world();
  draw_caveats(context);
  draw_health(context);
  draw_fact_list(context, tr("Rules that contradict each other"), context.scenario.conflicts);
  draw_fact_list(context, tr("Advice on your files"), context.verdict.advice);
  if (!context.verdict.advice.empty() &&
      button(context.ui, "facts.rules",
             {.icon = ICON_BOOK_OPEN, .label = tr("About these rules"), .kind = ButtonKind::quiet}))
    context.ask(request::OpenManual{"reference/rules.html"});
  draw_fact_list(context, tr("Assumed, because your files do not say"), context.verdict.assumed);
  draw_ignored_input(context);
  const Recorder& recorder = context.timeline.recorder();
  heading(context.ui, tr("This run"));
  ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, ImVec2(8, 0));
  field(context.ui, tr("Nodes"), format_count(world.nodes()));
  field(context.ui, tr("Events"), format_count(world.steps()));
  field(context.ui, tr("In flight"), format_count(world.packets_in_flight()));
  field(context.ui, tr("Messages sent"), format_count(recorder.count(RecordKind::sent)));
  field(context.ui, tr("Messages lost"), format_count(recorder.count(RecordKind::dropped)));
  explained_field(context, tr("Seed"), fmt::format("{}", context.scenario.seed));
  if (!context.scenario.mutation.empty())
    field(context.ui, tr("Broken on purpose"), humanize(context.scenario.mutation), {Tone::waiting});
  if (context.scenario.until > Time{}) field(context.ui, tr("Length"), short_duration(context.scenario.until));
  ImGui::PopStyleVar();
  ImGui::Dummy({0, 4});
  if (recorder.detailed_from() > 0) {
    const Record* first = recorder.find(recorder.detailed_from());
    paragraph(
        context.ui, context.fonts().regular12, context.ui.theme.tone(Tone::waiting),
        trf("The memory for events is full: before {}, only faults and notes are kept. The run itself is complete.",
            first ? format_moment(first->time) : "now"));
  }
  if (const auto why = context.timeline.stopped_because()) {
    paragraph(context.ui, context.fonts().regular12, context.ui.theme.tone(Tone::waiting), *why);
  }
}

}  // namespace netsplit

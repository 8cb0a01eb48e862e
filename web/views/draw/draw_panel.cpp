#include "web/views/draw/draw_panel.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "core/edit/annotations.h"
#include "core/edit/parts.h"
#include "core/search/capacity/assumed_values.h"
#include "icons.h"
#include "web/base/words.h"
#include "web/model/knob_scale.h"
#include "web/views/draw/level_panel.h"
#include "web/views/draw/price_panel.h"
#include "web/views/draw/request_panel.h"

namespace netsplit {
namespace {

using Ask = request::Draw::What;
constexpr std::size_t kNone = Drawing::kNone;
constexpr float kGap = 4;
constexpr std::array<std::int64_t, 12> kWaits{10, 20, 50, 100, 200, 400, 800, 1'500, 3'000, 5'000, 10'000, 30'000};
constexpr int kMostAttempts = 20;
constexpr int kMostMachinesOfPart = 100;

std::int64_t next_wait(Duration now, int step) {
  const std::int64_t ms = std::max<std::int64_t>(1, now.count() / 1'000'000);
  const auto* above = step > 0 ? std::upper_bound(kWaits.begin(), kWaits.end(), ms)
                               : std::lower_bound(kWaits.begin(), kWaits.end(), ms);
  if (step > 0) return (above == kWaits.end() ? ms : *above) * 1'000'000;
  return (above == kWaits.begin() ? ms : *(above - 1)) * 1'000'000;
}

/// The form changes them. This is how a keyboard says that they are right.
void draw_assumed_values(const PanelContext& context, const NodeEntry& entry) {
  std::string words;
  for (const capacity::AssumedValue& each : capacity::assumed_values(entry))
    words += (words.empty() ? "" : ", ") + capacity::assumed_words(each.of, each.value);
  if (words.empty()) return;
  small_print(context, trf("Your files do not say, so this is assumed: {}.", words));
  if (ChipRow(context).add("draw.confirm", {.icon = ICON_CHECK, .label = tr("That is right")}))
    context.ask(request::Draw{.what = Ask::set, .patch = {Edit::remove(entry.place + "/assumed")}});
}

bool is_key_free() { return !ImGui::GetIO().WantTextInput && !ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopup); }

}  // namespace

std::size_t DrawPanel::chosen(const PanelContext& context) const {
  const auto* node = std::get_if<NodeId>(&context.selection.what);
  return node && *node != kNobody ? drawing_.part_of(index_of(*node)) : kNone;
}

void DrawPanel::read_subject_keys(const PanelContext& context) {
  const ImGuiIO& io = ImGui::GetIO();
  const auto pressed = [](ImGuiKey key) { return ImGui::IsKeyPressed(key, false); };
  const Drawing::Subject& subject = drawing_.subject;
  if (io.KeyCtrl || io.KeySuper) {
    if (pressed(ImGuiKey_A)) context.ask(request::Draw{.what = Ask::select, .further = drawing_.boxed_parts()});
    if (!pressed(ImGuiKey_D)) return;
    if (const std::size_t part = chosen(context); part != kNone) context.ask(request::Draw{Ask::duplicate, part});
    if (!subject.parts.empty()) context.ask(drawing_.for_selected(Ask::duplicate));
    if (subject.frame != kNone) context.ask(request::Draw{.what = Ask::duplicate_frame, .frame = subject.frame});
    return;
  }
  if (io.KeyAlt) return;
  if (pressed(ImGuiKey_Delete) || pressed(ImGuiKey_Backspace)) {
    if (subject.line) context.ask(request::Draw{Ask::separate, subject.line->first, subject.line->second});
    if (subject.frame != kNone) context.ask(request::Draw{.what = Ask::remove_frame, .frame = subject.frame});
    if (subject.note != kNone) context.ask(request::Draw{.what = Ask::remove_note, .other = subject.note});
    if (!subject.parts.empty()) context.ask(drawing_.for_selected(Ask::remove));
    drawing_.subject = {};
  }
  if (pressed(ImGuiKey_Escape)) drawing_.subject = {};
}

void DrawPanel::read_keys(const PanelContext& context) {
  const ImGuiIO& io = ImGui::GetIO();
  if (!is_key_free()) return;
  read_subject_keys(context);
  if (io.KeyCtrl || io.KeyAlt || io.KeySuper) return;
  const std::size_t part = chosen(context);
  const auto pressed = [](ImGuiKey key) { return ImGui::IsKeyPressed(key, false); };
  const std::size_t from = drawing_.line_from;
  if (pressed(ImGuiKey_Escape)) drawing_.line_from = kNone;
  int digit = -1;
  for (int i = 0; i < 9; ++i)
    if (pressed(static_cast<ImGuiKey>(ImGuiKey_1 + i)) || pressed(static_cast<ImGuiKey>(ImGuiKey_Keypad1 + i)))
      digit = i;
  if (from != kNone) {
    const std::vector<std::size_t> targets = drawing_.targets_of(from);
    if (digit >= 0 && static_cast<std::size_t>(digit) < targets.size()) {
      context.ask(request::Draw{Ask::connect, from, targets[static_cast<std::size_t>(digit)], 0, {}});
      drawing_.line_from = kNone;
    }
    return;
  }
  if (digit >= 0)
    if (const auto kinds = kinds_in(PartGroup::common); static_cast<std::size_t>(digit) < kinds.size())
      context.ask(request::Draw{Ask::add, part, kNone, 0, std::string(kinds[static_cast<std::size_t>(digit)]->id)});
  if (part == kNone) return;
  if (pressed(ImGuiKey_L)) drawing_.line_from = part;
  if (pressed(ImGuiKey_Delete) || pressed(ImGuiKey_Backspace))
    context.ask(request::Draw{Ask::remove, part, kNone, 0, {}});
}

void DrawPanel::draw(const PanelContext& context) {
  if (chosen(context) != kNone) drawing_.subject = {};
  if (ImGui::IsMouseClicked(ImGuiMouseButton_Left)) drawing_.dragged.reset();
  read_keys(context);
  scroll_by_finger(context.ui);
  ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, ImVec2(kGap, kGap));
  const std::size_t part = chosen(context);
  // A phone shows little without scrolling. So the parts that can be added come first, or the form of a box that was tapped.
  if (std::exchange(shown_part_, part) != part) {
    has_form_first_ = context.phone && ImGui::GetIO().MouseClickedPos[0].y < ImGui::GetWindowPos().y &&
                      ImGui::GetTime() - ImGui::GetIO().MouseClickedTime[0] < 1;
    if (has_form_first_) ImGui::SetScrollY(0);
  }
  if (!context.phone) draw_title(context);
  if (context.scenario.challenge && !drawing_.level.missing_work.empty())
    paragraph(context.ui, context.fonts().regular14, context.ui.theme.tone(Tone::bad), drawing_.level.missing_work);
  if (drawing_.line_from != kNone && drawing_.line_from < drawing_.parts().size()) {
    draw_targets(context);
  } else if (part != kNone) {
    if (!has_form_first_) list_.draw(context, part);
    draw_part(context, part);
    if (has_form_first_) list_.draw(context, part);
  } else {
    draw_subject(context);
  }
  if (context.phone) {
    ChipRow row(context);
    draw_request_buttons(context, drawing_, row);
  }
  if (context.phone) draw_title(context);
  ImGui::PopStyleVar();
}

void DrawPanel::draw_subject(const PanelContext& context) {
  const Drawing::Subject subject = drawing_.subject;
  if (subject.prices) return draw_price_panel(context, form_);
  if (subject.frame != kNone) return draw_frame(context, subject.frame);
  if (subject.note != kNone) return draw_note(context, subject.note);
  if (!subject.parts.empty()) return draw_several(context);
  if (subject.line) return draw_connection(context, subject.line->first, subject.line->second);
  if (drawing_.request()) return draw_request_panel(context, drawing_, form_);
  if (context.scenario.challenge) draw_level_panel(context, drawing_, hint_for_);
  list_.draw(context, kNone);
  small_print(context,
              drawing_.parts().empty()
                  ? tr("Begin with clients. Each new part connects to the selected one.")
                  : tr("Click a box to change it, or drag its arrow to another. Hold Shift to select several."));
}

void DrawPanel::draw_note(const PanelContext& context, std::size_t note) {
  heading(context.ui, tr("Note"));
  const std::string text = drawing_.document().written(note_place(note))["text"].text;
  if (auto typed = form_.text(context, "draw.note", tr("Note"), text))
    context.ask(request::Draw{.what = Ask::write_note, .other = note, .text = std::move(*typed)});
  // The field has one line, and shows only a piece of a long note.
  if (text_width(context.fonts().regular14, text) > ImGui::GetContentRegionAvail().x - 20)
    paragraph(context.ui, context.fonts().regular14, context.colours().text, text);
  if (ChipRow(context).add("draw.remove", {.icon = ICON_TRASH_2, .label = tr("Remove"), .kind = ButtonKind::danger}))
    context.ask(request::Draw{.what = Ask::remove_note, .other = note});
}

void DrawPanel::draw_connection(const PanelContext& context, std::size_t from, std::size_t to) {
  heading(context.ui, trf("Between {} and {}", drawing_.title_of(from), drawing_.title_of(to)));
  std::vector<std::pair<std::size_t, std::size_t>> drawn;  // A part, and the index of its line.
  for (const auto& [caller, callee] : {std::pair(from, to), std::pair(to, from)})
    for (std::size_t line = 0; line < drawing_.parts()[caller].lines.size(); ++line)
      if (drawing_.parts()[caller].lines[line].to == callee) drawn.emplace_back(caller, line);
  if (drawn.empty()) return small_print(context, tr("These parts talk to each other without a line that you drew."));
  if (auto typed = form_.text(context, "draw.label", tr("Label"), line_label(drawing_.document(), from, to)))
    context.ask(request::Draw{Ask::label_line, from, to, 0, std::move(*typed)});
  for (const auto& [part, line] : drawn) {
    ImGui::PushID(static_cast<int>(part));
    draw_line(context, part, line);
    ImGui::PopID();
  }
  small_print(context, tr("Del removes the whole line."));
}

void DrawPanel::draw_route(const PanelContext& context, const std::string& id, std::size_t part, std::size_t line) {
  const std::string& route = drawing_.parts()[part].lines[line].route;
  if (!form_.menu(context, id, {tr("Requests")}, route.empty() ? std::string(tr("All others")) : route)) return;
  if (choice(context, "route.others", tr("Requests without a route")))
    context.ask(request::Draw{Ask::route, part, line});
  for (const NamedRequest& each : drawing_.requests())
    if (choice(context, "route." + each.path, trf("Only {}", each.path)))
      context.ask(request::Draw{Ask::route, part, line, 0, each.path});
  end_choices();
}

void DrawPanel::draw_title(const PanelContext& context) {
  if (context.panes.embed) return;  // An embed could not return from the text or from the workbench.
  const std::string& title = context.scenario.title;
  const ButtonLook done{.icon = ICON_CHECK, .tip = tr("Finish drawing"), .kind = ButtonKind::quiet};
  const ButtonLook text{
      .icon = ICON_BRACES, .tip = tr("Show the system as text, beside the picture"), .kind = ButtonKind::quiet};
  const float tools = button_width(context.ui, done) + button_width(context.ui, text) + 2 * kGap;
  if (const auto typed =
          form_.text(context, "draw.title", tr("Title"), title, ImGui::GetContentRegionAvail().x - tools))
    context.ask(request::Draw{Ask::title, kNone, kNone, 0, *typed});
  ImGui::SameLine();
  if (button(context.ui, "draw.text", text)) context.ask(request::Show{Sheet::source});
  ImGui::SameLine();
  if (button(context.ui, "draw.done", done)) context.ask(request::Draw{Ask::end, kNone, kNone, 0, {}});
}

void DrawPanel::draw_part(const PanelContext& context, std::size_t part) {
  const DraftPart& p = drawing_.parts()[part];
  heading(context.ui, p.kind ? tr(p.kind->label) : std::string_view(p.role));
  std::string stem(p.nodes.size() > 1 ? stem_of_part(p.name) : std::string_view(p.name));
  if (stem.ends_with('-')) stem.pop_back();
  const ButtonLook remove{.icon = ICON_TRASH_2, .tip = tr("Remove it (Del)"), .kind = ButtonKind::danger};
  const float width = ImGui::GetContentRegionAvail().x - button_width(context.ui, remove) - kGap;
  if (const auto typed = form_.text(context, "draw.name", tr("Name"), p.label.empty() ? stem : p.label, width))
    context.ask(request::Draw{Ask::rename, part, kNone, 0, *typed});
  ImGui::SameLine();
  if (button(context.ui, "draw.remove", remove)) context.ask(request::Draw{Ask::remove, part, kNone, 0, {}});
  const auto count = static_cast<std::int64_t>(p.nodes.size());
  if (const auto next = form_.count(context, "draw.count", {tr("How many")}, count, kMostMachinesOfPart))
    context.ask(request::Draw{Ask::count, part, kNone, *next, {}});
  settings_.draw(context, drawing_, form_, std::get<NodeId>(context.selection.what));
  draw_assumed_values(context, drawing_.document().entries()[part]);
  draw_part_tools(context, part);
  // A step to several shards or standbys has one timeout.
  for (std::size_t line = 0; line < p.lines.size(); ++line)
    if (line == 0 || !is_step(*p.lines[line].kind) || p.lines[line].options != p.lines[line - 1].options)
      draw_line(context, part, line);
}

void DrawPanel::draw_line_head(const PanelContext& context, const std::string& id, std::size_t part,
                               std::size_t number) {
  const DraftLine& line = drawing_.parts()[part].lines[number];
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const float side = context.ui.pressable(24);
  float right = at.x + ImGui::GetContentRegionAvail().x;
  const auto tool = [&](const char* name, const char* icon, std::string_view tip) {
    ImGui::SetCursorScreenPos({right -= side, at.y});
    return button(context.ui, id + name, {.icon = icon, .tip = tip, .kind = ButtonKind::quiet, .height = side});
  };
  ImGui::Dummy({1, side});
  if (!line.place.empty() && tool(".cut", ICON_X, tr("Remove this connection")))
    context.ask(request::Draw{Ask::disconnect, part, number});
  const bool selects = !drawing_.subject.line && tool(".select", ICON_PENCIL, tr("Select this line, to label it"));
  const std::string words = fmt::format("{}{}{} {}", line.route, line.route.empty() ? "" : ": ", tr(line.kind->verb),
                                        drawing_.title_of(line.to));
  draw_text_cut(*ImGui::GetWindowDrawList(), context.fonts().semibold14, {at.x, at.y + side / 2 - 9}, right - at.x - 4,
                context.colours().text, words);
  context.ui.log.add(id, at, {right, at.y + side});
  if (!selects) return;
  context.selection.clear();
  drawing_.subject = {.line = std::pair(part, line.to)};
}

void DrawPanel::draw_line(const PanelContext& context, std::size_t part, std::size_t number) {
  const DraftLine& line = drawing_.parts()[part].lines[number];
  const std::string id = fmt::format("draw.line{}", number);
  const auto ask = [&](Ask what, std::int64_t amount = 0, std::string text = {}) {
    context.ask(request::Draw{what, part, number, amount, std::move(text)});
  };
  separator(context.ui);
  draw_line_head(context, id, part, number);
  if (takes_routes(*line.kind) && !drawing_.requests().empty()) draw_route(context, id + ".route", part, number);
  if (line.timeout > Duration::zero()) {
    const Knob timeout{
        .kind = Knob::Kind::duration, .value = line.timeout.count(), .at_least = 1, .at_most = kLongest.count()};
    const PanelForm::Stepped done =
        form_.stepper(context, id + ".timeout", {tr("Timeout"), tr("How long it waits for each answer.")},
                      knob_words(timeout, timeout.value));
    if (done.step != 0) ask(Ask::timeout, next_wait(line.timeout, done.step));
    if (const auto typed = typed_value(timeout, done.typed.value_or("")))
      ask(Ask::timeout, *typed);
    else if (done.typed)
      form_.refuse(id + ".timeout", *done.typed, tr("a time such as 200 ms"));
  }
  if (line.attempts > 0)
    if (const auto next =
            form_.count(context, id + ".attempts", {tr("Attempts"), tr("The first try, and all retries.")},
                        line.attempts, kMostAttempts))
      ask(Ask::attempts, *next);
  const bool reads = line.kind->action == "read";
  if (!context.scenario.challenge && (reads || line.kind->action == "write") &&
      button(context.ui, id + ".action",
             {.label = reads ? tr("Write instead") : tr("Read instead"), .kind = ButtonKind::quiet, .height = 28}))
    ask(Ask::action, 0, reads ? "write" : "read");
}

/// Lists the possible targets of a connection, for keyboards, touch and screen readers.
void DrawPanel::draw_targets(const PanelContext& context) {
  const std::size_t from = drawing_.line_from;
  heading(context.ui, trf("Connect {} to", drawing_.parts()[from].name));
  const std::vector<std::size_t> targets = drawing_.targets_of(from);
  const float width = ImGui::GetContentRegionAvail().x;
  for (std::size_t i = 0; i < targets.size(); ++i) {
    const std::string label = fmt::format("{}  {}", i + 1, drawing_.parts()[targets[i]].name);
    if (!button(context.ui, fmt::format("draw.to.{}", drawing_.parts()[targets[i]].name),
                {.label = label, .width = width}))
      continue;
    context.ask(request::Draw{Ask::connect, from, targets[i], 0, {}});
    drawing_.line_from = kNone;
  }
  paragraph(context.ui, context.fonts().regular12, context.colours().muted,
            targets.empty() ? tr("There is nothing to connect it to. Add a service, a queue or a database.")
                            : tr("Or click the other part in the picture."));
  if (button(context.ui, "draw.cancel", {.label = tr("Cancel (Esc)"), .kind = ButtonKind::quiet}))
    drawing_.line_from = kNone;
}

}  // namespace netsplit

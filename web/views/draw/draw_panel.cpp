#include "web/views/draw/draw_panel.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "core/edit/parts.h"
#include "icons.h"
#include "web/base/format.h"
#include "web/base/widgets/text_fields.h"
#include "web/base/words.h"
#include "web/model/draw/main_settings.h"
#include "web/model/draw/part_graph.h"
#include "web/views/draw/level_panel.h"
#include "web/views/draw/price_panel.h"
#include "web/views/draw/request_panel.h"

namespace netsplit {
namespace {

using Ask = request::Draw::What;
constexpr std::size_t kNone = Drawing::kNone;
constexpr float kGap = 6;
constexpr std::array<std::int64_t, 12> kWaits{10, 20, 50, 100, 200, 400, 800, 1'500, 3'000, 5'000, 10'000, 30'000};
constexpr int kMostAttempts = 20;
constexpr std::size_t kDigitKeys = 9;
constexpr std::size_t kFirstKinds = 7;  ///< with "More parts", four rows

std::int64_t next_wait(Duration now, int step) {
  const std::int64_t ms = std::max<std::int64_t>(1, now.count() / 1'000'000);
  const auto* above = step > 0 ? std::upper_bound(kWaits.begin(), kWaits.end(), ms)
                               : std::lower_bound(kWaits.begin(), kWaits.end(), ms);
  if (step > 0) return (above == kWaits.end() ? ms : *above) * 1'000'000;
  return (above == kWaits.begin() ? ms : *(above - 1)) * 1'000'000;
}

bool is_key_free() { return !ImGui::GetIO().WantTextInput && !ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopup); }

}  // namespace

std::size_t DrawPanel::chosen(const PanelContext& context) const {
  const auto* node = std::get_if<NodeId>(&context.selection.what);
  return node && *node != kNobody ? drawing_.part_of(index_of(*node)) : kNone;
}

void DrawPanel::read_keys(const PanelContext& context) {
  const ImGuiIO& io = ImGui::GetIO();
  if (!is_key_free()) return;
  const std::size_t part = chosen(context);
  const auto pressed = [](ImGuiKey key) { return ImGui::IsKeyPressed(key, false); };
  const Drawing::Subject subject = drawing_.subject;
  if ((io.KeyCtrl || io.KeySuper) && pressed(ImGuiKey_D)) {
    if (part != kNone) context.ask(request::Draw{Ask::duplicate, part});
    if (subject.frame != kNone) context.ask(request::Draw{.what = Ask::duplicate_frame, .frame = subject.frame});
  }
  if (io.KeyCtrl || io.KeyAlt || io.KeySuper) return;
  const bool deletes = pressed(ImGuiKey_Delete) || pressed(ImGuiKey_Backspace);
  if (deletes && subject.line) context.ask(request::Draw{Ask::separate, subject.line->first, subject.line->second});
  if (deletes && subject.frame != kNone) context.ask(request::Draw{.what = Ask::remove_frame, .frame = subject.frame});
  if (deletes || pressed(ImGuiKey_Escape)) drawing_.subject = {};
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
  if (digit >= 0 && static_cast<std::size_t>(digit) < part_kinds().size())
    context.ask(request::Draw{Ask::add, part, kNone, 0, std::string(part_kinds()[static_cast<std::size_t>(digit)].id)});
  if (part == kNone) return;
  if (pressed(ImGuiKey_L)) drawing_.line_from = part;
  if (deletes) context.ask(request::Draw{Ask::remove, part, kNone, 0, {}});
}

void DrawPanel::draw(const PanelContext& context) {
  if (chosen(context) != kNone) drawing_.subject = {};
  if (ImGui::IsMouseClicked(ImGuiMouseButton_Left)) drawing_.dragged.reset();
  read_keys(context);
  scroll_by_finger(context.ui);
  ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, ImVec2(kGap, kGap));
  const std::size_t part = chosen(context);
  // A phone shows little without scrolling, so the parts that can be added come first.
  if (!context.phone) draw_title(context);
  if (context.scenario.challenge && !drawing_.level.missing_work.empty())
    paragraph(context.ui, context.fonts().regular14, context.ui.theme.tone(Tone::bad), drawing_.level.missing_work);
  if (drawing_.line_from != kNone && drawing_.line_from < drawing_.parts().size()) {
    draw_targets(context);
  } else if (part != kNone) {
    draw_kinds(context);
    draw_part(context, part);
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
  if (subject.prices) return draw_price_panel(context, fields_);
  if (subject.frame != kNone) return draw_frame(context, subject.frame);
  if (subject.line) {
    const auto [from, to] = *subject.line;
    heading(context.ui, trf("From {} to {}", drawing_.title_of(from), drawing_.title_of(to)));
    const std::vector<DraftLine>& lines = drawing_.parts()[from].lines;
    bool has_settings = false;
    for (std::size_t line = 0; line < lines.size(); ++line) {
      if (lines[line].to != to) continue;
      draw_line(context, from, line);
      has_settings = true;
    }
    return small_print(context, has_settings ? tr("Del removes the whole line.")
                                             : tr("These parts talk to each other without a line that you drew."));
  }
  if (drawing_.request()) return draw_request_panel(context, drawing_, fields_);
  if (context.scenario.challenge) draw_level_panel(context, drawing_, hint_for_);
  draw_kinds(context);
}

/// After a button that adds something. It can also be dragged into the picture, except by a finger, which scrolls the list.
void DrawPanel::offer(const PanelContext& context, bool is_pressed, request::Draw add, std::string_view label) {
  if (is_pressed)
    context.ask(std::move(add));
  else if (!context.ui.touch && ImGui::IsItemActive() && ImGui::IsMouseDragging(ImGuiMouseButton_Left))
    drawing_.dragged = {std::move(add), std::string(label)};
}

void DrawPanel::draw_route(const PanelContext& context, const std::string& id, std::size_t part,
                           std::size_t line) const {
  const std::string& route = drawing_.parts()[part].lines[line].route;
  if (ChipRow(context).add(
          id, {.icon = ICON_CHEVRON_DOWN,
               .label = route.empty() ? std::string(tr("Requests without a route")) : trf("Only {}", route),
               .tip = tr("Choose which requests go there")}))
    ImGui::OpenPopup(id.c_str());
  if (!begin_choices(id)) return;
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
          fields_.text(context, "draw.title", tr("Title"), title, ImGui::GetContentRegionAvail().x - tools))
    context.ask(request::Draw{Ask::title, kNone, kNone, 0, *typed});
  ImGui::SameLine();
  if (button(context.ui, "draw.text", text)) context.ask(request::Show{Sheet::source});
  ImGui::SameLine();
  if (button(context.ui, "draw.done", done)) context.ask(request::Draw{Ask::end, kNone, kNone, 0, {}});
}

void DrawPanel::draw_kinds(const PanelContext& context) {
  heading(context.ui, tr("Add"));
  const float width = (ImGui::GetContentRegionAvail().x - kGap) / 2;
  const std::size_t part = chosen(context);
  // The whole list would push the settings of the selected part out of sight.
  const bool all = part == kNone || all_kinds_for_ == part;
  if (!all) all_kinds_for_ = kNone;
  std::size_t shown = 0;
  for (std::size_t i = 0; i < part_kinds().size() && (all || shown < kFirstKinds); ++i) {
    const PartKind& kind = part_kinds()[i];
    if (context.scenario.challenge && !context.scenario.challenge->offer(kind.role)) continue;
    if (shown++ % 2 == 1) ImGui::SameLine();
    const std::string tip = i < kDigitKeys ? fmt::format("{} ({})", tr(kind.doc), i + 1) : std::string(tr(kind.doc));
    const ButtonLook look{.icon = width > 140 ? part_icon(kind.role) : nullptr,
                          .label = tr(kind.label),
                          .tip = tip,
                          .width = width,
                          .height = 28};
    offer(context, button(context.ui, fmt::format("draw.add.{}", kind.id), look),
          {Ask::add, part, kNone, 0, std::string(kind.id)}, look.label);
  }
  if (!all) {
    if (shown % 2 == 1) ImGui::SameLine();
    if (button(context.ui, "draw.more",
               {.icon = ICON_CHEVRON_DOWN,
                .label = tr("More parts"),
                .tip = tr("Show all kinds of parts, and the zones"),
                .width = width,
                .height = 28}))
      all_kinds_for_ = part;
  }
  if (all) draw_frame_kinds(context);
  if (all && !drawing_.parts().empty() &&
      button(context.ui, "draw.zones",
             {.icon = ICON_LAYOUT_GRID,
              .label = drawing_.zoned() ? tr("Remove the zones") : tr("Spread over three zones"),
              .kind = ButtonKind::quiet,
              .height = 28}))
    context.ask(request::Draw{Ask::zones, kNone, kNone, drawing_.zoned() ? 0 : 1, {}});
  const std::string words =
      drawing_.parts().empty()
          ? tr("Begin with clients. The next part that you add is connected to them. The keys 1 to 9 add parts, too.")
      : part == kNone ? tr("Click a part to change or crash it. Drag it to move it, or drag its arrow to another part.")
      : drawing_.request() ? trf("New lines are only for {}.", drawing_.request()->path)
                           : trf("The next part connects to {}, or to the nearest part that fits.",
                                 stem_of_part(drawing_.parts()[part].name));
  paragraph(context.ui, context.fonts().regular12, context.colours().muted, words);
}

void DrawPanel::draw_part(const PanelContext& context, std::size_t part) {
  const DraftPart& p = drawing_.parts()[part];
  heading(context.ui, p.kind ? tr(p.kind->label) : std::string_view(p.role));
  const std::string stem(p.nodes.size() > 1 ? stem_of_part(p.name) : std::string_view(p.name));
  if (name_of_ != p.name) {
    name_of_ = p.name;
    query_.clear();
  }
  const ButtonLook remove{.icon = ICON_TRASH_2, .tip = tr("Remove it (Del)"), .kind = ButtonKind::danger};
  const float width = ImGui::GetContentRegionAvail().x - button_width(context.ui, remove) - kGap;
  if (const auto typed = fields_.text(context, "draw.name", tr("Name"), p.label.empty() ? stem : p.label, width))
    context.ask(request::Draw{Ask::rename, part, kNone, 0, *typed});
  ImGui::SameLine();
  if (button(context.ui, "draw.remove", remove)) context.ask(request::Draw{Ask::remove, part, kNone, 0, {}});
  const auto count = static_cast<std::int64_t>(p.nodes.size());
  if (const int step = stepper(context, "draw.count", tr("How many"), fmt::to_string(count), count > 1, count < 100))
    context.ask(request::Draw{Ask::count, part, kNone, count + step, {}});
  draw_settings(context);
  draw_part_tools(context, part);
  const ButtonLook connect{.icon = ICON_ROUTE,
                           .label = tr("Connect (L)"),
                           .tip = tr("Connect it to another part. You can also drag its arrow in the picture."),
                           .enabled = !drawing_.targets_of(part).empty()};
  if (button(context.ui, "draw.connect", connect)) drawing_.line_from = part;
  // A step to several shards or standbys has one timeout.
  for (std::size_t line = 0; line < p.lines.size(); ++line)
    if (line == 0 || !is_step(*p.lines[line].kind) || p.lines[line].options != p.lines[line - 1].options)
      draw_line(context, part, line);
}

void DrawPanel::draw_settings(const PanelContext& context) {
  text_field(context.ui, "draw.search", query_,
             {.kind = FieldKind::line, .hint = tr("Search all settings"), .height = 28});
  const NodeId node = std::get<NodeId>(context.selection.what);
  const auto choose = [&](const KnobGroup& group) {
    std::span<const resource::Use> uses;
    if (context.verdict.health) uses = context.verdict.health->resources;
    return query_.empty() ? main_settings(group, context.world().host(node).role_name, uses)
                          : find_settings(group, query_);
  };
  if (knobs_.draw_chosen(context, node, choose) == 0 && !query_.empty())
    paragraph(context.ui, context.fonts().regular12, context.colours().muted, tr("It has no such setting."));
}

void DrawPanel::draw_line(const PanelContext& context, std::size_t part, std::size_t number) {
  const DraftLine& line = drawing_.parts()[part].lines[number];
  const std::string id = fmt::format("draw.line{}", number);
  const auto ask = [&](Ask what, std::int64_t amount = 0, std::string text = {}) {
    context.ask(request::Draw{what, part, number, amount, std::move(text)});
  };
  separator(context.ui);
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const ButtonLook cut{.icon = ICON_X, .tip = tr("Remove this connection"), .kind = ButtonKind::quiet, .height = 28};
  const float side = line.place.empty() ? 0 : button_width(context.ui, cut);
  const float width = ImGui::GetContentRegionAvail().x;
  const float height = button_height(context.ui, cut);
  const std::string words = fmt::format("{}{}{} {}", line.route, line.route.empty() ? "" : ": ", tr(line.kind->verb),
                                        drawing_.parts()[line.to].name);
  draw_text_cut(*ImGui::GetWindowDrawList(), context.fonts().semibold14, {at.x, at.y + height / 2 - 9},
                width - side - 4, context.colours().text, words);
  context.ui.log.add(id, at, {at.x + width - side, at.y + height});
  ImGui::SetCursorScreenPos({at.x + width - side, at.y});
  if (line.place.empty())
    ImGui::Dummy({1, height});
  else if (button(context.ui, id + ".cut", cut))
    ask(Ask::disconnect);
  if (takes_routes(*line.kind) && !drawing_.requests().empty()) draw_route(context, id + ".route", part, number);
  if (line.timeout > Duration::zero())
    if (const int step = stepper(context, id + ".timeout", tr("timeout"), short_duration(line.timeout), true, true))
      ask(Ask::timeout, next_wait(line.timeout, step));
  if (line.attempts > 0)
    if (const int step = stepper(context, id + ".attempts", tr("attempts"), fmt::to_string(line.attempts),
                                 line.attempts > 1, line.attempts < kMostAttempts))
      ask(Ask::attempts, line.attempts + step);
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

#include "web/views/draw/panel_form.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <utility>

#include "core/text/plain_text.h"
#include "core/text/words.h"
#include "icons.h"
#include "web/base/widgets/text_fields.h"
#include "web/base/words.h"

namespace netsplit {
namespace {

constexpr float kFormRow = 28;

float step_button_width(const Ui& ui) { return ui.pressable(22); }
float value_field_width(const Ui& ui) { return ui.touch ? 96 : 72; }

/// 1, 2 ... 9, 10, 20 ...
double next_round_number(double value, int way) {
  if (value <= 0) return way > 0 ? 1 : 0;
  const double nudged = value * (1 + way * 1e-6);
  const double unit = std::pow(10.0, std::floor(std::log10(nudged)));
  return unit * (way > 0 ? std::ceil(nudged / unit) : std::floor(nudged / unit));
}

/// In one line, or else smaller in two.
void paint_form_label(const PanelContext& context, Rect room, ImU32 ink, std::string_view words) {
  ImDrawList& out = *ImGui::GetWindowDrawList();
  const float middle = std::round((room.min.y + room.max.y) / 2);
  if (text_width(context.fonts().regular14, words) <= room.width())
    return draw_text(out, context.fonts().regular14, {room.min.x, middle - 9}, ink, words);
  ImFont* font = context.fonts().regular12;
  const std::vector<std::string_view> lines = wrapped_lines(font, room.width(), words);
  draw_text_cut(out, font, {room.min.x, middle - (lines.size() > 1 ? 14.0f : 8.0f)}, room.width(), ink, lines.front());
  if (lines.size() > 1)
    draw_text_cut(out, font, {room.min.x, middle - 1}, room.width(), ink,
                  words.substr(static_cast<std::size_t>(lines[1].data() - words.data())));
}

}  // namespace

void PanelForm::begin_row(const PanelContext& context, const std::string& id, Label label, float control_width) {
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const ImVec2 size{std::max(8.0f, ImGui::GetContentRegionAvail().x - control_width), context.ui.pressable(kFormRow)};
  const Rect room{at, {at.x + size.x - 2, at.y + size.y}};
  ImU32 ink = context.colours().text;
  if (!label.help.empty()) {
    if (ImGui::InvisibleButton((id + ".help").c_str(), size)) explained_ = explained_ == id ? std::string() : id;
    if (ImGui::IsItemHovered()) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
    if (ImGui::IsItemHovered() || explained_ == id) ink = context.colours().accent;
    focus_ring(context.ui, room.min, room.max, Theme::kCorner);
  }
  paint_form_label(context, room, ink, label.words);
  context.ui.log.add("form." + std::string(label.words), room.min, room.max);
  ImGui::SetCursorScreenPos({at.x + size.x, at.y});
}

void PanelForm::end_row(const PanelContext& context, const std::string& id, Label label) const {
  if (refused_ == id) {
    small_print(context, refusal_);
    context.ui.log.add("refusal." + refusal_, ImGui::GetItemRectMin(), ImGui::GetItemRectMax());
  }
  if (explained_ != id || label.help.empty()) return;
  small_print(context, label.help);
  context.ui.log.add("help." + std::string(label.help), ImGui::GetItemRectMin(), ImGui::GetItemRectMax());
}

void PanelForm::refuse(std::string id, std::string_view typed, std::string_view expected) {
  refused_ = std::move(id);
  refusal_ = trf("Found {}, expected {}.", in_quotes(typed), expected);
}

std::optional<std::string> PanelForm::text(const PanelContext& context, const std::string& id, std::string_view hint,
                                           const std::string& value, float width, float height) {
  Field& field = fields_[id];
  if (field.source != value) {
    field = {value, value};
    if (refused_ == id) refused_.clear();
  }
  const bool is_complete = text_field(context.ui, id, field.typed,
                                      {.kind = FieldKind::value, .hint = hint, .width = width, .height = height});
  return is_complete && field.typed != value ? std::optional(std::exchange(field.typed, value)) : std::nullopt;
}

PanelForm::Stepped PanelForm::stepper(const PanelContext& context, const std::string& id, Label label,
                                      const std::string& value, bool less, bool more) {
  const float side = step_button_width(context.ui);
  const float field = value_field_width(context.ui);
  const auto press = [&](const char* name, const char* icon, bool enabled) {
    return button(context.ui, id + name,
                  {.icon = icon, .kind = ButtonKind::quiet, .enabled = enabled, .width = side, .height = kFormRow});
  };
  begin_row(context, id, label, 2 * side + field);
  const ImVec2 at = ImGui::GetCursorScreenPos();
  Stepped done;
  if (press(".less", ICON_MINUS, less)) done.step = -1;
  ImGui::SetCursorScreenPos({at.x + side, at.y});
  done.typed = text(context, id, label.words, value, field, kFormRow);
  context.ui.log.add(fmt::format("value.{}.{}", label.words, value), ImGui::GetItemRectMin(), ImGui::GetItemRectMax());
  ImGui::SetCursorScreenPos({at.x + side + field, at.y});
  if (press(".more", ICON_PLUS, more)) done.step = 1;
  if (done.typed) refused_.clear();
  end_row(context, id, label);
  return done;
}

std::optional<double> PanelForm::number(const PanelContext& context, const std::string& id, Label label, double value,
                                        std::string_view unit) {
  constexpr double kLargest = 1e6;
  const Stepped done =
      stepper(context, id, label, fmt::format("{:g}{}{}", value, unit.empty() ? "" : " ", unit), value > 0);
  if (done.step != 0) return std::min(next_round_number(value, done.step), kLargest);
  if (!done.typed) return std::nullopt;
  char* end = nullptr;
  const double read = std::strtod(done.typed->c_str(), &end);
  std::string rest = end;
  std::erase(rest, ' ');
  const bool is_number = end != done.typed->c_str() && (rest.empty() || rest == unit);
  double next = is_number ? read : -1;
  if (const auto size = parse_duration('1' + std::string(unit)), time = parse_duration(*done.typed); size && time)
    next = static_cast<double>(time->count()) / static_cast<double>(size->count());
  if (next >= 0 && next <= kLargest) return next;
  refuse(id, *done.typed, unit.empty() ? tr("a number from 0 to a million") : trf("a number in {}", unit));
  return std::nullopt;
}

std::optional<std::int64_t> PanelForm::count(const PanelContext& context, const std::string& id, Label label,
                                             std::int64_t value, std::int64_t most) {
  const Stepped done = stepper(context, id, label, fmt::to_string(value), value > 1, value < most);
  const std::int64_t next = done.typed ? parse_integer(trimmed(*done.typed)).value_or(0) : value + done.step;
  if (next >= 1 && next <= most) return next != value ? std::optional(next) : std::nullopt;
  if (done.typed) refuse(id, *done.typed, trf("a whole number from 1 to {}", most));
  return std::nullopt;
}

bool PanelForm::toggle(const PanelContext& context, const std::string& id, Label label, bool is_on) {
  constexpr ImVec2 kTrack{34, 20};
  const ImVec2 size{kTrack.x + 8, context.ui.pressable(kFormRow)};
  begin_row(context, id, label, size.x);
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const bool is_pressed = ImGui::InvisibleButton(id.c_str(), size);
  const Palette& p = context.colours();
  const ImVec2 min{at.x + 6, at.y + (size.y - kTrack.y) / 2};
  const ImVec2 max{min.x + kTrack.x, min.y + kTrack.y};
  const float radius = kTrack.y / 2;
  ImDrawList& out = *ImGui::GetWindowDrawList();
  out.AddRectFilled(min, max, is_on ? p.accent : p.hovered, radius);
  if (!is_on) out.AddRect(min, max, p.muted, radius);
  out.AddCircleFilled({is_on ? max.x - radius : min.x + radius, min.y + radius}, radius - 4,
                      is_on ? p.on_accent : p.muted);
  focus_ring(context.ui, min, max, radius);
  context.ui.log.add(id, at, {at.x + size.x, at.y + size.y});
  end_row(context, id, label);
  return is_pressed;
}

bool PanelForm::menu(const PanelContext& context, const std::string& id, Label label, std::string_view value) {
  const float width = 2 * step_button_width(context.ui) + value_field_width(context.ui);
  begin_row(context, id, label, width);
  if (button(context.ui, id, {.icon = ICON_CHEVRON_DOWN, .label = value, .width = width, .height = kFormRow}))
    ImGui::OpenPopup(id.c_str());
  const ImVec2 below{ImGui::GetItemRectMin().x, ImGui::GetItemRectMax().y + 2};
  end_row(context, id, label);
  if (!ImGui::IsPopupOpen(id.c_str())) return false;
  // Near the lower or the right edge, the menu has to find its own place.
  const ImVec2 screen = ImGui::GetIO().DisplaySize;
  if (!context.phone && below.y < 0.7f * screen.y) ImGui::SetNextWindowPos(below);
  return begin_choices(id);
}

}  // namespace netsplit

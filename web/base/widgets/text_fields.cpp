#include "web/base/widgets/text_fields.h"

#include <algorithm>
#include <cfloat>
#include <map>
#include <tuple>
#include <utility>

#include "imgui_internal.h"
#include "imgui_stdlib.h"
#include "web/base/text/fallback_glyphs.h"

namespace netsplit {
namespace {

struct Fields {
  bool of_platform = false;
  std::vector<PlacedField> placed;
  std::map<std::string, std::string> typed;
  std::map<std::string, std::pair<std::size_t, FieldKey>> pressed;  ///< the caret and the key
};
Fields& fields() {
  static Fields all;
  return all;
}

bool overlaps_window(const char* name, ImVec2 min, ImVec2 max) {
  const ImGuiWindow* window = ImGui::FindWindowByName(name);
  return window && window->WasActive && window->Rect().Overlaps({min, max});
}

/// True if the box is neither scrolled out of sight nor covered by a menu, a sheet or a notice.
bool is_free(ImVec2 min, ImVec2 max) {
  const ImGuiContext& g = *ImGui::GetCurrentContext();
  const ImGuiWindow* window = ImGui::GetCurrentWindow();
  const ImRect& clip = window->ClipRect;
  if (min.x < clip.Min.x || min.y < clip.Min.y || max.x > clip.Max.x || max.y > clip.Max.y) return false;
  if (!g.OpenPopupStack.empty()) return g.OpenPopupStack.back().Window == window->RootWindow;
  return !overlaps_window("notice", min, max);
}

bool take_typed(const std::string& id, std::string& text) {
  const auto typed = fields().typed.find(id);
  if (typed == fields().typed.end()) return false;
  text = std::move(typed->second);
  fields().typed.erase(typed);
  const bool entered = text.ends_with('\n');
  if (entered) text.pop_back();
  return entered;
}

constexpr float kInset = 10;

/// Dear ImGui's own field, for platforms that have none.
bool input_text(const Ui& ui, const std::string& id, std::string& text, const TextFieldLook& look, ImFont* font,
                ImGuiInputTextFlags flags, ImGuiInputTextCallback callback = nullptr, void* user = nullptr) {
  // The sheet may have the focus while the field is in its child window.
  if (look.takes_keyboard) ImGui::FocusWindow(ImGui::GetCurrentWindow());
  if (look.takes_keyboard) ImGui::SetKeyboardFocusHere();
  ImGui::PushFont(font);
  ImGui::PushStyleVar(ImGuiStyleVar_FramePadding,
                      ImVec2{kInset, (ui.pressable(look.height) - ImGui::GetFontSize()) / 2});
  ImGui::PushStyleVar(ImGuiStyleVar_FrameRounding, Theme::kCorner);
  ImGui::SetNextItemWidth(look.width > 0 ? look.width : ImGui::GetContentRegionAvail().x);
  fallback_glyphs().prepared(ImGui::GetFont(), text);
  const bool entered = ImGui::InputTextWithHint(("##" + id).c_str(), std::string(look.hint).c_str(), &text,
                                                ImGuiInputTextFlags_EnterReturnsTrue | flags, callback, user);
  ImGui::PopStyleVar(2);
  ImGui::PopFont();
  focus_ring(ui, ImGui::GetItemRectMin(), ImGui::GetItemRectMax(), Theme::kCorner);
  ui.log.add(id, ImGui::GetItemRectMin(), ImGui::GetItemRectMax());
  return entered;
}

/// Draws the frame, and places the platform's field in it. `field` needs no place, hint or ink. True after Enter.
bool frame_field(const Ui& ui, PlacedField field, std::string& text, const TextFieldLook& look, ImFont* font) {
  const float height = ui.pressable(look.height);
  const float width = look.width > 0 ? look.width : ImGui::GetContentRegionAvail().x;
  const ImVec2 min = ImGui::GetCursorScreenPos();
  const ImVec2 max{min.x + width, min.y + height};
  if (field.kind == FieldKind::form || field.kind == FieldKind::query) {
    ImGui::InvisibleButton(field.id.c_str(), {width, height});  // so that Tab stops here
    if (look.takes_keyboard) point_keyboard_here();
    field.focused |= ImGui::IsItemFocused() && (ImGui::GetIO().ConfigFlags & ImGuiConfigFlags_NavEnableKeyboard);
    focus_ring(ui, min, max, Theme::kCorner);
  } else {
    ImGui::Dummy({width, height});
  }
  const Palette& p = ui.theme.colours;
  ImDrawList& out = *ImGui::GetWindowDrawList();
  out.AddRectFilled(min, max, p.background, Theme::kCorner);
  out.AddRect(min, max, p.hairline, Theme::kCorner);
  ui.log.add(field.id, min, max);
  const bool entered = take_typed(field.id, text);
  field.min = {min.x + kInset, min.y + 1};
  field.max = {max.x - 1, max.y - 1};
  // The platform draws the hint above the picture, and so above a tooltip.
  if (!overlaps_window("##Tooltip_00", min, max)) field.hint = look.hint;
  field.ink = p.text;
  if (!place_field(std::move(field), text))
    draw_text_cut(out, font, {min.x + kInset, (min.y + max.y) / 2 - 9}, width - 2 * kInset,
                  text.empty() ? p.muted : p.text, text.empty() ? look.hint : text);
  return entered;
}

/// What passes between a completing field and Dear ImGui's callback.
struct Editing {
  CompletedText& typed;
  std::string wanted;  ///< the text, if the program has replaced it
  FieldKey key = FieldKey::none;
};

int follow_editing(ImGuiInputTextCallbackData* data) {
  Editing& editing = *static_cast<Editing*>(data->UserData);
  if (std::exchange(editing.typed.replaced, false)) {
    data->DeleteChars(0, data->BufTextLen);
    data->InsertChars(0, editing.wanted.c_str());
    data->SelectionStart = data->SelectionEnd = data->CursorPos = static_cast<int>(editing.typed.caret);
  }
  editing.typed.caret = static_cast<std::size_t>(data->CursorPos);
  if (data->EventFlag == ImGuiInputTextFlags_CallbackCompletion) editing.key = FieldKey::tab;
  if (data->EventFlag == ImGuiInputTextFlags_CallbackHistory)
    editing.key = data->EventKey == ImGuiKey_UpArrow ? FieldKey::up : FieldKey::down;
  return 0;
}

FieldKey completing_input(const Ui& ui, const std::string& id, CompletedText& typed, TextFieldLook look) {
  const bool active = ImGui::GetActiveID() == ImGui::GetID(("##" + id).c_str());
  look.takes_keyboard = typed.replaced && !active;
  Editing editing{typed, typed.text};
  const ImGuiInputTextFlags flags = ImGuiInputTextFlags_CallbackAlways | ImGuiInputTextFlags_CallbackHistory |
                                    (typed.offers ? ImGuiInputTextFlags_CallbackCompletion : 0);
  const bool entered = input_text(ui, id, typed.text, look, ui.theme.fonts.mono14, flags, follow_editing, &editing);
  // A field that has just lost the focus writes its old text back.
  if (typed.replaced) typed.text = editing.wanted;
  if (typed.offers && ImGui::IsItemActive()) ImGui::SetKeyOwner(ImGuiKey_Tab, ImGui::GetItemID());
  if (active && ImGui::IsKeyPressed(ImGuiKey_Escape, false)) return FieldKey::escape;
  return entered ? FieldKey::enter : editing.key;
}

}  // namespace

bool place_field(PlacedField field, std::string& text) {
  if (!fields().of_platform) return false;
  take_typed(field.id, text);
  if (!is_free(field.min, field.max)) return false;
  field.text = text;
  fields().placed.push_back(std::move(field));
  return true;
}

bool text_field(const Ui& ui, const std::string& id, std::string& text, const TextFieldLook& look) {
  ImFont* font = look.kind == FieldKind::number ? ui.theme.fonts.mono14 : ui.theme.fonts.regular14;
  if (!fields().of_platform && look.kind == FieldKind::value)
    return input_text(ui, id, text, look, font, ImGuiInputTextFlags_AutoSelectAll) ||
           ImGui::IsItemDeactivatedAfterEdit();
  if (!fields().of_platform) return input_text(ui, id, text, look, font, 0);
  const bool entered = frame_field(ui, {.id = id, .kind = look.kind}, text, look, font);
  const bool chooses = look.kind == FieldKind::command && ImGui::IsKeyPressed(ImGuiKey_Enter, false);
  return entered || chooses;
}

FieldKey completing_field(const Ui& ui, const std::string& id, CompletedText& typed, const TextFieldLook& look) {
  if (!fields().of_platform) return completing_input(ui, id, typed, look);
  FieldKey key = FieldKey::none;
  if (const auto pressed = fields().pressed.extract(id)) std::tie(typed.caret, key) = pressed.mapped();
  const bool replaced = std::exchange(typed.replaced, false);
  frame_field(ui,
              {.id = id, .kind = FieldKind::query, .focused = replaced, .caret = typed.caret, .offers = typed.offers},
              typed.text, look, ui.theme.fonts.regular14);
  typed.caret = std::min(typed.caret, typed.text.size());
  return key;
}

void leave_enter_to_fields() {
  ImGuiContext& g = *ImGui::GetCurrentContext();
  if (fields().of_platform && ImGui::IsKeyDown(ImGuiKey_Enter))
    g.NavActivateId = g.NavActivateDownId = g.NavActivatePressedId = 0;
}

void use_platform_fields(bool has_some) {
  fields() = {.of_platform = has_some, .placed = {}, .typed = {}, .pressed = {}};
}
std::vector<PlacedField> take_placed_fields() { return std::exchange(fields().placed, {}); }
void type_into_field(const std::string& id, std::string_view text) { fields().typed[id] = text; }

void press_in_field(const std::string& id, std::size_t caret, FieldKey key) {
  auto& pressed = fields().pressed[id];
  // Typing has gone on since a Tab, whose completion would now be for another word.
  if (pressed.second == FieldKey::tab && pressed.first != caret) pressed.second = FieldKey::none;
  pressed.first = caret;
  if (key != FieldKey::none) pressed.second = key;  // The caret may move again before the next frame.
}

}  // namespace netsplit

#include "web/views/panels/inspector_variables.h"

#include <fmt/format.h>
#include <imgui_internal.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "core/protocols/own_variables.h"
#include "icons.h"
#include "web/base/words.h"

namespace netsplit {
namespace {

/// Only what is unfolded is read from the script.
class VariableTree {
 public:
  VariableTree(const PanelContext& context, const Role& role) : context_(context), role_(role) {}

  /// A value without members unfolds to its text, which the row may have cut.
  void draw(const script::Variable& variable, std::uint32_t position, const std::string& id, bool changed = false) {
    ImGui::PushID(static_cast<int>(position));
    path_.push_back(position);
    if (row(variable, id, changed)) {
      ImGui::Indent(kLevelIndent);
      if (!variable.has_members)
        paragraph(context_.ui, context_.fonts().mono14, context_.colours().text, variable.value);
      else if (path_.size() > kMostLevels)
        paragraph(context_.ui, context_.fonts().regular12, context_.colours().muted,
                  trf("Only {} levels unfold.", kMostLevels));
      else
        draw_members(0, script_members(role_, path_, 0, 0).total, id);
      ImGui::Unindent(kLevelIndent);
    }
    path_.pop_back();
    ImGui::PopID();
  }

 private:
  static constexpr std::size_t kMostLevels = 8;
  static constexpr std::uint32_t kMembersAGroup = 100;
  static constexpr float kLevelIndent = 10;
  static constexpr float kRowHeight = 22;
  static constexpr float kChevronWidth = 14;

  void draw_members(std::uint32_t first, std::uint32_t end, const std::string& id) {
    if (end - first > kMembersAGroup) return draw_groups(first, end, id);
    const script::Members members = script_members(role_, path_, first, end);
    for (const script::Variable& member : members.selected) draw(member, first++, id + '/' + member.name);
  }

  /// A group's id leaves out its end, so the last one stays unfolded while it grows.
  void draw_groups(std::uint32_t first, std::uint32_t end, const std::string& id) {
    std::uint32_t size = kMembersAGroup;
    while ((end - first - 1) / size >= kMembersAGroup) size *= kMembersAGroup;
    for (std::uint32_t from = first; from < end; from += size) {
      const std::uint32_t to = std::min(from + size, end);
      if (!row({fmt::format("{} … {}", from, to - 1), {}, true}, fmt::format("{}/{}+{}", id, from, size), false))
        continue;
      ImGui::Indent(kLevelIndent);
      draw_members(from, to, id);
      ImGui::Unindent(kLevelIndent);
    }
  }

  /// Returns whether it is unfolded. Every row takes the focus, so that the arrow keys scroll through a long list.
  bool row(const script::Variable& variable, const std::string& id, bool changed) const {
    const ImVec2 size{std::max(1.0f, ImGui::GetContentRegionAvail().x), context_.ui.pressable(kRowHeight)};
    const ImGuiID key = ImHashData(id.data(), id.size());
    const bool was_open = ImGui::GetStateStorage()->GetBool(key);
    bool is_open = was_open != ImGui::InvisibleButton(id.c_str(), size);
    if (ImGui::IsItemFocused() && (ImGui::GetIO().ConfigFlags & ImGuiConfigFlags_NavEnableKeyboard))
      for (const ImGuiKey arrow : {ImGuiKey_LeftArrow, ImGuiKey_RightArrow}) {
        if (!ImGui::IsKeyPressed(arrow)) continue;
        is_open = arrow == ImGuiKey_RightArrow;
        ImGui::NavMoveRequestCancel();
      }
    if (is_open != was_open) ImGui::GetStateStorage()->SetBool(key, is_open);
    context_.ui.log.add(id, ImGui::GetItemRectMin(), ImGui::GetItemRectMax());
    if (ImGui::IsItemVisible()) paint_row(variable, is_open, changed);
    return is_open;
  }

  void paint_row(const script::Variable& variable, bool is_open, bool changed) const {
    const ImVec2 min = ImGui::GetItemRectMin();
    const ImVec2 max = ImGui::GetItemRectMax();
    const float middle = (min.y + max.y) / 2;
    const Palette& colours = context_.colours();
    const auto& fonts = context_.fonts();
    ImDrawList& out = *ImGui::GetWindowDrawList();
    if (changed || ImGui::IsItemHovered())
      out.AddRectFilled({min.x - 8, min.y}, {max.x + 8, max.y}, changed ? colours.accent_soft : colours.hovered, 4);
    if (changed) out.AddRectFilled({min.x - 8, min.y}, {min.x - 5, max.y}, colours.accent, 2);
    focus_ring(context_.ui, {min.x - 4, min.y}, {max.x + 4, max.y}, 4);
    if (variable.has_members)
      draw_icon(out, fonts.icon16, {min.x + 4, middle}, colours.muted,
                is_open ? ICON_CHEVRON_DOWN : ICON_CHEVRON_RIGHT);

    const float left = min.x + kChevronWidth;
    const float value_width = text_width(fonts.mono14, variable.value);
    const float name_room = std::max((max.x - left) / 2, max.x - left - value_width - 12);
    const float name_width = std::min(text_width(fonts.regular14, variable.name), name_room);
    const float room = max.x - left - name_width - 12;
    bool cut = draw_text_cut(out, fonts.regular14, {left, middle - 8}, name_width + 1, colours.muted, variable.name);
    cut |= draw_text_cut(out, fonts.mono14, {max.x - std::min(value_width, room), middle - 9}, room + 1, colours.text,
                         variable.value);
    if (cut && !is_open) tooltip(context_.ui, variable.name + ": " + variable.value);
  }

  const PanelContext& context_;
  const Role& role_;
  std::vector<std::uint32_t> path_;  ///< To the value that is being drawn.
};

}  // namespace

bool draw_unfolding_variable(const PanelContext& context, NodeId id, const Described& item) {
  if (item.kind != Described::Kind::field) return false;
  const Role& role = context.world().role(id);
  const auto variables = script_variables(role);
  const auto found = std::find_if(variables.begin(), variables.end(), [&](const script::Variable& variable) {
    return variable.has_members && variable.name == item.name && variable.value == item.text;
  });
  if (found == variables.end()) return false;
  VariableTree(context, role)
      .draw(*found, static_cast<std::uint32_t>(found - variables.begin()), "variable." + item.name, item.changed);
  return true;
}

}  // namespace netsplit

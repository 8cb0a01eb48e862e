// Two states side by side, and their differences.
#include <fmt/format.h>

#include <algorithm>

#include "icons.h"
#include "web/base/format.h"
#include "web/base/words.h"
#include "web/model/nodes/shown_node.h"
#include "web/views/state/state.h"
#include "web/views/state/switch_row.h"

namespace netsplit {
namespace {

constexpr float kAroundTable = 16;
constexpr float kChoices = 84;  ///< x of the choices, beside "Compare" and "with"
constexpr float kTableLabels = 200;
constexpr float kTableRow = 22;

}  // namespace

void StateView::pin(const PanelContext& context) {
  pinned_ = context.world();
  other_ = {Other::Kind::moment, left_, 0};
}

std::string StateView::other_name(const PanelContext& context) const {
  std::string name = node_name(context.world(), other_.kind == Other::Kind::node ? other_.node : left_);
  if (other_.kind == Other::Kind::moment && pinned_) return name + tr(" at ") + format_moment(pinned_->now());
  if (other_.kind == Other::Kind::future) return name + tr(" in the other future");
  return name;
}

/// The world being compared with; null while it is still being simulated.
const World* StateView::other_world(const PanelContext& context) {
  if (other_.kind == Other::Kind::moment) return pinned_ ? &*pinned_ : nullptr;
  if (other_.kind == Other::Kind::node) return &context.world();
  const auto& branches = context.timeline.branches();
  if (other_.branch >= branches.size()) return nullptr;
  const Timeline::Branch& branch = branches[other_.branch];
  future_.want(context.scenario, branch.commands, std::min(branch.reached, context.world().now()));
  if (!future_.go_on()) context.ask(request::Work{});
  return future_.world();
}

void StateView::draw_left_choices(const PanelContext& context) {
  const World& world = context.world();
  SwitchRow choices(context, tr("Compare"), kChoices);
  for (std::size_t n = 0; n < std::min<std::size_t>(world.nodes(), 48); ++n) {
    const std::string name = node_name(world, node_id(n));
    if (choices.add("compare.left." + name, name, left_ == node_id(n))) left_ = node_id(n);
  }
}

void StateView::draw_right_choices(const PanelContext& context) {
  const World& world = context.world();
  SwitchRow choices(context, "with", kChoices);
  for (std::size_t n = 0; n < std::min<std::size_t>(world.nodes(), 48); ++n) {
    if (node_id(n) == left_) continue;
    const std::string name = node_name(world, node_id(n));
    const Other other{Other::Kind::node, node_id(n), 0};
    if (choices.add("compare.right." + name, name, other_ == other)) other_ = other;
  }
  if (pinned_) {
    const std::string label = tr("itself at ") + format_moment(pinned_->now());
    if (choices.add("compare.moment", label, other_.kind == Other::Kind::moment))
      other_ = {Other::Kind::moment, left_, 0};
  }
  for (std::size_t i = 0; i < context.timeline.branches().size(); ++i) {
    const std::string label =
        tr("itself in the earlier run, left at ") + format_moment(context.timeline.branches()[i].cut_at);
    const bool chosen = other_.kind == Other::Kind::future && other_.branch == i;
    if (choices.add(fmt::format("compare.future.{}", i), label, chosen)) other_ = {Other::Kind::future, left_, i};
  }
  const ButtonLook keep{.icon = ICON_PIN,
                        .label = tr("Keep this moment"),
                        .tip = tr("Then go to another moment to compare the node with how it is now"),
                        .height = 28};
  if (choices.add("compare.pin", keep)) pin(context);
}

void StateView::draw_choices(const PanelContext& context) {
  const World& world = context.world();
  if (index_of(left_) >= world.nodes()) left_ = node_id(0);
  const bool gone = other_.kind == Other::Kind::future && other_.branch >= context.timeline.branches().size();
  if (gone || (other_.kind == Other::Kind::node && (other_.node == kNobody || other_.node == left_)))
    other_ = {Other::Kind::node, node_id(left_ == node_id(0) && world.nodes() > 1 ? 1 : 0), 0};
  ImGui::Dummy({0, 4});
  draw_left_choices(context);
  draw_right_choices(context);
}

/// One line per difference: the field and its two values.
void StateView::draw_differences(const PanelContext& context, const World& other) {
  const NodeId right_node = other_.kind == Other::Kind::node ? other_.node : left_;
  const DescribedNode left = shown_node(context.world(), left_);
  const DescribedNode right = shown_node(other, right_node);
  const StateComparison both = netsplit::compare(left.role, right.role);
  const std::string here = node_name(context.world(), left_);
  const std::string there = other_name(context);
  ImGui::Dummy({0, 6});
  ImGui::SetCursorPosX(kAroundTable);
  const std::size_t count = both.count();
  paragraph(context.ui, context.fonts().semibold17, context.colours().text,
            count == 0 ? trf("{} and {} do not differ", here, there)
                       : trf("{} {} between {} and {}", format_count(count), count == 1 ? "difference" : "differences",
                             here, there));
  const float room = ImGui::GetContentRegionAvail().x - 2 * kAroundTable;
  for (const LogComparison& log : both.logs)
    for (const std::string& sentence : netsplit::tell(log, here, there)) {
      ImGui::SetCursorPosX(kAroundTable);
      paragraph(context.ui, context.fonts().regular14, context.ui.theme.tone(Tone::bad), sentence);
    }
  draw_log_pairs(context, other, right_node);
  ImDrawList& out = *ImGui::GetWindowDrawList();
  const float labels = std::min(kTableLabels, room * 0.34f);
  const float column = (room - labels) / 2;
  const auto line = [&](std::string_view name, std::string_view a, std::string_view b, bool head) {
    const ImVec2 at{ImGui::GetCursorScreenPos().x + kAroundTable, ImGui::GetCursorScreenPos().y};
    ImGui::Dummy({room, kTableRow});
    if (!head) out.AddRectFilled(at, {at.x + room, at.y + 1}, faded(context.colours().hairline, 0.6f));
    ImFont* font = head ? context.fonts().semibold14 : context.fonts().mono12;
    const float y = at.y + (head ? 2.0f : 4.0f);
    const auto value = [&](std::string_view text) { return text.empty() ? std::string_view("\xe2\x80\x93") : text; };
    draw_text_cut(out, context.fonts().regular14, {at.x, at.y + 2}, labels - 8, context.colours().muted, name);
    draw_text_cut(out, font, {at.x + labels, y}, column - 8, context.colours().text, value(a));
    draw_text_cut(out, font, {at.x + labels + column, y}, column - 8, context.colours().text, value(b));
  };
  if (!both.fields.empty()) line("", here, there, true);
  for (const Difference& d : both.fields) line(title_case(d.path), d.left, d.right, false);
  ImGui::Dummy({0, 8});
}

void StateView::draw_compare(const PanelContext& context) {
  draw_choices(context);
  const World* other = other_world(context);
  if (!other) {
    ImGui::Dummy({0, 8});
    ImGui::SetCursorPosX(kAroundTable);
    return paragraph(context.ui, context.fonts().regular14, context.colours().muted,
                     trf("The other future is being simulated: {:.0f} %", future_.progress() * 100));
  }
  draw_differences(context, *other);
}

}  // namespace netsplit

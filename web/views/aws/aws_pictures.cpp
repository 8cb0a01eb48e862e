// Draws the tree, and the chain of hops.
#include <algorithm>
#include <cmath>
#include <utility>

#include "icons.h"
#include "imgui_internal.h"
#include "web/base/widgets/text_fields.h"
#include "web/base/words.h"
#include "web/views/aws/aws_view.h"
#include "web/views/diagram/canvas.h"
#include "web/views/mesh/mesh_view.h"

namespace netsplit {
namespace {

using aws_view::ShownHop;

constexpr std::size_t kLeastItemsToSearch = 60;
constexpr float kRowHeight = 24;
constexpr float kBandHeight = 18;  ///< Of a VPC's name, and of a subnet's.
constexpr float kHopHeight = 40;
constexpr float kHopGap = 20;

Rect rect_of(const Box& box) { return {{box.min.x, box.min.y}, {box.max.x, box.max.y}}; }

/// The room for one line of text.
Box line_between(float left, float right, float middle) { return {{left, middle - 8}, {right, middle + 8}}; }

/// Returns where the next mark ends.
float paint_mark(diagram::Canvas& canvas, const aws_view::Mark& mark, const char* icon, Point right) {
  if (mark.text.empty()) return right.x;
  const ImU32 ink = mark.tone == Tone::plain ? canvas.colours().muted : canvas.tone(mark.tone);
  const Box text = canvas.text(right, mark.text, {ink, 12, icon != nullptr, diagram::Type::Align::right});
  if (icon) canvas.icon({text.min.x - 11, right.y}, 16, ink, icon);
  return text.min.x - (icon ? 27.0f : 8.0f);
}

/// Frames each stretch of hops in one line that are in the same VPC, or in the same subnet.
void paint_bands(diagram::Canvas& canvas, const std::vector<ShownHop>& hops, const std::vector<Box>& boxes,
                 bool of_subnets) {
  const Palette& colours = canvas.colours();
  const auto name = [&](std::size_t i) -> const std::string& { return of_subnets ? hops[i].subnet : hops[i].vpc; };
  for (std::size_t first = 0, last = 0; first < hops.size(); first = ++last) {
    while (last + 1 < hops.size() && name(last + 1) == name(first) && boxes[last + 1].min.y == boxes[first].min.y)
      ++last;
    if (name(first).empty()) continue;
    Box band = boxes[first].joined(boxes[last]).grown(of_subnets ? 3 : 6);
    band.min.y = boxes[first].min.y - kBandHeight * (of_subnets ? 1.0f : 2.0f);
    canvas.box(band, {of_subnets ? colours.zone_fill : colours.region_fill, colours.region_line, 1});
    canvas.name_in(line_between(band.min.x + 6, band.max.x - 6, band.min.y + kBandHeight / 2),
                   of_subnets ? name(first) : trf("VPC {}", name(first)), {colours.muted, 12});
  }
}

void paint_hop(diagram::Canvas& canvas, const ShownHop& hop, const Box& box, bool is_last) {
  const bool passes = hop.tone == Tone::good;
  const ImU32 ink = passes ? canvas.colours().muted : canvas.tone(hop.tone);
  const float middle = box.centre().y;
  const auto line = [&](float y) { return line_between(box.min.x + 6, box.max.x - 4, y); };
  const ImU32 soft = canvas.colours().tones_soft[static_cast<std::size_t>(hop.tone)];
  canvas.box(box, passes ? diagram::Paint{0, canvas.colours().faint, 1} : diagram::Paint{soft, ink, 2});
  canvas.name_in(line(hop.name.empty() ? middle : middle - 8), hop.kind, {ink, 12});
  canvas.name_in(line(middle + 8), hop.name, {0, 12, true});
  const char* const icon = hop.tone == Tone::bad ? ICON_X
                           : !passes             ? ICON_CIRCLE_HELP
                           : is_last             ? ICON_CHECK
                                                 : ICON_CHEVRON_RIGHT;
  canvas.icon({box.max.x + kHopGap / 2, middle}, 16, canvas.tone(hop.tone), icon);
}

}  // namespace

void AwsView::draw_row(const PanelContext& context, std::size_t item) {
  // By TreeItem::Kind.
  constexpr const char* kIcons[] = {ICON_NETWORK,     ICON_FOLDER_OPEN, ICON_BOX,   ICON_PIN,
                                    ICON_LAYOUT_GRID, ICON_LAYERS,      ICON_SPLIT, ICON_SERVER,
                                    ICON_USER,        ICON_SCROLL_TEXT, ICON_LIST};
  const aws::TreeItem& shown = tree_.tree()[item];
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const Rect row{at,
                 {at.x + std::max(1.0f, ImGui::GetContentRegionAvail().x), at.y + context.ui.pressable(kRowHeight)}};
  const float x = at.x + std::min(row.width() / 3, static_cast<float>(shown.depth) * (is_narrow_ ? 9.0f : 16.0f));
  const float middle = (row.min.y + row.max.y) / 2;
  const bool folds = tree_.holds_others(item);
  const Rect handle{row.min, {x + (context.ui.touch ? 38.0f : 20.0f), row.max.y}};

  ImGui::PushTabStop(item == current_);
  const bool pressed = mesh_view::offer_box(context, "aws.item." + shown.key, row, tree_.selected() == item);
  ImGui::PopTabStop();
  if (folds) context.ui.log.add("aws.fold." + shown.key, {x, row.min.y}, {x + 18, row.max.y});
  if (ImGui::IsItemFocused() && ImGui::GetIO().NavVisible) {
    current_ = item;
    const bool closes = ImGui::IsKeyPressed(ImGuiKey_LeftArrow);
    if (folds && (closes || ImGui::IsKeyPressed(ImGuiKey_RightArrow)) && closes != tree_.is_folded(item)) {
      tree_.fold(item, closes);
      ImGui::NavMoveRequestCancel();
    }
  }
  if (pressed && folds && ImGui::IsMouseReleased(0) && ImGui::GetIO().MouseClickedPos[0].x < handle.max.x) {
    tree_.fold(item, !tree_.is_folded(item));
  } else if (pressed) {
    tree_.select(moment_, tree_.selected() == item && !is_narrow_ ? std::nullopt : std::optional(item));
    current_ = item;
    shows_radius_ = stale_ = true;
    takes_keyboard_ = is_narrow_;
  }

  diagram::Meaning meaning;
  diagram::Canvas canvas(*ImGui::GetWindowDrawList(), context.ui.theme, {{at.x, at.y}, {row.max.x, row.max.y}},
                         meaning);
  const Fonts& fonts = context.fonts();
  const Palette& colours = context.colours();
  if (folds)
    canvas.icon({x + 9, middle}, 16, colours.muted, tree_.is_folded(item) ? ICON_CHEVRON_RIGHT : ICON_CHEVRON_DOWN);
  canvas.icon({x + 28, middle}, 16, colours.muted, kIcons[static_cast<std::size_t>(shown.kind)]);
  const aws_view::Mark impact = tree_.impact_of(item);
  const aws_view::Mark state = tree_.state_of(moment_, item);
  float right = row.max.x - 4;
  if (shown.scope && !(is_narrow_ && !impact.text.empty() && !state.text.empty()))
    right = paint_mark(canvas, {std::string(aws::name_of(*shown.scope))}, nullptr, {right, middle});
  right = paint_mark(canvas, state, ICON_POWER_OFF, {right, middle});
  right = paint_mark(canvas, impact, impact.tone == Tone::bad ? ICON_FLAME : ICON_TARGET, {right, middle});
  const float left = x + 42;
  canvas.name_in(line_between(left, right, middle), shown.name);
  if (const float after = left + canvas.width_of(shown.name, {}) + 8; right - after > 32)
    canvas.name_in(line_between(after, right, middle),
                   shown.detail.empty() ? shown.title : shown.title + ", " + shown.detail, {colours.muted, 12});
  if (!begin_tooltip(context.ui)) return;
  paragraph(context.ui, fonts.regular14, colours.text, tree_.sentence_of(moment_, item));
  if (tree_.selected()) paragraph(context.ui, fonts.regular14, colours.muted, tree_.radius().impacts[item].reason);
  end_tooltip();
}

void AwsView::draw_tree(const PanelContext& context) {
  if (tree_.tree().size() >= kLeastItemsToSearch) {
    const std::string before = filter_;
    text_field(context.ui, "aws.find", filter_,
               {.kind = FieldKind::form, .hint = tr("Find a name or an id"), .height = 28});
    if (filter_ != before) tree_.filter(filter_);
  }
  const std::vector<std::size_t> rows = tree_.rows();  // A press may fold some away.
  if (rows.empty())
    return paragraph(context.ui, context.fonts().regular14, context.colours().muted, tr("Nothing is here."));
  const auto current = std::lower_bound(rows.begin(), rows.end() - 1, current_);
  current_ = *current;
  const int index = static_cast<int>(current - rows.begin());
  const float height = context.ui.pressable(kRowHeight);
  if (std::exchange(scrolls_there_, false))
    ImGui::SetScrollY(std::max(0.0f, height * static_cast<float>(index) - ImGui::GetWindowHeight() / 3));
  ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, ImVec2{0, 0});
  ImGuiListClipper clipper;
  clipper.Begin(static_cast<int>(rows.size()), height);
  clipper.IncludeItemByIndex(index);
  while (clipper.Step())
    for (int i = clipper.DisplayStart; i < clipper.DisplayEnd; ++i)
      draw_row(context, rows[static_cast<std::size_t>(i)]);
  ImGui::PopStyleVar();
  if (rows != tree_.rows()) context.ask(request::Work{});
}

void AwsView::draw_hops(const PanelContext& context, const char* id, const char* title,
                        const std::vector<ShownHop>& hops) {
  if (hops.empty()) return;
  paragraph(context.ui, context.fonts().semibold12, context.colours().muted, title);
  const ImVec2 origin = ImGui::GetCursorScreenPos();
  const float room = ImGui::GetContentRegionAvail().x;
  std::vector<Box> boxes;
  Point at{origin.x + 6, origin.y + 2 * kBandHeight};
  for (const ShownHop& hop : hops) {
    const float text =
        std::max(text_width(context.fonts().regular12, hop.kind), text_width(context.fonts().semibold12, hop.name));
    const float width = std::clamp(std::ceil(text) + 13, 64.0f, 150.0f);
    if (!boxes.empty() && at.x + width + kHopGap > origin.x + room)
      at = {origin.x + 6, at.y + kHopHeight + 2 * kBandHeight + 12};
    boxes.push_back({at, {at.x + width, at.y + kHopHeight}});
    at.x += width + kHopGap;
  }
  diagram::Meaning meaning;
  const Box all{{origin.x, origin.y}, {origin.x + room, at.y + kHopHeight + 6}};
  diagram::Canvas canvas(*ImGui::GetWindowDrawList(), context.ui.theme, all, meaning);
  for (const bool of_subnets : {false, true}) paint_bands(canvas, hops, boxes, of_subnets);
  const ShownHop* opened = nullptr;
  for (std::size_t i = 0; i < hops.size(); ++i) {
    const std::string name = fmt::format("aws.{}.{}", id, i);
    if (mesh_view::offer_box(context, name, rect_of(boxes[i]), name == open_hop_))
      open_hop_ = name == open_hop_ ? "" : name;
    tooltip(context.ui, hops[i].text);
    paint_hop(canvas, hops[i], boxes[i], i + 1 == hops.size());
    if (name == open_hop_) opened = &hops[i];
  }
  ImGui::SetCursorScreenPos({origin.x, at.y + kHopHeight});
  ImGui::Dummy({1, 6});
  if (opened) paragraph(context.ui, context.fonts().regular14, context.colours().text, opened->text);
}

}  // namespace netsplit

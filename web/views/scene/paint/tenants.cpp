#include "web/views/scene/paint/tenants.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "web/views/scene/paint/tips.h"

namespace netsplit {
namespace {

constexpr float kTenantKeyLine = 18;
constexpr std::size_t kGroupsKept = 60;

}  // namespace

Box TenantShape::chip(std::size_t i) const {
  const std::size_t row = i / columns;
  const Point min = chips.min + Point{static_cast<float>(i % columns), static_cast<float>(row)} * pitch;
  const float side = pitch - (pitch >= 12 ? 3.0f : pitch >= 7 ? 2.0f : pitch >= 3 ? 1.0f : 0.0f);
  return {min, min + Point{side, side}};
}

TenantShape tenant_shape(const Box& room, std::size_t tenants) {
  TenantShape s;
  s.box = {{std::round(room.min.x), std::round(room.min.y)}, {std::round(room.max.x), std::round(room.max.y)}};
  const Point size = room.size();  // Before rounding, so that machines of one size get the same labels.
  s.words = size.x >= 100 && size.y >= 56;
  s.figures = s.words && size.x >= 170;
  const Box inner = s.box.grown(-std::round(std::clamp(size.y * 0.08f, 1.0f, 8.0f)));
  const float lane = std::round(std::clamp(size.y * 0.16f, s.words ? 11.0f : 1.0f, 24.0f));
  const float gap = std::round(std::clamp(size.y * 0.04f, 1.0f, 5.0f));
  for (const std::size_t i : {0u, 1u}) {
    const float bottom = inner.max.y - (i == 0 ? lane + gap : 0);
    s.lanes[i] = {{inner.min.x + (s.words ? 32 : 0), bottom - lane}, {inner.max.x - (s.figures ? 34 : 0), bottom}};
  }
  s.chips = {inner.min, {inner.max.x, s.lanes[0].min.y - gap}};
  const Point free = s.chips.size();
  for (int pitch = static_cast<int>(std::min(free.y, std::clamp(size.x / 10, 18.0f, 36.0f))); pitch >= 2; --pitch) {
    const auto side = static_cast<float>(pitch);
    s.columns = static_cast<std::size_t>(std::max(1.0f, free.x / side));
    if (s.columns * static_cast<std::size_t>(free.y / side) < tenants) continue;
    s.pitch = side;
    break;
  }
  return s;
}

TenantLook tenant_look(const Theme& theme, std::size_t group) {
  // The control loop uses the first two hues, and the seventh is too close to the colour of a failure.
  constexpr std::array<std::size_t, 5> kHues{2, 3, 4, 5, 7};
  const ImU32 hue = theme.kind_hue(kHues[group % kHues.size()]);
  const std::size_t round = group / kHues.size();
  const std::array shades{hue, mixed(hue, theme.colours.surface, 0.4f), mixed(hue, theme.colours.text, 0.6f)};
  return {shades[round % shades.size()], static_cast<TenantLook::Mark>(round % 4)};
}

Tenants::Tenants(const Console& console) : console_(console) {}
Tenants::~Tenants() = default;

void Tenants::look_at(const World& world, Machine& machine) {
  for (const std::size_t group : machine.groups) --groups_[group].tenants;
  machine.groups.clear();
  machine.tenancy = console_.tenancy(world.role(machine.node), world.clock(machine.node).elapsed(world.now()));
  for (const Tenancy::Tenant& t : machine.tenancy.tenants) {
    auto group = std::find_if(groups_.begin(), groups_.end(),
                              [&](const Group& g) { return g.workload == t.workload && g.image == t.image; });
    if (group == groups_.end() && groups_.size() < kGroupsKept) group = groups_.insert(group, {t.workload, t.image});
    // Further workloads share groups, because more looks could not be told apart anyway.
    if (group == groups_.end()) group = groups_.begin() + static_cast<std::ptrdiff_t>(fnv1a(t.workload) % kGroupsKept);
    ++group->tenants;
    machine.groups.push_back(static_cast<std::size_t>(group - groups_.begin()));
  }
}

std::string Tenants::name_of(const Group& group) const {
  const auto alike = [&](const Group& g) { return g.tenants > 0 && g.workload == group.workload; };
  if (std::count_if(groups_.begin(), groups_.end(), alike) <= 1) return group.workload;
  return group.workload + " (" + group.image.substr(group.image.rfind('/') + 1, 24) + ')';
}

/// One line for the control loop, and as many for the workloads as they need and the pane can spare.
float Tenants::legend_lines(const StageContext& context, const Box& clear) {
  constexpr float kAroundName = 27;
  constexpr float kLostAtBreak = 80;
  if (is_small_stage(clear)) return 1;
  float needed = 0;
  for (const Group& group : groups_)
    if (group.tenants > 0) needed += text_width(context.ui.theme.fonts.regular12, name_of(group)) + kAroundName;
  longest_legend_ = std::max(longest_legend_, needed);
  const float lines = std::ceil(longest_legend_ / std::max(1.0f, clear.size().x - kLostAtBreak));
  return 1 + std::clamp(lines, 1.0f, clear.size().y < 320 ? 1.0f : 3.0f);
}

void Tenants::follow(const StageContext& context, const Layout& layout, const Standings& standings, Box& clear) {
  const World& world = context.timeline.world();
  for (; machines_.size() > layout.shelves.size(); machines_.pop_back())
    for (const std::size_t group : machines_.back().groups) --groups_[group].tenants;
  machines_.resize(layout.shelves.size());
  std::size_t done = 0;
  up_to_date_ = true;
  const std::size_t from = next_;
  for (std::size_t looked = 0; looked < machines_.size(); ++looked) {
    next_ = (from + looked) % machines_.size();
    Machine& m = machines_[next_];
    const NodeId node = node_id(layout.shelves[next_].node);
    // Usage also changes without an event, so refresh every second.
    if (m.node == node && m.edition == standings.edition_of(node) && m.second == world.now() / 1s) continue;
    up_to_date_ = done++ < kPerFrame;
    if (!up_to_date_) break;
    m.node = node;
    m.edition = standings.edition_of(node);
    m.second = world.now() / 1s;
    look_at(world, m);
  }
  // This legend includes the line of the standard legend.
  const float usual = legend_height(context, clear.size().x) > 0 ? 1.0f : 0.0f;
  const float lines = context.bare || context.embed || clear.size().y < 200 ? usual : legend_lines(context, clear);
  clear.max.y -= (lines - usual) * kTenantKeyLine;
  legend_ = {{clear.min.x + 14, std::round(clear.max.y)},
             {clear.max.x - 8, std::round(clear.max.y) + lines * kTenantKeyLine}};
}

std::optional<Tenants::Spot> Tenants::spot_at(Point at, float slack) const {
  for (std::size_t m = 0; m < machines_.size(); ++m) {
    const TenantShape& shape = machines_[m].shape;
    if (!shape.box.contains(at)) continue;
    Spot spot{m, std::nullopt};
    float nearest = shape.pitch * 0.7f + slack;
    for (std::size_t i = 0; shape.pitch >= 5 && i < machines_[m].groups.size(); ++i)
      if (const float away = distance(shape.chip(i).centre(), at); away < nearest) {
        nearest = away;
        spot.tenant = i;
      }
    return spot;
  }
  return std::nullopt;
}

void Tenants::place(const Layout& layout, const Camera& camera, bool pointing, Pick& hovered) {
  for (std::size_t i = 0; i < machines_.size(); ++i) {
    const Box& room = layout.shelves[i].box;
    const bool known = machines_[i].node == node_id(layout.shelves[i].node);
    machines_[i].shape =
        known ? tenant_shape({camera.to_screen(room.min), camera.to_screen(room.max)}, machines_[i].groups.size())
              : TenantShape{};
  }
  const bool free = hovered.kind == Pick::Kind::nothing || hovered.kind == Pick::Kind::link;
  const std::optional<Spot> spot = pointing && free ? spot_at(point(ImGui::GetIO().MousePos), 0) : std::nullopt;
  if (spot) hovered = Pick();
  if (spot && spot->tenant) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
  pointed_anew_ = std::exchange(pointed_, spot) != spot;
}

bool Tenants::click(const StageContext& context, const Pick& on) const {
  if (on.kind == Pick::Kind::packet) return false;
  const std::optional<Spot> spot = spot_at(point(ImGui::GetIO().MousePos), context.ui.touch ? 12 : 0);
  if (!spot) return false;
  const Machine& machine = machines_[spot->machine];
  context.selection.node(machine.node);
  if (spot->tenant && context.asked) *context.asked = machine.tenancy.tenants[*spot->tenant].opens;
  return true;
}

void Tenants::add_boxes(std::vector<Box>& taken) const {
  for (const Machine& m : machines_) taken.push_back(m.shape.box);
  if (legend_.size().y > 0) taken.push_back(legend_);
}

}  // namespace netsplit

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include "web/base/format.h"
#include "web/base/words.h"
#include "web/views/scene/paint/tenants.h"

// Paints each machine's tenants, as squares and as shares of its capacity, and the control loop on the links.
namespace netsplit {
namespace {

// Above these counts of visible tenants less is drawn, which bounds the time of a frame.
constexpr std::size_t kTenantsInDetail = 400;
constexpr std::size_t kTenantsDrawn = 6000;
// With more machines than this the glow is paler, or their links would stand out more than their tenants.
constexpr float kMachinesInFullGlow = 25;
constexpr float kLineOfTenantKey = 18;

ImU32 loop_hue(const Theme& theme, LoopPart part) {
  switch (part) {
    case LoopPart::watch: return theme.kind_hue(0);
    case LoopPart::write: return theme.kind_hue(1);
    case LoopPart::read: return theme.colours.muted;
    case LoopPart::upkeep: return faded(theme.colours.muted, 0.45f);
    default: return theme.colours.text;
  }
}

void fill_box(ImDrawList& list, const Box& box, ImU32 colour) { list.AddRectFilled(px(box.min), px(box.max), colour); }

void paint_group_mark(ImDrawList& list, const Box& chip, TenantLook::Mark mark, ImU32 ink) {
  using Mark = TenantLook::Mark;
  if (mark == Mark::none || chip.size().x < 6) return;
  const float thin = std::round(chip.size().x * 0.4f);
  const float thick = std::round(chip.size().x * 0.18f);
  const Point inset{mark == Mark::dash ? thick : thin, mark == Mark::post ? thick : thin};
  fill_box(list, {chip.min + inset, chip.max - inset}, ink);
}

/// A tenant is solid while it serves. Otherwise it is hollow, with a slash if it is leaving and a cross if it fails.
void paint_chip(const Picture& p, ImDrawList& list, const Box& box, ImU32 hue, Tone tone, bool leaving, bool plain) {
  const bool fails = tone == Tone::bad;
  if (plain || box.size().x < 6)
    return fill_box(list, box, fails ? p.theme().tone(Tone::bad) : tone == Tone::good ? hue : faded(hue, 0.35f));
  if (tone == Tone::good) return fill_box(list, box, hue);
  fill_box(list, box, fails ? p.theme().tone_soft(Tone::bad) : faded(hue, 0.14f));
  list.AddRect(px(box.min), px(box.max), faded(hue, leaving ? 0.6f : 1.0f));
  const Box in = Box{box.min - Point{0.5f, 0.5f}, box.max - Point{0.5f, 0.5f}}.grown(-box.size().x * 0.22f);
  const ImU32 ink = fails ? p.theme().tone(Tone::bad) : hue;
  if (fails || leaving) list.AddLine({in.min.x, in.max.y}, {in.max.x, in.min.y}, ink, 1.6f);
  if (fails) list.AddLine(px(in.min), px(in.max), ink, 1.6f);
}

/// The width is the tenant's request, and the fill is its usage. A tenant that exceeds its request gets a cap.
void paint_share(const Picture& p, ImDrawList& list, const Box& box, ImU32 hue, float used) {
  fill_box(list, box, faded(hue, 0.38f));
  const float height = std::ceil(box.size().y * std::min(used, 1.0f));
  if (height > 0) fill_box(list, {{box.min.x, box.max.y - height}, box.max}, hue);
  if (used > 1) fill_box(list, {box.min, {box.max.x, box.min.y + 2}}, p.colours().text);
}

float fraction_of(std::int64_t some, std::int64_t all) {
  return all <= 0 ? 0.0f : static_cast<float>(static_cast<double>(some) / static_cast<double>(all));
}

std::int64_t amount_of(const Tenancy::Amounts& amounts, std::size_t lane) {
  return lane == 0 ? amounts.cpu : amounts.memory;
}

/// Lays out the legend's items over the available lines.
class TenantKey {
 public:
  TenantKey(const Picture& p, ImDrawList& list, const Box& room) : p_(p), list_(list), room_(room), at_(room.min) {}
  /// Draws an item's text and returns the box for its symbol. Nothing if there is no more room.
  std::optional<Box> add(std::string_view words, float sign = 10) {
    const float width = sign + 5 + text_width(p_.fonts().regular12, words);
    if (at_.x + width > room_.max.x) break_line();
    if (at_.y + kLineOfTenantKey > room_.max.y + 1) return std::nullopt;
    draw_text(list_, p_.fonts().regular12, {at_.x + sign + 5, at_.y + 1}, p_.colours().muted, words);
    p_.context.ui.log.add("stage.key." + std::string(words), px(at_), px(at_ + Point{width, kLineOfTenantKey}));
    const Point min{std::round(at_.x), at_.y + 4};
    at_.x += width + 12;
    return Box{min, min + Point{sign, 10}};
  }
  bool fits(std::string_view words) const {
    return at_.x + 15 + text_width(p_.fonts().regular12, words) <= room_.max.x;
  }
  /// Whether an item fits, and leaves room on the last line to say how many did not.
  bool fits_before_count(std::string_view words) const {
    constexpr float kCount = 40;
    const bool last_line = at_.y + 2 * kLineOfTenantKey > room_.max.y + 1;
    return !last_line || at_.x + 15 + text_width(p_.fonts().regular12, words) + kCount <= room_.max.x;
  }
  void break_line() { at_ = {room_.min.x, at_.y + kLineOfTenantKey}; }
  void add_piles() { at_.x += paint_pile_legend(p_, list_, {at_.x, at_.y + kLineOfTenantKey / 2}); }

 private:
  const Picture& p_;
  ImDrawList& list_;
  Box room_;
  Point at_;
};

/// Whether messages or links of this part are on the stage, or were just now.
bool shows_part(const Picture& p, LoopPart part, bool on_stage = false) {
  return p.legend->shows(static_cast<std::uint64_t>(part), on_stage);
}

void add_link_key(const Picture& p, ImDrawList& list, TenantKey& key) {
  const auto line = [&](std::string_view words, LoopPart part, float dash) {
    if (const auto at = shows_part(p, part) ? key.add(words, 16) : std::nullopt)
      paint_dashed(list, {at->min.x, at->centre().y}, {at->max.x, at->centre().y}, loop_hue(p.theme(), part), 2, dash);
  };
  line(tr("Watch event"), LoopPart::watch, 3.2f);
  line(tr("Write"), LoopPart::write, 16);
}

/// For machines that are too small to name their two bars.
void add_lane_key(const Picture& p, ImDrawList& list, TenantKey& key) {
  const auto at = key.add(tr("CPU above, memory below"), 14);
  if (!at) return;
  fill_box(list, {at->min, {at->max.x, at->min.y + 4}}, faded(p.colours().muted, 0.6f));
  fill_box(list, {{at->min.x, at->max.y - 4}, at->max}, faded(p.colours().muted, 0.3f));
}

void add_loop_key(const Picture& p, ImDrawList& list, TenantKey& key, bool any_tenant, bool any_over) {
  const auto head = [&](std::string_view words, LoopPart part, float size) {
    const auto at = shows_part(p, part) && key.fits(words) ? key.add(words) : std::nullopt;
    if (!at) return;
    const Point c = at->centre();
    list.AddTriangleFilled({c.x + size, c.y}, {c.x - size, c.y + size * 0.8f}, {c.x - size, c.y - size * 0.8f},
                           loop_hue(p.theme(), part));
  };
  add_link_key(p, list, key);
  if (const auto at = any_tenant ? key.add(tr("Requested")) : std::nullopt)
    paint_share(p, list, *at, p.colours().muted, 0);
  if (const auto at = any_tenant ? key.add(tr("Used")) : std::nullopt)
    paint_share(p, list, *at, p.colours().muted, 0.6f);
  const bool over = p.legend->shows(fnv1a("over request"), any_over);
  if (const auto at = over && key.fits(tr("Over request")) ? key.add(tr("Over request")) : std::nullopt)
    paint_share(p, list, *at, faded(p.colours().muted, 0.6f), 2);
  head(tr("Read or answer"), LoopPart::read, 5);
  head(tr("Heartbeat"), LoopPart::upkeep, 3);
  head(tr("Other"), LoopPart::other, 5);
  if (p.frame.one_in > 1) key.add(trf("1 in {} messages is drawn", format_count(p.frame.one_in)), 0);
}

}  // namespace

void Tenants::mark_loop(const Picture& p, Painter& under) const {
  for (std::size_t i = 0; i < std::min(under.packets.size(), p.frame.flights.size()); ++i) {
    PacketMark& mark = under.packets[i];
    if (mark.shape != 0 || p.follow.on()) continue;
    const LoopPart part = console_.part_of(*p.frame.flights[i].packet.message);
    mark.colour = loop_hue(p.theme(), part);
    shows_part(p, part, true);
    if (mark.halo == 0) mark.size = p.frame.flights[i].size * (part == LoopPart::upkeep ? 0.55f : 1.0f);
  }
  // Otherwise a link would flash with each heartbeat.
  for (LineMark& line : under.lines)
    if (line.dash == 0 && !p.follow.on() && line.colour != p.colours().accent) line.width = std::min(line.width, 1.2f);
  if (p.follow.on()) return;
  const World& world = p.world();
  const float strength = p.frame.crowded ? 0.6f : 1.0f;
  const float of_many =
      std::max(0.2f, kMachinesInFullGlow / std::max(kMachinesInFullGlow, static_cast<float>(machines_.size())));
  for (std::size_t i = 0; i < world.nodes(); ++i) {
    const NodeId server = node_id(i);
    if (is_off(world.state(server))) continue;
    const Time now = world.clock(server).elapsed(world.now());
    const auto glow = [&](NodeId from, NodeId to, Time at, LoopPart part, float ink) {
      if (at > now || now - at >= kAfterglow || from == to || world.network().is_cut(from, to)) return;
      shows_part(p, part, true);
      const float left = p.context.reduced_motion ? 1 : 1 - fraction_of((now - at).count(), kAfterglow.count());
      under.lines.push_back({.curve = p.frame.ways.between(p.layout, from, to),
                             .width = 2 * strength,
                             .dash = part == LoopPart::watch ? 4.0f : 0.0f,
                             .colour = faded(loop_hue(p.theme(), part), ink * (0.2f + 0.8f * left))});
    };
    for (const Contact& contact : console_.contacts(world.role(server))) {
      if (index_of(contact.client) >= world.nodes() || !p.frame.stations[index_of(contact.client)].seen()) continue;
      const bool pale = world.host(contact.client).role_name == console_.machine && !p.selected(contact.client);
      const float ink = pale ? strength * of_many : strength;
      glow(server, contact.client, contact.told, LoopPart::watch, ink);
      glow(contact.client, server, contact.wrote, LoopPart::write, ink);
    }
  }
}

void Tenants::paint_machine(const Picture& p, ImDrawList& list, const Machine& m, std::size_t in_sight) const {
  const TenantShape& shape = m.shape;
  const auto& tenants = m.tenancy.tenants;
  const bool off = is_off(p.world().state(m.node));
  const bool roomy = shape.box.size().y >= 36;
  const bool detailed = in_sight <= kTenantsInDetail && shape.box.size().x >= 70;
  const ImU32 edge = p.selected(m.node) ? p.colours().accent : p.colours().hairline;
  list.AddRectFilled(px(shape.box.min), px(shape.box.max), p.colours().surface, roomy ? Theme::kCorner : 0);
  if (shape.box.size().y >= 14) list.AddRect(px(shape.box.min), px(shape.box.max), edge, roomy ? Theme::kCorner : 0);
  const auto hue = [&](std::size_t i) { return faded(tenant_look(p.theme(), m.groups[i]).colour, off ? 0.5f : 1.0f); };
  const bool here = pointed_ && &machines_[pointed_->machine] == &m;
  const auto ring = [&](std::size_t i, const Box& box) {
    if (here && pointed_->tenant == i) list.AddRect(px(box.grown(2).min), px(box.grown(2).max), p.colours().text, 2);
  };
  for (std::size_t i = 0; shape.pitch > 0 && in_sight <= kTenantsDrawn && i < tenants.size(); ++i) {
    const Box box = shape.chip(i);
    const Tone tone = off ? Tone::waiting : tenants[i].tone;
    paint_chip(p, list, box, hue(i), tone, tenants[i].leaving, !detailed);
    if (detailed && tone != Tone::bad && !tenants[i].leaving)
      paint_group_mark(list, box, tenant_look(p.theme(), m.groups[i]).mark,
                       tone == Tone::good ? p.colours().surface : hue(i));
    ring(i, box);
    if (detailed) p.context.ui.log.add("stage.tenant." + tenants[i].name, px(box.min), px(box.max));
  }
  if (shape.words && tenants.empty())
    draw_text(list, p.fonts().regular12, px(shape.chips.min), p.colours().muted, tr("No pods"));
  for (const std::size_t lane : {0u, 1u}) {
    const Box& all = shape.lanes[lane];
    const std::int64_t room = amount_of(m.tenancy.room, lane);
    const auto x = [&](std::int64_t n) {
      return std::round(all.min.x + all.size().x * std::min(1.0f, fraction_of(n, room)));
    };
    fill_box(list, all, faded(p.colours().muted, 0.12f));
    std::int64_t requested = 0;
    std::int64_t used = 0;
    for (std::size_t i = 0; i < tenants.size(); ++i) {
      const std::int64_t asks = amount_of(tenants[i].requested, lane);
      const std::int64_t uses = off ? 0 : amount_of(tenants[i].used, lane);
      Box box{{x(requested), all.min.y}, {x(requested + asks), all.max.y}};
      requested += asks;
      used += uses;
      if (!detailed || box.size().x < 1) continue;
      if (box.size().x > 2) box.max.x -= 1;
      paint_share(p, list, box, hue(i), fraction_of(uses, asks));
      ring(i, box);
    }
    if (!detailed) fill_box(list, {all.min, {x(requested), all.max.y}}, faded(p.colours().muted, 0.4f));
    if (!detailed) fill_box(list, {all.min, {x(used), all.max.y}}, p.colours().muted);
    // Tenants without a request are drawn as low bars in the remaining room.
    std::int64_t taken = requested;
    for (std::size_t i = 0; detailed && !off && i < tenants.size(); ++i) {
      if (amount_of(tenants[i].requested, lane) > 0) continue;
      const float left = x(taken);
      taken += amount_of(tenants[i].used, lane);
      fill_box(list, {{left, all.max.y - 3}, {x(taken), all.max.y}}, hue(i));
    }
    if (!shape.words) continue;
    const float y = p.theme().snap(all.centre().y - 7.5f);
    draw_text(list, p.fonts().regular12, {shape.chips.min.x, y}, p.colours().muted, lane == 0 ? tr("CPU") : tr("Mem"));
    p.context.ui.log.add(fmt::format("stage.lane.{}.{}", p.world().host(m.node).name, lane), px(all.min), px(all.max));
    if (!shape.figures) continue;
    draw_text_right(list, p.fonts().mono12, {shape.chips.max.x, y}, p.colours().muted,
                    std::to_string(room > 0 ? requested * 100 / room : 0) + '%');
  }
}

void Tenants::paint(const Picture& p, Painter& under, ImDrawList& list) {
  mark_loop(p, under);
  under.queue(list);
  const auto seen = [&](const Machine& m) { return m.shape.box.size().y >= 5 && m.shape.box.overlaps(p.pane); };
  std::size_t in_sight = 0;
  for (const Machine& m : machines_) in_sight += seen(m) ? m.groups.size() : 0;
  for (const Machine& m : machines_)
    if (seen(m)) paint_machine(p, list, m, in_sight);
  over_.packets = std::exchange(under.packets, {});
  over_.nodes = std::exchange(under.nodes, {});
  over_.queue(list);
}

void Tenants::paint_key(const Picture& p, ImDrawList& list) const {
  if (legend_.size().y <= 0) return;
  if (!p.camera.fitted())
    list.AddRectFilled({p.pane.min.x, legend_.min.y}, px(p.pane.max), faded(p.colours().background, 0.9f));
  TenantKey key(p, list, legend_);
  bool any_tenant = false;
  bool any_over = false;
  for (const Machine& m : machines_)
    for (const Tenancy::Tenant& t : m.tenancy.tenants) {
      any_tenant = true;
      for (const std::size_t lane : {0u, 1u})
        any_over = any_over || fraction_of(amount_of(t.used, lane), amount_of(t.requested, lane)) > 1;
    }
  // If there is only one line, the workloads come first.
  const bool one_line = legend_.size().y < 2 * kLineOfTenantKey;
  if (!one_line) {
    add_loop_key(p, list, key, any_tenant, any_over);
    key.break_line();
  }
  key.add_piles();
  const auto state = [&](std::string_view words, Tone tone, bool leaving) {
    const auto is_so = [&](const Tenancy::Tenant& t) {
      return t.leaving == leaving && (t.tone == Tone::active ? Tone::waiting : t.tone) == tone;
    };
    const auto has_one = [&](const Machine& m) {
      return std::any_of(m.tenancy.tenants.begin(), m.tenancy.tenants.end(), is_so);
    };
    if (std::none_of(machines_.begin(), machines_.end(), has_one)) return;
    if (const auto at = key.add(words)) paint_chip(p, list, *at, p.colours().muted, tone, leaving, false);
  };
  std::size_t left_out = 0;
  for (std::size_t i = 0; i < groups_.size(); ++i) {
    if (groups_[i].tenants == 0) continue;
    const std::string words = name_of(groups_[i]);
    const auto at = key.fits_before_count(words) ? key.add(words) : std::nullopt;
    if (!at) {
      ++left_out;
      continue;
    }
    const TenantLook look = tenant_look(p.theme(), i);
    fill_box(list, *at, look.colour);
    paint_group_mark(list, *at, look.mark, p.colours().surface);
    p.context.ui.log.add("stage.legend." + words, px(at->min), px(at->max));
  }
  if (left_out > 0) key.add(fmt::format("+{}", left_out), 0);
  state(tr("Not ready"), Tone::waiting, false);
  state(tr("Failing"), Tone::bad, false);
  state(tr("Terminating"), Tone::waiting, true);
  const auto has_unnamed_lanes = [](const Machine& m) { return m.shape.box.size().y >= 14 && !m.shape.words; };
  if (std::any_of(machines_.begin(), machines_.end(), has_unnamed_lanes)) add_lane_key(p, list, key);
  if (one_line) add_link_key(p, list, key);
}

void Tenants::paint_tip(const Picture& p) const {
  if (!pointed_) return;
  const Machine& m = machines_[pointed_->machine];
  const Ui& ui = p.context.ui;
  const bool off = is_off(p.world().state(m.node));
  const Tenancy::Tenant* one = pointed_->tenant ? &m.tenancy.tenants[*pointed_->tenant] : nullptr;
  Tenancy::Amounts requested;
  Tenancy::Amounts used;
  for (const Tenancy::Tenant& t : m.tenancy.tenants) {
    if (one && one != &t) continue;
    requested = {requested.cpu + t.requested.cpu, requested.memory + t.requested.memory};
    used = {used.cpu + t.used.cpu, used.memory + t.used.memory};
  }
  const auto amounts = [&](std::string_view name, const Tenancy::Amounts& a) {
    field(ui, name, fmt::format("{}m CPU, {}Mi", a.cpu, a.memory >> 20));
  };
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, ImVec2{12, 8});
  ImGui::PushStyleVar(ImGuiStyleVar_WindowRounding, Theme::kCorner);
  ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, ImVec2{8, 0});
  ImGui::SetNextWindowSize({280, 0});
  if (ImGui::BeginTooltip()) {
    paragraph(ui, p.fonts().semibold14, p.colours().text, one ? one->name : p.world().host(m.node).name);
    if (off) paragraph(ui, p.fonts().regular12, p.colours().muted, tr("State when it crashed"));
    if (one) field(ui, tr("State"), one->state, {.tone = one->tone});
    if (one) field(ui, tr("Image"), one->image);
    if (!one) amounts(tr("Allocatable"), m.tenancy.room);
    amounts(tr("Requested"), requested);
    if (!off) amounts(tr("Used"), used);
    ImGui::EndTooltip();
  }
  ImGui::PopStyleVar(3);
}

}  // namespace netsplit

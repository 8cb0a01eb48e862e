#include "web/views/scene/paint/tips.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/timeline/description.h"
#include "web/base/format.h"
#include "web/base/words.h"
#include "web/model/nodes/gauges.h"
#include "web/model/run/story.h"
#include "web/views/common/background.h"

namespace netsplit {
namespace {

constexpr std::size_t kMostFields = 8;

void row(const Picture& p, std::string_view name, std::string_view value, Tone tone = Tone::plain) {
  field(p.context.ui, name, value, {.tone = tone});
}

/// Wraps to the tooltip's width, which is narrower than that of an auto-sized tooltip.
void words(const Picture& p, ImFont* font, ImU32 colour, const std::string& text) {
  for (const std::string_view line : wrapped_lines(font, ImGui::GetContentRegionAvail().x, text))
    paragraph(p.context.ui, font, colour, line);
}

void packet_tip(const Picture& p, const FlightView& f) {
  const World& world = p.world();
  const Packet& packet = f.packet;
  paragraph(p.context.ui, p.fonts().semibold14,
            p.theme().kind_hue(p.context.index.kind_number(packet.message->label())),
            title_case(packet.message->name()));
  row(p, "from", fmt::format("{} \xe2\x86\x92 {}", node_name(world, packet.from), node_name(world, packet.to)));
  row(p, "sent", short_duration(world.now() - packet.sent) + tr(" ago"));
  if (packet.arrives == kForever)
    row(p, "arrives", tr("when you let it"));
  else
    row(p, tr("arrives in"), short_duration(packet.arrives - world.now()));
  row(p, "size", format_bytes(packet.message->bytes()));
  const Described content = describe_value(*packet.message, names_in(world));
  std::size_t shown = 0;
  if (!content.children.empty()) separator(p.context.ui);
  for (const Described& item : content.children) {
    if (item.kind != Described::Kind::field || ++shown > kMostFields) continue;
    row(p, humanize(item.name), item.text, item.tone);
  }
  if (shown > kMostFields) row(p, "and", trf("{} more", shown - kMostFields));
  const Record* sent = p.context.timeline.recorder().find(packet.id);
  const Record* cause = sent ? p.context.timeline.recorder().find(sent->cause) : nullptr;
  if (!cause) return;
  separator(p.context.ui);
  words(p, p.fonts().regular12, p.colours().muted, tr("Because ") + tell_whole(world, *cause));
}

void node_tip(const Picture& p, NodeId id) {
  const World& world = p.world();
  const HostSpec& host = world.host(id);
  const NodeLook look = look_of(p, id);
  paragraph(p.context.ui, p.fonts().semibold14, p.colours().text, host.name);
  row(p, "role", humanize(host.role_name));
  if (!look.word.empty()) row(p, "is", look.word, look.tone);
  if (!host.region.empty()) row(p, tr("located in"), host.zone.empty() ? host.region : host.region + ", " + host.zone);
  if (look.slow)
    row(p, "CPU", trf("{:.3g} times slower", static_cast<double>(world.slowness(id).ppb) / 1e9), Tone::waiting);
  const Gauges gauges = gauges_of(world, id);
  for (const std::string& line :
       {waiting_words(p.traffic.piles.of(id), gauges), answer_words(p.traffic.answers.of(id))})
    if (!line.empty()) words(p, p.fonts().regular14, p.colours().text, line + ".");
  if (const std::string wrong = clock_words(gauges); !wrong.empty())
    words(p, p.fonts().regular14, p.theme().tone(Tone::waiting), tr("Its clock is ") + wrong + ".");
  for (const Violation& v : world.violations())
    if (v.node == id) row(p, "broke", humanize(v.claim->name), Tone::bad);
}

void link_tip(const Picture& p, NodeId from, NodeId to) {
  const World& world = p.world();
  const Network& network = world.network();
  const LinkProfile& profile = network.profile(from, to);
  paragraph(p.context.ui, p.fonts().semibold14, p.colours().text,
            trf("{} to {}", node_name(world, from), node_name(world, to)));
  row(p, "latency", "about " + short_duration(typical(profile.latency)));
  const command::Degrade worse = network.degradation(from, to);
  const auto percent = [](Ratio r) { return fmt::format("{:.3g} %", static_cast<double>(r.ppb) / 1e7); };
  if (profile.loss.ppb || worse.loss.ppb) row(p, "loses", percent(std::max(profile.loss, worse.loss)), Tone::waiting);
  if (worse.duplicate.ppb) row(p, "repeats", percent(worse.duplicate), Tone::waiting);
  if (worse.delay != Duration{}) row(p, tr("slower by"), short_duration(worse.delay), Tone::waiting);
  if (network.is_cut(from, to)) row(p, "is", "cut", Tone::bad);
  if (const ChannelSpec& channel = network.channel(from, to); !channel.is_plain())
    row(p, "channel", channel.is_mutual() ? tr("mutual TLS") : "TLS", Tone::good);
  if (world.taps().on(from, to) || world.taps().on(to, from)) row(p, "tap", tr("somebody is listening"), Tone::bad);
  const auto under_way = std::count_if(p.frame.flights.begin(), p.frame.flights.end(),
                                       [&](const FlightView& f) { return f.packet.from == from && f.packet.to == to; });
  row(p, tr("in flight"), format_count(static_cast<std::uint64_t>(under_way)));
  if (p.world().nodes() > LinkLoad::kMostNodes) return;
  separator(p.context.ui);
  row(p, "carries", load_words(p.load, p.load.of(from, to)));
  row(p, tr("carries back"), load_words(p.load, p.load.of(to, from)));
  words(p, p.fonts().regular12, p.colours().muted,
        trf("Over the last {}. The more bytes, the wider the line.", short_duration(p.load.covered())));
}

/// The kinds of messages that are on the stage or were just now. Background kinds come last, and only if they are few.
std::vector<LegendEntry> recent_kinds(const Picture& p) {
  constexpr RecordId kMostRecords = 4000;
  constexpr std::size_t kMostInBackground = 2;
  const Recorder& recorder = p.context.timeline.recorder();
  std::vector<const Label*> seen[2];  // in the foreground, and in the background
  const auto was_seen = [&](const Label* kind, bool background) {
    return std::find(seen[background].begin(), seen[background].end(), kind) != seen[background].end();
  };
  const auto see = [&](const Label* kind, bool background) {
    if (!was_seen(kind, background)) seen[background].push_back(kind);
  };
  for (const FlightView& f : p.frame.flights) see(&f.packet.message->label(), f.background);
  const RecordId end = p.world().records();
  const RecordId first = recorder.first_at(std::max(Time{}, p.world().now() - p.legend.window()));
  recorder.for_each(std::max(first, end - std::min(end, kMostRecords)), end, [&](RecordId, const Record& r) {
    if (r.kind == RecordKind::delivered || r.kind == RecordKind::dropped) see(r.label, is_background(recorder, r));
    return true;
  });
  std::vector<LegendEntry> entries;
  std::vector<LegendEntry> last;
  for (const Label* kind : p.context.index.kinds()) {
    const bool in_front = p.legend.shows(kind->hash, was_seen(kind, false));
    if (p.legend.shows(~kind->hash, was_seen(kind, true)) || in_front)
      (in_front ? entries : last)
          .push_back({p.theme().kind_hue(p.context.index.kind_number(*kind)), humanize(kind->name)});
  }
  if (p.legend.shows(fnv1a("dimmed"), !seen[1].empty()))
    entries.push_back({faded(p.colours().muted, kBackgroundInk), tr("faint: heartbeats and the like")});
  if (last.size() <= kMostInBackground) entries.insert(entries.end(), last.begin(), last.end());
  return entries;
}

}  // namespace

void paint_tip(const Picture& p) {
  const Pick& pick = p.hovered;
  if (pick.kind == Pick::Kind::nothing) return;
  const auto flight = std::find_if(p.frame.flights.begin(), p.frame.flights.end(),
                                   [&](const FlightView& f) { return f.packet.id == pick.packet; });
  if (pick.kind == Pick::Kind::packet && flight == p.frame.flights.end()) return;
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, ImVec2{12, 8});
  ImGui::PushStyleVar(ImGuiStyleVar_WindowRounding, Theme::kCorner);
  ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, ImVec2{8, 2});
  ImGui::SetNextWindowSize({pick.kind == Pick::Kind::link ? 320.0f : 230.0f, 0});
  if (ImGui::BeginTooltip()) {
    if (pick.kind == Pick::Kind::packet) packet_tip(p, *flight);
    if (pick.kind == Pick::Kind::node) node_tip(p, pick.node);
    if (pick.kind == Pick::Kind::link) link_tip(p, pick.node, pick.peer);
    ImGui::EndTooltip();
  }
  ImGui::PopStyleVar(3);
}

std::vector<LegendEntry> merged_by_colour(std::span<const LegendEntry> entries) {
  std::vector<LegendEntry> merged;
  for (const LegendEntry& entry : entries) {
    const auto same =
        std::find_if(merged.begin(), merged.end(), [&](const LegendEntry& e) { return e.colour == entry.colour; });
    if (same == merged.end())
      merged.push_back(entry);
    else
      same->text += ", " + entry.text;
  }
  return merged;
}

float legend_height(const StageContext& context, float width) {
  if (context.picture && !context.picture->messages.empty()) return 0;  // The messages say what they are.
  return context.embed || width < 420 || context.index.kinds().empty() ? 0.0f : 26.0f;
}

void paint_legend(const Picture& p, diagram::Canvas& canvas) {
  if (legend_height(p.context, p.pane.size().x) == 0) return;
  const float y = p.pane.max.y - 17;
  float x = p.pane.min.x + 14;
  if (p.frame.one_in > 1) {
    const std::string words = trf("1 in {} messages is drawn", format_count(p.frame.one_in));
    canvas.text({x, y}, words, {p.theme().tone(Tone::waiting), 12});
    x += canvas.width_of(words, {0, 12}) + 16;
  }
  if (p.captions.any_sidecar()) {
    paint_sidecar(p, canvas, {x + 7, y}, 14);
    canvas.text({x + 20, y}, tr("proxy"), {p.colours().muted, 12});
    x += canvas.width_of(tr("proxy"), {0, 12}) + 36;
  }
  const std::vector<LegendEntry> entries = recent_kinds(p);
  const auto width_of = [&](const LegendEntry& e) { return 18 + canvas.width_of(e.text, {0, 12}); };
  std::size_t shown = 0;
  for (float end = x; shown < entries.size(); end += width_of(entries[shown++]) + 16)
    if (end + width_of(entries[shown]) + (shown + 1 == entries.size() ? 0.0f : 30.0f) > p.pane.max.x - 14) break;
  for (const LegendEntry& entry : merged_by_colour(std::span(entries).first(shown))) {
    canvas.line({x, y}, {x + 12, y}, {entry.colour, 2.5f, false, true});
    canvas.text({x + 18, y}, entry.text, {p.colours().muted, 12});
    p.context.ui.log.add("stage.kind." + entry.text, {x, y - 8}, {x + width_of(entry), y + 8});
    x += width_of(entry) + 16;
  }
  if (shown < entries.size()) canvas.text({x, y}, fmt::format("+{}", entries.size() - shown), {p.colours().muted, 12});
}

}  // namespace netsplit

#include "core/protocols/cockroach/exhibit.h"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "core/protocols/cockroach/node.h"

// The ranges with their leaseholders and load, and the clocks once one of them is wrong.
namespace netsplit::cockroach {
namespace {

constexpr std::size_t kMostReplicasLookedAt = 32;
constexpr std::int64_t kLoadAxisStep = 100;

bool is_serving(const ExhibitSource& source, NodeId id) {
  const Node* node = id == kNobody ? nullptr : source.role<Node>(index_of(id));
  return node && node->stage == Node::Stage::running && !is_off(source.world.state(id));
}

/// The newest state of each range, in the order of their keys. Nothing if there are too many.
std::vector<const RangeState*> newest_ranges(const ExhibitSource& source, const NodeConfig& config) {
  std::vector<const RangeState*> newest;
  for (const NodeId member : config.members) {
    const auto* node = source.role<Node>(index_of(member));
    if (!node) continue;
    if (node->ranges.ids().size() > kMostReplicasLookedAt) return {};
    for (const RangeId id : node->ranges.ids()) {
      const RangeState& state = node->ranges.find(id)->state;
      if (state.where.id == 0) continue;
      const auto age = [](const RangeState* s) {
        return std::tuple(s->where.generation, s->lease.sequence, s->where.changed);
      };
      const auto place = std::find_if(newest.begin(), newest.end(),
                                      [&](const RangeState* s) { return s->where.span.key >= state.where.span.key; });
      if (place == newest.end() || (*place)->where.span.key != state.where.span.key)
        newest.insert(place, &state);
      else if (age(&state) > age(*place))
        *place = &state;
    }
  }
  // A range that was merged lingers on its replicas.
  for (std::size_t i = 1; i < newest.size(); ++i)
    if (newest[i - 1]->where.span.contains(newest[i]->where.span.key))
      newest.erase(newest.begin() + static_cast<std::ptrdiff_t>(i--));
  return newest;
}

Exhibit::Row row_of_range(const ExhibitSource& source, const RangeState& state) {
  const NodeId holder = state.lease.holder;
  const Range* range =
      is_serving(source, holder) ? source.role<Node>(index_of(holder))->ranges.find(state.where.id) : nullptr;
  std::string others;
  for (const NodeId voter : state.where.voters)
    if (voter != holder) others += (others.empty() ? "" : " ") + source.name(voter);
  Exhibit::Row row{{{span_text(state.where.span)}, {"none", Tone::waiting}, {others}, {}}};
  if (holder == kNobody) return row;
  row.node = holder;
  row.cells[1] = {source.name(holder), range ? Tone::active : Tone::bad};
  if (!range) row.cells[3] = {"no service", Tone::bad};
  if (!range || !range->lease_state) return row;
  const LeaseState& lease = *range->lease_state;
  // A new lease has no rate until its first window ends.
  if (lease.qps == 0 && lease.requests > 0) return row;
  row.cells[3] = {fmt::format("{}/s", lease.qps)};
  row.bar = Exhibit::Bar{0, lease.qps, Tone::active};
  return row;
}

Exhibit exhibit_of_ranges(const ExhibitSource& source, const NodeConfig& config) {
  const std::vector<const RangeState*> ranges = newest_ranges(source, config);
  Exhibit exhibit{"Ranges", {"keys", "lease", "followers", "load"}};
  if (ranges.empty() || ranges.size() > kMostExhibitRows) return exhibit;
  const std::int64_t limit = config.load_qps_threshold;
  exhibit.room = std::max<std::size_t>(ranges.size(), 2);
  exhibit.high = kLoadAxisStep;
  exhibit.note = {"The node with the lease serves the range's requests."};
  for (const RangeState* state : ranges) {
    Exhibit::Row& row = exhibit.rows.emplace_back(row_of_range(source, *state));
    if (!row.bar) continue;
    while (exhibit.high < row.bar->to) exhibit.high *= 2;
    if (limit > 0 && row.bar->to >= limit) row.bar->tone = row.cells.back().tone = Tone::waiting;
  }
  if (limit > 0 && limit <= exhibit.high)
    exhibit.marks.push_back({fmt::format("hot from {}/s", limit), limit, Tone::waiting});
  return exhibit;
}

/// Only differences matter to the nodes, so the offsets are from the median clock.
void add_clock_offsets(const ExhibitSource& source, const NodeConfig& config, std::vector<Exhibit>& all) {
  std::vector<Time> readings;
  for (const NodeId member : config.members) {
    const Time reading = source.world.clock(member).wall(source.world.now());
    readings.insert(std::upper_bound(readings.begin(), readings.end(), reading), reading);
  }
  if (readings.size() > kMostExhibitRows || readings.back() - readings.front() < config.max_offset / 10) return;
  const Duration limit = config.max_offset * 4 / 5;
  Exhibit& exhibit = all.emplace_back();
  exhibit.title = "Clock offsets";
  exhibit.room = readings.size();
  exhibit.high = config.max_offset.count();
  for (const NodeId member : config.members) {
    const Duration offset = source.world.clock(member).wall(source.world.now()) - readings[readings.size() / 2];
    const Tone tone = std::chrono::abs(offset) > limit ? Tone::bad : Tone::plain;
    if (offset < -config.max_offset / 10) exhibit.low = -exhibit.high;
    exhibit.rows.push_back({{{source.name(member)}, {(offset > Duration{} ? "+" : "") + in_milliseconds(offset), tone}},
                            Exhibit::Bar{std::min(offset, Duration{}).count(), std::max(offset, Duration{}).count(),
                                         tone == Tone::plain ? Tone::active : tone},
                            member});
  }
  if (!config.clock_check) return;
  exhibit.marks.push_back({"limit " + in_milliseconds(limit), limit.count(), Tone::bad});
  if (exhibit.low < 0) exhibit.marks.push_back({"", -limit.count(), Tone::bad});
  exhibit.note = {"A node stops itself when its clock is beyond the limit from most others."};
}

}  // namespace

void add_exhibits(const ExhibitSource& source, std::vector<Exhibit>& all) {
  for (std::size_t i = 0; i < source.world.nodes(); ++i) {
    const auto* node = source.role<Node>(i);
    if (!node || node->config.members.empty() || node->config.members.front() != node_id(i)) continue;
    add_clock_offsets(source, node->config, all);
    all.push_back(exhibit_of_ranges(source, node->config));
  }
}

}  // namespace netsplit::cockroach

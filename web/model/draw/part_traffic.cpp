#include "web/model/draw/part_traffic.h"

#include <algorithm>
#include <set>

#include "core/contracts/call_counters.h"
#include "web/base/words.h"

namespace netsplit {
namespace {

constexpr Duration kTrafficWindow = std::chrono::seconds{1};

/// Finds the groups of a description that count calls, and the boxes that each one calls.
class CalleeFinder final : public Describer {
 public:
  explicit CalleeFinder(const PartGraph& graph) : graph_(graph) {}
  std::map<std::string, std::set<std::size_t>> found;

  bool fields_only() const override { return true; }
  void begin(std::string_view name) override { groups_.push_back(groups_.back() + std::string(name) + '/'); }
  void end() override { groups_.pop_back(); }
  void node(std::string_view name, NodeId id, Tone) override {
    if (name == call_counters::kCallee && index_of(id) < graph_.box_of_node.size())
      found[groups_.back()].insert(graph_.box_of_node[index_of(id)]);
  }
  void number(std::string_view, std::int64_t, std::string_view, Tone) override {}
  void duration(std::string_view, Duration, Tone) override {}
  void flag(std::string_view, bool, Tone) override {}
  void text(std::string_view, std::string_view, Tone) override {}
  void nodes(std::string_view, std::span<const NodeId>, Tone) override {}
  void standing(std::string_view, Tone) override {}
  void table(std::string_view, std::span<const std::string_view>) override {}
  void row(std::span<const std::string>, Tone) override {}
  void log(std::string_view, std::span<const Cell>) override {}
  void ring(std::string_view, std::span<const Cell>) override {}

 private:
  const PartGraph& graph_;
  std::vector<std::string> groups_{""};
};

/// By how much a counter rises in a second. A restart resets it, which counts as no rise.
double rate_of_counter(const Timeline& timeline, NodeId node, const std::string& path) {
  const FieldHistory& fields = timeline.fields();
  const FieldHistory::Field* field = index_of(node) < fields.nodes() ? fields.find(node, path) : nullptr;
  if (!field) return 0;
  const auto value = [&](std::int64_t sample) {
    return sample >= 0 && sample < std::ssize(field->values)
               ? std::max<std::int64_t>(0, field->values[static_cast<std::size_t>(sample)])
               : 0;
  };
  const std::int64_t now =
      std::min<std::int64_t>(timeline.world().now() / fields.every(), static_cast<std::int64_t>(fields.samples()) - 1);
  const std::int64_t samples = std::max<std::int64_t>(1, kTrafficWindow / fields.every());
  return std::max(0.0, static_cast<double>(value(now) - value(now - samples))) /
         std::chrono::duration<double>(fields.every() * samples).count();
}

}  // namespace

std::string LineTraffic::rate_words() const {
  return counts_calls ? trf("{}/s", std::lround(per_second)) : trf("{} msg/s", std::lround(per_second));
}

std::string LineTraffic::error_words() const {
  const auto percent = [](double share) { return std::clamp(std::lround(100 * share), 1L, 100L); };
  return failed > 0 ? trf("{} % fail", percent(failed)) : lost > 0 ? trf("{} % lost", percent(lost)) : "";
}

std::vector<LineTraffic> PartTraffic::measure(const Timeline& timeline, PartGraph& graph) {
  struct Messages {
    double sent = 0;
    double dropped = 0;
  };
  std::map<std::pair<std::size_t, std::size_t>, Messages> ways;
  const Recorder& recorder = timeline.recorder();
  const std::vector<std::size_t>& box = graph.box_of_node;
  recorder.for_each(recorder.first_at(std::max(Time{}, timeline.world().now() - kTrafficWindow)),
                    timeline.world().records(), [&](RecordId, const Record& r) {
                      const bool is_message = r.kind == RecordKind::sent || r.kind == RecordKind::dropped;
                      if (!is_message || std::max(index_of(r.node), index_of(r.peer)) >= box.size()) return true;
                      const auto [way, is_new] = ways.try_emplace({box[index_of(r.node)], box[index_of(r.peer)]});
                      if (const auto [from, to] = way->first; is_new && from != to) graph.connect(from, to);
                      ++(r.kind == RecordKind::sent ? way->second.sent : way->second.dropped);
                      return true;
                    });
  std::vector<LineTraffic> lines;
  for (const PartLine& line : graph.lines) {
    const Messages there = ways[{line.from, line.to}];
    const Messages back = ways[{line.to, line.from}];
    lines.push_back({.per_second = there.sent, .lost = (there.dropped + back.dropped) / std::max(1.0, there.sent)});
  }
  count_calls(timeline, graph, lines);
  return lines;
}

void PartTraffic::count_calls(const Timeline& timeline, const PartGraph& graph, std::vector<LineTraffic>& lines) {
  for (std::size_t i = 0; i < graph.box_of_node.size(); ++i) {
    if (timeline.world().state(node_id(i)) != HostState::up) continue;
    CalleeFinder finder(graph);
    timeline.world().role(node_id(i)).describe(finder);
    // Counters for several parts together say nothing about any one line.
    for (const auto& [group, boxes] : finder.found)
      if (boxes.size() == 1) callees_[{node_id(i), group}] = *boxes.begin();
  }
  for (std::size_t i = 0; i < lines.size(); ++i) {
    double begun = 0, ok = 0, failed = 0;
    for (const auto& [caller, callee] : callees_) {
      if (!graph.lines[i].joins(graph.box_of_node[index_of(caller.first)], callee)) continue;
      lines[i].counts_calls = true;
      begun += rate_of_counter(timeline, caller.first, caller.second + call_counters::kBegun);
      ok += rate_of_counter(timeline, caller.first, caller.second + call_counters::kOk);
      failed += rate_of_counter(timeline, caller.first, caller.second + call_counters::kFailed);
    }
    if (lines[i].counts_calls) lines[i].per_second = begun;
    if (failed > 0) lines[i].failed = failed / (ok + failed);
  }
}

}  // namespace netsplit

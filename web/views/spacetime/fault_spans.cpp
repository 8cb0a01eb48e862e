#include "web/views/spacetime/fault_spans.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/sort_stably.h"
#include "core/timeline/command_words.h"
#include "web/base/words.h"
#include "web/model/run/story.h"

namespace netsplit {
namespace {

class Collector {
 public:
  explicit Collector(const Timeline& timeline) : timeline_(timeline), world_(timeline.world()) {}

  void begin_absent() {
    for (std::size_t i = 0; i < world_.nodes(); ++i)
      if (world_.host(node_id(i)).absent)
        begin({FaultSpan::Kind::down, Time{}, kForever, {node_id(i)}, {}, tr("absent"), kNoRecord});
  }

  void take(const Record& r, RecordId id) {
    switch (r.kind) {
      case RecordKind::crashed:
        end(FaultSpan::Kind::paused, r.node, r.time);
        end(FaultSpan::Kind::down, r.node, r.time);  // The host of a killed process may crash, too.
        begin({FaultSpan::Kind::down, r.time, kForever, {r.node}, {}, "down", id});
        break;
      case RecordKind::restarted:
      case RecordKind::created: end(FaultSpan::Kind::down, r.node, r.time); break;
      case RecordKind::removed:
        end(FaultSpan::Kind::paused, r.node, r.time);
        end(FaultSpan::Kind::down, r.node, r.time);
        begin({FaultSpan::Kind::down, r.time, kForever, {r.node}, {}, tr("absent"), id});
        break;
      case RecordKind::paused: begin({FaultSpan::Kind::paused, r.time, kForever, {r.node}, {}, "paused", id}); break;
      case RecordKind::resumed: end(FaultSpan::Kind::paused, r.node, r.time); break;
      default: break;
    }
  }

  void take(Time at, const Command& command) {
    if (const auto* slow = std::get_if<command::Slow>(&command)) {
      end(FaultSpan::Kind::slow, slow->node, at);
      if (slow->factor == Ratio::one()) return;
      const double factor = static_cast<double>(slow->factor.ppb) / 1e9;
      begin({FaultSpan::Kind::slow, at, kForever, {slow->node}, {}, trf("{:.3g} times slower", factor), kNoRecord});
    }
    if (const auto* cut = std::get_if<command::Cut>(&command)) {
      heal(cut->name, at);
      const bool from_is_smaller = cut->from.size() <= cut->to.size();
      begin({FaultSpan::Kind::cut, at, kForever, from_is_smaller ? cut->from : cut->to,
             from_is_smaller ? cut->to : cut->from, tell(timeline_, command), kNoRecord});
      names_.back() = cut->name;
    }
    if (const auto* set = std::get_if<command::Set>(&command)) {
      if (!set->name.empty()) roll_back({set->node, set->name}, at);
      std::string words = search::change_words(*set);
      std::erase(words, '`');
      begin({FaultSpan::Kind::changed, at, kForever, {set->node}, {}, std::move(words), kNoRecord});
      names_.back() = set->name;
    }
    if (const auto* back = std::get_if<command::RollBack>(&command)) roll_back(*back, at);
    if (const auto* healed = std::get_if<command::Heal>(&command)) heal(healed->name, at);
  }

  std::vector<FaultSpan> result() && {
    sort_stably(spans_, [](const FaultSpan& a, const FaultSpan& b) { return a.begin < b.begin; });
    return std::move(spans_);
  }

 private:
  void begin(FaultSpan span) {
    spans_.push_back(std::move(span));
    names_.emplace_back();
  }
  void end(FaultSpan::Kind kind, NodeId node, Time at) {
    for (FaultSpan& s : spans_)
      if (s.kind == kind && s.lasts() && s.nodes.front() == node) s.end = at;
  }
  void roll_back(const command::RollBack& back, Time at) {
    for (std::size_t i = 0; i < spans_.size(); ++i) {
      FaultSpan& s = spans_[i];
      const bool is_meant = back.name.empty() || names_[i] == back.name;
      if (s.kind == FaultSpan::Kind::changed && s.lasts() && s.nodes.front() == back.node && is_meant) s.end = at;
    }
  }
  /// An empty name means all cuts.
  void heal(const std::string& name, Time at) {
    for (std::size_t i = 0; i < spans_.size(); ++i) {
      FaultSpan& s = spans_[i];
      if (s.kind == FaultSpan::Kind::cut && s.lasts() && (name.empty() || names_[i] == name)) s.end = at;
    }
  }

  const Timeline& timeline_;
  const World& world_;
  std::vector<FaultSpan> spans_;
  std::vector<std::string> names_;  ///< of the cuts and changes
};

}  // namespace

std::vector<FaultSpan> find_fault_spans(const Timeline& timeline, const Scenario& scenario,
                                        std::span<const RunIndex::Mark> marks) {
  Collector collector(timeline);
  collector.begin_absent();
  for (const RunIndex::Mark& mark : marks)
    if (const Record* r = timeline.recorder().find(mark.record)) collector.take(*r, mark.record);
  struct TimedCommand {
    Time at;
    const Command* command;
  };
  // Scripted commands run before anything else that is due at their time, including the reader's commands.
  std::vector<TimedCommand> done;
  for (const ScriptedCommand& c : scenario.spec.script)
    if (c.at <= timeline.furthest()) done.push_back({c.at, &c.command});
  for (const PlacedCommand& c : timeline.commands())
    if (c.at <= timeline.furthest()) done.push_back({c.at, &c.command});
  sort_stably(done, [](const TimedCommand& a, const TimedCommand& b) { return a.at < b.at; });
  for (const TimedCommand& d : done) {
    if (d.command->posts.empty()) {
      collector.take(d.at, *d.command);
      continue;
    }
    for (const Command& one : aimed(as_it_struck(*d.command, d.at, timeline.world().strikes())))
      collector.take(d.at, one);
  }
  return std::move(collector).result();
}

}  // namespace netsplit

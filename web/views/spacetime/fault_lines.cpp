#include "web/views/spacetime/fault_lines.h"

#include <algorithm>

#include "core/base/sort_stably.h"
#include "core/timeline/command_words.h"
#include "web/base/words.h"
#include "web/model/run/story.h"

namespace netsplit {
namespace {

using diagram::timeline::Line;

/// A fault that lasts until another command ends it, as one node has it.
struct LastingFault {
  enum class Kind : std::uint8_t { slow, changed, cut };
  Kind kind{};
  std::string name;
  std::string words;
};

std::string names_of(const World& world, const std::vector<NodeId>& nodes) {
  constexpr std::size_t kMostNames = 3;
  std::string names;
  for (std::size_t i = 0; i < nodes.size() && i <= kMostNames; ++i)
    names += (i == 0 ? "" : ", ") + (i == kMostNames ? "…" : node_name(world, nodes[i]));
  return names;
}

/// Brings the faults of one node up to date. True if the command has changed them.
bool apply_to(const World& world, const Command& command, NodeId node, std::vector<LastingFault>& faults) {
  using enum LastingFault::Kind;
  bool has_changed = false;
  const auto end = [&](LastingFault::Kind kind, const std::string& name) {
    const auto is_meant = [&](const LastingFault& f) { return f.kind == kind && (name.empty() || f.name == name); };
    has_changed |= std::erase_if(faults, is_meant) > 0;
  };
  const auto begin = [&](LastingFault fault) {
    faults.push_back(std::move(fault));
    has_changed = true;
  };
  if (const auto* slowed = std::get_if<command::Slow>(&command); slowed && slowed->node == node) {
    end(slow, {});
    if (slowed->factor != Ratio::one())
      begin({slow, {}, trf("{:.3g} times slower", static_cast<double>(slowed->factor.ppb) / 1e9)});
  }
  if (const auto* made = std::get_if<command::Cut>(&command)) {
    if (!made->name.empty()) end(cut, made->name);
    if (std::count(made->from.begin(), made->from.end(), node) > 0) begin({cut, made->name, names_of(world, made->to)});
    if (!made->one_way && std::count(made->to.begin(), made->to.end(), node) > 0)
      begin({cut, made->name, names_of(world, made->from)});
  }
  if (const auto* set = std::get_if<command::Set>(&command); set && set->node == node) {
    if (!set->name.empty()) end(changed, set->name);
    begin({changed, set->name, search::change_words(*set)});
    std::erase(faults.back().words, '`');
  }
  if (const auto* back = std::get_if<command::RollBack>(&command); back && back->node == node) end(changed, back->name);
  if (const auto* healed = std::get_if<command::Heal>(&command)) end(cut, healed->name);
  return has_changed;
}

void write_faults(const std::vector<LastingFault>& faults, Time at, Line& line) {
  std::string cut_from;
  std::string changes;
  for (const LastingFault& fault : faults) {
    std::string& all = fault.kind == LastingFault::Kind::cut ? cut_from : changes;
    all += (all.empty() ? "" : ", ") + fault.words;
  }
  line.cut_from.set(at, std::move(cut_from));
  line.value.set(at, {std::move(changes), Tone::waiting});
}

/// With their posts resolved. Scripted commands run before anything else that is due at their time, the reader's commands included.
std::vector<std::pair<Time, Command>> commands_done(const Timeline& timeline, const Scenario& scenario) {
  std::vector<std::pair<Time, Command>> done;
  const auto add = [&](Time at, const Command& command) {
    if (at > timeline.furthest()) return;
    if (command.posts.empty()) return static_cast<void>(done.emplace_back(at, command));
    for (const Command& one : aimed(as_it_struck(command, at, timeline.world().strikes()))) done.emplace_back(at, one);
  };
  for (const ScriptedCommand& c : scenario.spec.script) add(c.at, c.command);
  for (const PlacedCommand& c : timeline.commands()) add(c.at, c.command);
  sort_stably(done, [](const auto& a, const auto& b) { return a.first < b.first; });
  return done;
}

std::optional<HostState> state_after(RecordKind kind) {
  switch (kind) {
    case RecordKind::crashed: return HostState::down;
    case RecordKind::removed: return HostState::absent;
    case RecordKind::paused: return HostState::paused;
    case RecordKind::restarted:
    case RecordKind::created:
    case RecordKind::resumed: return HostState::up;
    default: return std::nullopt;
  }
}

}  // namespace

std::vector<std::optional<Line>> lines_with_faults(const Timeline& timeline, const Scenario& scenario,
                                                   std::span<const RunIndex::Mark> marks) {
  const World& world = timeline.world();
  const auto commands = commands_done(timeline, scenario);
  std::vector<Line> lines;
  for (const HostSpec& host : world.hosts()) {
    Line& line = lines.emplace_back(Line{host.name, node_id(lines.size())});
    line.state.set(Time{}, host.absent ? HostState::absent : HostState::up);
    std::vector<LastingFault> faults;
    for (const auto& [at, command] : commands)
      if (apply_to(world, command, line.host, faults)) write_faults(faults, at, line);
  }
  for (const RunIndex::Mark& mark : marks) {
    const Record* record = timeline.recorder().find(mark.record);
    const std::optional<HostState> state = state_after(mark.kind);
    if (record && state && index_of(record->node) < lines.size())
      lines[index_of(record->node)].state.set(mark.at, *state);
  }
  return {std::make_move_iterator(lines.begin()), std::make_move_iterator(lines.end())};
}

}  // namespace netsplit

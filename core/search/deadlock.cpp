#include "core/search/deadlock.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "core/search/explore/choice.h"
#include "core/sim/local_step.h"
#include "core/sim/run.h"

namespace netsplit::search {
namespace {

/// Sorted; what is there twice counts twice.
using Bag = std::vector<std::uint64_t>;

/// What a run can go on to from here, and how it came here.
struct Moment {
  std::uint64_t nodes = 0;  ///< of them and of what cuts them off from one another
  Bag letters;              ///< on their way
  Bag open;                 ///< what can happen, but for repairs
  std::uint64_t done = 0;   ///< what of that kind led here; 0: nothing
};

template <class... Parts>
std::uint64_t name_of_deed(Choice::Kind kind, const Parts&... parts) {
  Hasher h;
  netsplit::hash_into(h, kind);
  (netsplit::hash_into(h, parts), ...);
  return h.value() | 1;
}

std::uint64_t name_of_letter(const Packet& p) { return name_of_deed(Choice::Kind::deliver, p.from, p.to, *p.message); }

/// By what it does and not by the number of a message, so that the same is the same the next time round.
std::uint64_t deed_of(const Command& command, const World& world) {
  if (const auto* fire = std::get_if<command::Fire>(&command))
    return name_of_deed(Choice::Kind::fire, fire->node, fire->timer, fire->key);
  if (const auto* write = std::get_if<command::FinishWrite>(&command))
    return name_of_deed(Choice::Kind::finish_write, write->node);
  std::uint64_t deed = 0;
  if (const auto* deliver = std::get_if<command::Deliver>(&command))
    world.for_each_packet([&](const Packet& p) {
      if (p.id == deliver->message) deed = name_of_letter(p);
    });
  return deed;
}

Moment look_at(const World& world, std::uint64_t done) {
  Moment m;
  m.done = done;
  Hasher nodes;
  for (std::size_t i = 0; i < world.nodes(); ++i) {
    const NodeId id = node_id(i);
    netsplit::hash_into(nodes, *LocalStep::settled(LocalStep::node_of(world, id)));
    for (const ArmedTimer& t : world.timers(id))
      m.open.push_back(name_of_deed(Choice::Kind::fire, id, std::string(t.timer.label->name), t.timer.key));
    if (world.syncing(id)) m.open.push_back(name_of_deed(Choice::Kind::finish_write, id));
  }
  for (const Network::ActiveCut& cut : world.network().cuts()) {
    netsplit::hash_into(nodes, cut.from);
    netsplit::hash_into(nodes, cut.to);
    netsplit::hash_into(nodes, cut.one_way);
  }
  world.for_each_packet([&](const Packet& p) {
    m.letters.push_back(name_of_letter(p));
    if (!world.network().is_cut(p.from, p.to)) m.open.push_back(m.letters.back());
  });
  m.nodes = nodes.value();
  std::sort(m.letters.begin(), m.letters.end());
  std::sort(m.open.begin(), m.open.end());
  return m;
}

template <class Merge>
Bag merged(const Bag& a, const Bag& b, Merge merge) {
  Bag both;
  merge(a.begin(), a.end(), b.begin(), b.end(), std::back_inserter(both));
  return both;
}

/// True when the run may go round for ever from one of the moments to the last one.
bool goes_round(const std::vector<Moment>& moments) {
  const Moment& last = moments.back();
  Bag always = last.open;
  Bag done;
  for (std::size_t i = moments.size() - 1; i-- > 0;) {
    const Moment& m = moments[i];
    done.insert(std::upper_bound(done.begin(), done.end(), moments[i + 1].done), moments[i + 1].done);
    always = merged(always, m.open, [](auto... a) { return std::set_intersection(a...); });
    if (m.nodes != last.nodes ||
        !std::includes(last.letters.begin(), last.letters.end(), m.letters.begin(), m.letters.end()))
      continue;
    // What has come to be on the way besides is there all the time from the next round on.
    const Bag more = merged(last.letters, m.letters, [](auto... a) { return std::set_difference(a...); });
    const auto is_done = [&](std::uint64_t deed) { return std::binary_search(done.begin(), done.end(), deed); };
    if (std::all_of(always.begin(), always.end(), is_done) && std::all_of(more.begin(), more.end(), is_done))
      return true;
  }
  return false;
}

/// Whether the aim has come to be where the nodes are as they are, without its times.
bool shows(Monitor aim, const World& world) {
  std::vector<Finding> findings;
  for (std::size_t i = 0; i < world.nodes(); ++i)
    aim.observe(node_id(i), world.role(node_id(i)), {}, aim.deadline(), findings);
  return !aim.waits();
}

/// What is so instead: "1 of 3 has decided".
std::string missing(Monitor aim, const World& world) {
  std::vector<Finding> findings;
  for (std::size_t i = 0; i < world.nodes(); ++i)
    aim.observe(node_id(i), world.role(node_id(i)), {}, aim.deadline(), findings);
  aim.expire(world, findings);
  return findings.empty() ? std::string() : with_names(findings.back().why, world);
}

}  // namespace

std::vector<Broken> deadlocks(const Scenario& scenario, const std::vector<PlacedCommand>& commands, Time until) {
  Run run{World(scenario.spec)};
  const World& world = run.world;
  const RunLimits limits = scenario.limits(until);
  std::vector<Monitor> aims;
  std::vector<Moment> moments;  // since somebody took over
  Time last{};
  while (!run.out_of_budget(limits)) {
    const bool theirs = world.taken_over() && run.next_command < commands.size();
    const std::uint64_t deed = theirs ? deed_of(commands[run.next_command].command, world) : 0;
    const bool by_hand = run.apply_next(commands, until);
    if (!by_hand && !run.step(until)) break;
    if (by_hand) last = world.now();
    if (!world.taken_over()) {
      moments.clear();
      continue;
    }
    if (moments.empty()) {
      aims = world.monitors();
      std::erase_if(aims, [&](const Monitor& m) { return !m.is_aim() || m.deadline() < world.now() || !m.waits(); });
    }
    // What happens without a command takes no time, and comes of the last one.
    if (by_hand || moments.empty())
      moments.push_back(look_at(world, deed));
    else
      moments.back() = look_at(world, moments.back().done);
    if (world.next_event() <= world.now()) continue;
    std::erase_if(aims, [&](const Monitor& aim) { return shows(aim, world); });
    if (aims.empty()) return {};
  }
  if (moments.empty() || world.next_event() != kForever) return {};
  const bool ends = moments.back().open.empty();
  if (!ends && !goes_round(moments)) return {};
  std::vector<Broken> all;
  for (const Monitor& aim : aims)
    all.push_back({std::string(aim.claims().front()->name), last, kNobody, world.records() - 1,
                   fmt::format("{}, and {}", missing(aim, world),
                               ends ? "nothing can happen any more, but for repairs"
                                    : "it may go round like that for ever, with nothing put off")});
  return all;
}

}  // namespace netsplit::search

// Whatever a script does, a snapshot of it does the same, and reading its variables changes nothing.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <memory>
#include <string>
#include <vector>

#include "core/script/machine.h"

namespace {

using namespace netsplit::script;

constexpr std::size_t kMemory = 1 << 20;
/// An input ends with its first long event, and so stays far from the fuzzer's timeout.
constexpr std::int64_t kLongEvent = 20'000;
constexpr std::size_t kMostEvents = 6;

void require(bool holds) {
  if (!holds) std::abort();
}

/// Reads the first members of each value, breadth first.
void unfold(const Machine& machine) {
  std::vector<std::vector<std::uint32_t>> paths{{}};
  for (std::size_t i = 0; i < std::min<std::size_t>(paths.size(), 20); ++i) {
    const Members members = machine.members(paths[i], 0, 20);
    require(members.selected.size() == std::min(members.total, 20U) && (i == 0 || members.total > 0));
    for (std::uint32_t k = 0; k < members.selected.size(); ++k)
      if (members.selected[k].has_members) paths.emplace_back(paths[i]).push_back(k);
  }
}

bool same_output(const Output& a, const Output& b) {
  return a.kind == b.kind && a.text == b.text && a.id == b.id && a.after == b.after && a.site == b.site;
}

/// The watchdog reads a real clock, so an event that reaches a limit need not repeat.
bool is_cut_short(const EventResult& result) { return result.failure && result.failure->is_limit; }

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string text(reinterpret_cast<const char*>(data), size);
  // The second file lets a script import itself, also in a cycle.
  Machine machine(std::make_shared<const Program>(Program{{"node.js", text}, {"other.js", text}}), kMemory);
  std::vector<Input> events{
      {Input::Kind::start},
      {Input::Kind::line,
       R"({"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0","n1"]}})"},
      {Input::Kind::line, R"({"src":"c1","dest":"n0","body":{"type":"echo","msg_id":2,"echo":[1.5,"é"]}})"}};
  for (std::size_t i = 0; i < std::min(events.size(), kMostEvents) && machine.runs(); ++i) {
    Machine snapshot = machine;
    const EventResult result = machine.handle(events[i]);
    unfold(machine);
    if (is_cut_short(result) || result.ticks > kLongEvent) break;
    if (i > 0) {  // Before the start there is no heap to go back to.
      const EventResult again = snapshot.handle(events[i]);
      if (is_cut_short(again)) break;
      require(again.ticks == result.ticks && std::ranges::equal(again.outputs, result.outputs, same_output));
      require(snapshot == machine && std::ranges::equal(snapshot.variables(), machine.variables()));
    }
    for (const Output& output : result.outputs) {
      if (output.kind == Output::Kind::arm) events.push_back({Input::Kind::timer, {}, output.id});
      if (output.kind == Output::Kind::sync) events.push_back({Input::Kind::synced, {}, output.id});
    }
  }
  return 0;
}

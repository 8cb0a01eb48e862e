#include "core/search/why/deposed.h"

#include <algorithm>
#include <array>

#include "core/timeline/causality.h"

namespace netsplit::search {
namespace {

/// A post that one of a group has at a time, by the notes of who gets it and who gives it up; the later one has the higher number.
struct Office {
  std::string_view won;
  std::array<std::string_view, 2> left;
  std::string_view name;
};
constexpr std::array<Office, 2> kOffices{{{"became leader", {"stepped down", "hears no majority"}, "the leader"},
                                          {"became primary", {"was replaced", {}}, "the primary"}}};

/// The last note up to this event that gave the node an office which it has not given up.
const Office* office_of(const Recorder& recorder, NodeId node, RecordId event, std::uint32_t& term) {
  const Office* office = nullptr;
  recorder.for_each(0, event, [&](RecordId, const Record& r) {
    if (r.node != node) return true;
    if (r.kind == RecordKind::crashed) office = nullptr;
    if (r.kind != RecordKind::note) return true;
    for (const Office& o : kOffices) {
      if (r.label->name == o.won) {
        office = &o;
        term = r.value;
      } else if (std::find(o.left.begin(), o.left.end(), r.label->name) != o.left.end()) {
        office = nullptr;
      }
    }
    return true;
  });
  return office;
}

/// They have to do with each other.
bool have_talked(const Recorder& recorder, NodeId a, NodeId b, RecordId until) {
  bool found = false;
  recorder.for_each(0, until, [&](RecordId, const Record& r) {
    found = r.kind == RecordKind::delivered && ((r.node == a && r.peer == b) || (r.node == b && r.peer == a));
    return !found;
  });
  return found;
}

}  // namespace

std::optional<Deposed> deposed_at(const Evidence& e, NodeId node, RecordId event) {
  if (node == kNobody || event == kNoRecord || !e.recorder().find(event)) return std::nullopt;
  const Recorder& recorder = e.recorder();
  std::uint32_t term = 0;
  const Office* office = office_of(recorder, node, event, term);
  if (!office) return std::nullopt;
  Deposed found;
  recorder.for_each(0, event, [&](RecordId id, const Record& r) {
    if (r.kind == RecordKind::note && r.label->name == office->won && r.node != node && r.value > term)
      found = {r.node, id, office->name};
    return true;
  });
  if (found.successor == kNobody || !have_talked(recorder, node, found.successor, event)) return std::nullopt;
  const Causality past(recorder, e.world().nodes(), event);
  if (!past.complete() || past.order(recorder, found.elected) == netsplit::Order::before) return std::nullopt;
  return found;
}

}  // namespace netsplit::search

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "core/contracts/standard_names.h"
#include "core/protocols/primary_replica/mutations.h"
#include "core/protocols/primary_replica/server.h"

// How a server looks to the inspector, to transcripts and to screen readers.
namespace netsplit::primary_replica {
namespace {

constexpr std::size_t kCellsShown = 64;

void describe_role(const Server& s, Describer& d) {
  if (s.is_primary()) return s.full ? d.standing("disk full", Tone::bad) : d.standing("primary", Tone::good);
  if (s.apart > 0) return d.standing("stays out", Tone::bad);
  d.standing(s.attached ? "replica" : "connecting", s.attached ? Tone::plain : Tone::waiting);
}

void describe_entries(const Server& s, Describer& d) {
  const Log& log = s.disk.log;
  const Position last = log.last_index();
  std::vector<Cell> cells;
  for (Position i = std::max(log.base, last > kCellsShown ? last - kCellsShown : 0) + 1; i <= last; ++i) {
    const Entry& e = log.at(i);
    const auto* request = e.command.as<kv::Request>();
    const std::string text = request ? kv::brief(request->op) : "epoch " + std::to_string(e.term);
    const std::string state = i <= s.applied ? "applied" : i <= s.safe.last ? "on disk" : "not on disk yet";
    cells.push_back(
        {text, "position " + std::to_string(i) + ", epoch " + std::to_string(e.term) + ": " + text + " (" + state + ")",
         e.term, i <= s.applied, i});
  }
  d.log("log", cells);
}

void describe_slots(const Server& s, Describer& d) {
  static constexpr std::array<std::string_view, 4> kColumns{"replica", "sent", "on its disk", "log is kept"};
  d.table("slots", kColumns);
  for (const Server::Slot& slot : s.disk.slots)
    d.row(std::array{d.node_name(slot.replica), std::to_string(slot.sent), std::to_string(slot.confirmed),
                     std::string(s.config.slots && !slot.lost ? "yes" : "no")},
          slot.attached ? Tone::plain : Tone::waiting);
}

}  // namespace

void Server::Disk::describe(Describer& d) const {
  d.number("epoch", as_number(epoch));
  d.node("primary", primary);
  d.number(standard::kLastPosition, as_number(log.last_index()));
}

void Server::describe(Describer& d) const {
  d.post("primary", disk.epoch > 0 && is_primary(), disk.epoch);
  d.post("replica", disk.epoch > 0 && !is_primary());
  if (disk.epoch == 0) return d.standing("not started", Tone::waiting);
  describe_role(*this, d);
  d.number("epoch", as_number(disk.epoch));
  d.node("primary", disk.primary, disk.primary == kNobody ? Tone::waiting : Tone::plain);
  d.number(standard::kLastPosition, as_number(disk.log.last_index()));
  d.number("on disk", as_number(safe.last), {}, safe.last < disk.log.last_index() ? Tone::waiting : Tone::plain);
  d.number(standard::kApplied, as_number(applied));
  d.number("log kept", as_number(log_bytes / 1000), "kB", full ? Tone::bad : Tone::plain);
  d.number("writes taken back", as_number(undone), {}, undone > 0 ? Tone::bad : Tone::plain);
  d.number("writes that the primary lacks", as_number(apart), {}, apart > 0 ? Tone::bad : Tone::plain);
  d.number("clients waiting", as_number(waiting.size()));
  if (config.lease > Duration::zero() && is_primary()) d.duration("lease until (own clock)", lease_end);
  if (config.replication == Replication::semi_synchronous && is_primary())
    d.flag("goes on alone", alone, alone ? Tone::waiting : Tone::plain);
  if (!is_primary()) d.duration("as fresh as (clock of the primary)", fresh_as_of);
  if (config.mutation != Mutation::none)
    d.text("mutation", kPrimaryMutations[static_cast<std::size_t>(config.mutation) - 1].name, Tone::bad);
  if (!d.fields_only()) {
    describe_entries(*this, d);
    if (is_primary()) describe_slots(*this, d);
  }
  d.nested("store", store);
}

}  // namespace netsplit::primary_replica

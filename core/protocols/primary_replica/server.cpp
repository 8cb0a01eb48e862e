#include "core/protocols/primary_replica/server.h"

#include <algorithm>

#include "core/protocols/primary_replica/labels.h"

namespace netsplit::primary_replica {

void Server::start(Outbox& out) {
  self = out.self();
  store = disk.checkpoint;
  applied = disk.log.base;
  for (const Entry& e : disk.log.entries) log_bytes += e.command.bytes();
  for (Slot& slot : disk.slots) slot.attached = false;
  safe = {disk.epoch, disk.log.last_index()};
  if (disk.epoch == 0 && !config.members.empty()) return obey(1, config.members.front(), out);
  if (!is_primary()) {
    show_until(safe.last);
    return attach(false, out);
  }
  ready_at = disk.log.last_index();
  if (config.after_restart == AfterRestart::show) show_until(safe.last);
  out.arm({kBeat}, {});
  commit(out);
}

bool Server::receive(NodeId from, const Value& message, Outbox& out) {
  return match(
      message,
      [&](const kv::Request& m) {
        on_request({from, kNobody}, {kNobody, m, false, 0, {}}, out);
      },
      [&](const Ask& m) {
        on_request({from, m.client}, m, out);
      },                                                    //
      [&](const Check& m) { on_check(from, m, out); },      //
      [&](const Attach& m) { on_attach(from, m, out); },    //
      [&](const Ship& m) { on_ship(from, m, out); },        //
      [&](const Confirm& m) { on_confirm(from, m, out); },  //
      [&](const Backup& m) { on_backup(from, m, out); },
      [&](const RejoinNow&) {
        decided = apart > 0;
        apart = 0;
        if (decided) attach(false, out);
      },
      [&](const DropSlot& m) {
        if (Slot* slot = slot_of(m.replica)) slot->lost = true;
        trim(out);
      });
}

void Server::timeout(Timer timer, Outbox& out) {
  if (timer.is(kSaved)) return saved(out);
  if (timer.is(kBeat)) return beat(out);
  // It may have been promoted or replaced since these fired.
  if (timer.is(kPatience)) return is_primary() ? lose_patience(out) : void();
  if (timer.is(kLook)) return is_primary() ? void() : look_for_primary(out);
  show(out);
}

/// One write after the other: what changes meanwhile goes with the next.
void Server::save(Outbox& out) {
  unsaved = saving.has_value();
  if (unsaved) return;
  saving = Written{disk.epoch, disk.log.last_index()};
  out.sync(disk, {kSaved});
}

void Server::saved(Outbox& out) {
  safe = *saving;
  saving.reset();
  if (unsaved) save(out);
  if (is_primary()) {
    for (Slot& slot : disk.slots) ship(slot, false, false, out);
    return commit(out);
  }
  if (source != kNobody) out.send(source, Confirm{source_number, safe.last});
  if (config.apply_delay > Duration::zero()) shown.push_back({safe.last, out.elapsed() + config.apply_delay});
  show(out);
}

/// From so many servers on, one of them has each write that was acknowledged: it is on the disks of the primary and of so many
/// replicas. Where it may be on one disk only, more answers don't help.
std::uint32_t Server::needed() const {
  if (config.replication != Replication::synchronous) return 1;
  return static_cast<std::uint32_t>(
      std::max<std::int64_t>(1, static_cast<std::int64_t>(config.members.size()) - config.confirmations));
}

void Server::on_check(NodeId from, const Check& check, Outbox& out) {
  const bool chosen = check.epoch == disk.epoch && disk.primary == kNobody && check.primary != kNobody;
  if (check.epoch > disk.epoch || chosen) obey(check.epoch, check.primary, out);
  if (is_primary() && check.epoch == disk.epoch && check.stamp > Time::zero()) {
    lease_end = std::max(lease_end, check.stamp + config.lease);
    commit(out);
  }
  const bool hears = attached && out.elapsed() < heard + config.patience;
  // While the disk has an earlier epoch it speaks of neither: after a crash it would be back in that one.
  const Epoch known = safe.epoch == disk.epoch ? safe.epoch : 0;
  out.send(from, Health{known, disk.primary, disk.log.term_at(safe.last), safe.last, hears, out.elapsed(), config.lease,
                        needed()});
}

void Server::obey(Epoch epoch, NodeId primary, Outbox& out) {
  const bool led = is_primary();
  disk.epoch = epoch;
  disk.primary = primary;
  if (led) step_down(out);
  if (config.mutation != Mutation::forget_epoch) {
    attached = false;
    source = kNobody;
  }
  if (is_primary())
    lead(out);
  else
    attach(false, out);
  save(out);
}

/// Where there is fencing, a primary that its orchestrator doesn't reach must expect that there is another one.
bool Server::fenced(const Outbox& out) const {
  return config.lease > Duration::zero() && out.elapsed() >= lease_end && config.mutation != Mutation::ignore_lease;
}

void Server::answer(const Caller& caller, kv::Reply reply, Outbox& out) const {
  if (caller.client == kNobody) return out.send(caller.node, std::move(reply));
  out.send(caller.node, Told{caller.client, std::move(reply), applied});
}

void Server::refuse(const Caller& caller, const Ask& ask, kv::Status status, Outbox& out) const {
  answer(caller, {ask.request.id, status, status == kv::Status::not_leader ? disk.primary : kNobody, {}}, out);
}

void Server::on_request(const Caller& caller, const Ask& ask, Outbox& out) {
  const bool reads = ask.request.op.kind == kv::OpKind::get;
  if (!is_primary()) {
    if (!reads || !config.reads || ask.of_primary) return refuse(caller, ask, kv::Status::not_leader, out);
  } else if (fenced(out) || !ready()) {
    return refuse(caller, ask, kv::Status::unavailable, out);
  }
  if (reads) return read(caller, ask, out);
  write(caller, ask.request, out);
}

void Server::read(const Caller& caller, const Ask& ask, Outbox& out) {
  const bool too_old = ask.max_age > Duration::zero() && out.now() - fresh_as_of > ask.max_age;
  if (!is_primary() && (applied < ask.at_least || too_old)) return refuse(caller, ask, kv::Status::unavailable, out);
  answer(caller, {ask.request.id, kv::Status::ok, kNobody, store.map.apply(ask.request.op)}, out);
}

void Server::write(const Caller& caller, const kv::Request& request, Outbox& out) {
  Value command = Value::of(request);
  const bool was_full = full;
  full = config.room > 0 && log_bytes + command.bytes() > static_cast<std::uint64_t>(config.room) * 1000;
  if (full) {
    if (!was_full) out.note(kDiskFull);
    return answer(caller, {request.id, kv::Status::unavailable, kNobody, {}}, out);
  }
  log_bytes += command.bytes();
  disk.log.append({disk.epoch, std::move(command)});
  waiting.push_back({disk.log.last_index(), caller, request.id});
  save(out);
  commit(out);
}

/// Its reply, where the entry is a request.
std::optional<kv::Reply> Server::apply_next() {
  const auto* request = disk.log.at(++applied).command.as<kv::Request>();
  if (!request) return std::nullopt;
  return store.apply(*request, applied, static_cast<std::size_t>(config.max_sessions));
}

}  // namespace netsplit::primary_replica

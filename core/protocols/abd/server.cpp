#include "core/protocols/abd/server.h"
#include "core/protocols/abd/mutations.h"

#include <algorithm>
#include <array>
#include <utility>

namespace netsplit::abd {
namespace {

constexpr std::size_t kWritesRemembered = 1000;
constexpr Label kSaved{"register on disk"};
constexpr Label kResend{"ask again"};
constexpr Label kWroteBack{"wrote back"};
constexpr std::array<std::string_view, 2> kWriteBacks{"when_needed", "always"};

/// Counts the answer of somebody who has not answered in this round yet.
bool is_first(std::vector<NodeId>& answered, NodeId from) {
  if (std::find(answered.begin(), answered.end(), from) != answered.end()) return false;
  answered.push_back(from);
  return true;
}

}  // namespace

void ServerConfig::options(Options& o) {
  o.nodes("members", members, "The servers that keep copies; one that is not among them can still be asked.");
  o.one_of("write_back", write_back, kWriteBacks,
           "When a read makes sure that a majority has its value: only if a majority may not have it yet, or always.");
  o.duration("resend", resend, ms(1), 1h,
             "How long it waits before it asks those servers again that haven't answered.");
  o.duration("timeout", timeout, ms(1), 1h, "How long it waits for a majority before it gives up.");
  offer_mutations(o, mutation, kAbdMutations);
}

/// Not part of `start`, because a message may arrive before it.
void Server::index_writes_after_restart() {
  if (writers.value.size() == 0)
    for (std::size_t place = 0; place < disk.writes.size(); ++place) index_write(place);
}

void Server::end_event(Outbox& out) {
  if (resending || tasks.empty()) return;
  resending = true;
  out.arm({kResend}, config.resend);
}

void Server::start(Outbox& out) { last_task = static_cast<std::uint64_t>(out.elapsed().count()); }

bool Server::receive(NodeId from, const Value& message, Outbox& out) {
  index_writes_after_restart();
  const bool understood = match(
      message, [&](const kv::Request& m) { on_request(from, m, out); },
      [&](const Query& m) { on_query(from, m, out); },  //
      [&](const Store& m) { on_store(from, m, out); },  //
      [&](const Has& m) { on_has(from, m, out); },      //
      [&](const Stored& m) { on_stored(from, m, out); });
  end_event(out);
  return understood;
}

void Server::timeout(Timer timer, Outbox& out) {
  index_writes_after_restart();
  if (timer.is(kSaved)) {
    saved = timer.key;
    const auto later = std::find_if(unsaid.begin(), unsaid.end(), [&](const Unsaid& u) { return u.after > saved; });
    for (auto u = unsaid.begin(); u != later; ++u) say_now(*u, out);
    unsaid.erase(unsaid.begin(), later);
  } else {
    resending = false;
    give_up_late_ones(out);
    for (const auto& [number, task] : tasks) ask(number, task, out);
  }
  end_event(out);
}

/// Says nothing that a crash would undo.
void Server::say(NodeId to, Value message, VersionConfirmed about, Outbox& out) {
  Unsaid said{syncs, to, std::move(message), std::move(about)};
  if (saved == syncs || config.mutation == Mutation::ack_before_sync) return say_now(said, out);
  unsaid.push_back(std::move(said));
}

void Server::say_now(Unsaid& said, Outbox& out) {
  out.emit(std::move(said.about));
  out.send(said.to, std::move(said.message));
}

void Server::index_write(std::size_t place) {
  writers.value.put(hash_of(disk.writes[place].writer), forgotten.value + static_cast<std::uint32_t>(place));
}

void Server::remember(const Tag& write) {
  disk.writes.push_back(write);
  index_write(disk.writes.size() - 1);
  if (disk.writes.size() <= kWritesRemembered) return;
  const std::uint64_t oldest = hash_of(disk.writes[0].writer);
  if (writers.value.find(oldest) == forgotten.value) writers.value.erase(oldest);
  disk.writes.drop_front(1);
  ++forgotten.value;
}

/// Nothing when it doesn't know.
Tag Server::written_by(const kv::RequestId& writer) const {
  const std::uint32_t place = writers.value.find(hash_of(writer));
  if (place == kNoPlace) return {};
  const Tag& write = disk.writes[place - forgotten.value];
  return write.writer == writer ? write : Tag{};
}

void Server::on_query(NodeId from, const Query& m, Outbox& out) {
  const Register* kept = disk.registers.find(m.key);
  const Register mine = kept ? *kept : Register{};
  const Tag before = m.writer == kv::RequestId{} ? Tag{} : written_by(m.writer);
  say(from, Value::of(Has{m.task, mine, before}), {m.key, mine.tag}, out);
}

void Server::on_store(NodeId from, const Store& m, Outbox& out) {
  Register& mine = disk.registers[m.key];
  const bool newer = m.content.tag > mine.tag;
  const bool unheard = written_by(m.content.tag.writer) == Tag{};
  if (newer) mine = m.content;
  if (unheard) remember(m.content.tag);
  if (newer || unheard) out.sync(disk, {kSaved, ++syncs});
  say(from, Value::of(Stored{m.task}), {m.key, mine.tag}, out);
}

std::size_t Server::majority() const {
  const std::size_t half = config.members.size() / 2;
  return config.mutation == Mutation::half_is_enough ? std::max<std::size_t>(half, 1) : half + 1;
}

void Server::on_request(NodeId client, const kv::Request& request, Outbox& out) {
  const kv::OpKind kind = request.op.kind;
  if (kind != kv::OpKind::get && kind != kv::OpKind::put)
    return out.send(client, kv::Reply{request.id, kv::Status::denied, kNobody, {}});
  const std::uint64_t number = ++last_task;
  Task& task = tasks[number];
  task.client = client;
  task.request = request;
  task.began = out.elapsed();
  out.emit(OperationBegan{number, request.op.key});
  if (config.mutation == Mutation::no_query && !task.reads()) {
    task.latest = disk.registers[request.op.key];
    return store(number, task, out);
  }
  ask(number, task, out);
}

/// All who haven't answered in this round. It has a copy itself, perhaps, and asks itself like any other.
void Server::ask(std::uint64_t number, const Task& task, Outbox& out) const {
  const std::string& key = task.request.op.key;
  for (const NodeId id : config.members) {
    if (std::find(task.answered.begin(), task.answered.end(), id) != task.answered.end()) continue;
    if (task.storing)
      out.send(id, Store{number, key, task.latest});
    else
      out.send(id, Query{number, key, task.reads() ? kv::RequestId{} : task.request.id});
  }
}

void Server::on_has(NodeId from, const Has& m, Outbox& out) {
  const auto at = tasks.find(m.task);
  if (at == tasks.end() || at->second.storing || !is_first(at->second.answered, from)) return;
  Task& task = at->second;
  if (m.content.tag > task.latest.tag) {
    task.latest = m.content;
    task.copies = 0;
  }
  if (m.content.tag == task.latest.tag) ++task.copies;
  task.before = std::max(task.before, m.before);
  if (task.answered.size() < majority()) return;
  const bool is_kept = task.copies >= majority() && config.write_back == WriteBack::when_needed;
  const bool done = is_kept || task.latest.tag.number == 0 || config.mutation == Mutation::no_write_back;
  if (task.reads() && done) return finish(m.task, kv::Status::ok, out);
  store(m.task, task, out);
}

/// The second round: of a write, and of a read that gives others what it has found.
void Server::store(std::uint64_t number, Task& task, Outbox& out) {
  if (task.reads()) {
    ++written_back;
    out.note(kWroteBack, task.latest.tag.number);
  } else {
    const bool again = task.before.number > 0;
    task.latest = {again ? task.before : Tag{task.latest.tag.number + 1, task.request.id}, task.request.op.value};
  }
  task.storing = true;
  task.answered.clear();
  ask(number, task, out);
}

void Server::on_stored(NodeId from, const Stored& m, Outbox& out) {
  const auto at = tasks.find(m.task);
  if (at == tasks.end() || !at->second.storing || !is_first(at->second.answered, from)) return;
  if (at->second.answered.size() >= majority()) finish(m.task, kv::Status::ok, out);
}

void Server::finish(std::uint64_t number, kv::Status status, Outbox& out) {
  const auto at = tasks.find(number);
  const Task& task = at->second;
  kv::Reply reply{task.request.id, status, kNobody, {}};
  const bool ok = status == kv::Status::ok;
  if (ok)
    reply.result = {!task.reads() || task.latest.tag.number > 0, task.reads() ? task.latest.value : std::string()};
  ++(!ok ? without_majority : task.reads() ? reads_done : writes_done);
  // What was written before may have been overwritten since: that says nothing about now.
  const bool checked = ok && task.before.number == 0;
  out.emit(OperationEnded{number, task.request.op.key, task.latest.tag, !task.reads(), checked});
  out.send(task.client, std::move(reply));
  tasks.erase(at);
}

/// A write that too few have confirmed may still be found by later reads.
void Server::give_up_late_ones(Outbox& out) {
  std::vector<std::uint64_t> late;
  for (const auto& [number, task] : tasks)
    if (out.elapsed() - task.began >= config.timeout) late.push_back(number);
  for (const std::uint64_t number : late) {
    const Task& task = tasks.at(number);
    finish(number, task.storing && !task.reads() ? kv::Status::interrupted : kv::Status::unavailable, out);
  }
}

}  // namespace netsplit::abd

#include "core/protocols/multi_leader/server.h"
#include "core/protocols/multi_leader/mutations.h"

#include <algorithm>
#include <utility>

#include "core/contracts/convergence.h"
#include "core/contracts/kv_entry.h"

namespace netsplit::multi_leader {
namespace {

constexpr Label kSaved{"writes on disk"};
constexpr Label kRepair{"tell again"};
constexpr Label kConflict{"conflict"};
constexpr Label kGivenUp{"write given up"};
constexpr std::string_view kTopologies[] = {"all_to_all", "ring", "star"};

}  // namespace

void ServerConfig::options(Options& o) {
  o.nodes("members", members, "All leaders of the store.");
  o.one_of("topology", topology, kTopologies,
           "Whom each leader tells of its writes: all others, the next one in a ring, or the first member, the hub of "
           "a star, which passes them on.");
  o.one_of("resolve", resolve, kResolves,
           "What becomes of two concurrent writes to one key: the one with the later time stays; or both stay, and a "
           "read returns both, or all their words in one list, or the higher number.");
  o.duration("repair", repair, ms(1), 1h,
             "How long it waits before it sends others again what they haven't confirmed.");
  offer_mutations(o, mutation, kMultiLeaderMutations);
}

/// Whom it tells.
std::vector<NodeId> Server::neighbours(NodeId self) const {
  const std::vector<NodeId>& all = config.members;
  const auto me = std::find(all.begin(), all.end(), self);
  if (me == all.end() || all.size() < 2) return {};
  if (config.topology == Config::Topology::ring) return {me + 1 == all.end() ? all.front() : *(me + 1)};
  if (config.topology == Config::Topology::star && me != all.begin()) return {all.front()};
  std::vector<NodeId> others = all;
  others.erase(others.begin() + (me - all.begin()));
  return others;
}

void Server::end_event(Outbox& out) {
  disk.log.forget_what_all_have(neighbours(out.self()));
  if (repairing || disk.log.updates.empty()) return;
  repairing = true;
  out.arm({kRepair}, config.repair);
}

std::uint64_t Server::reading_of(const Disk& image) { return image.values.digest(); }

bool Server::settled(NodeId) const {
  return !disk.values.empty() && disk.log.updates.empty() && early.empty() && !saved.writing;
}

void Server::start(Outbox& out) {
  saved.disk = disk;
  told = disk.log.had_by(out.self());
  end_event(out);
}

bool Server::receive(NodeId from, const Value& message, Outbox& out) {
  const bool understood = match(
      message, [&](const kv::Request& request) { ask(from, request, out); },
      [&](const Writes& writes) { hear(from, writes, out); },
      [&](const Receipt& receipt) { disk.log.known.row(from).merge(receipt.has); });
  end_event(out);
  return understood;
}

void Server::timeout(Timer timer, Outbox& out) {
  if (timer.is(kSaved)) {
    written(out);
  } else if (timer.is(kRepair)) {
    repairing = false;
    tell_again(out);
  }
  end_event(out);
}

void Server::ask(NodeId from, const kv::Request& request, Outbox& out) {
  const kv::Op& op = request.op;
  // What somebody is told must be on the disk.
  const auto& values = op.kind == kv::OpKind::get ? saved.disk.values : disk.values;
  const std::vector<Write>* found = values.find(op.key);
  std::optional<std::string> value = found ? resolved(*found, config.resolve) : std::nullopt;
  kv::Result result = kv::apply_to(value, op);
  kv::Reply reply{request.id, kv::Status::ok, kNobody, std::move(result)};
  if (!kv::has_changed(op, reply.result)) {
    const std::vector<Write>* kept = saved.disk.values.find(op.key);
    const bool is_kept = kept == found || (kept && found && *kept == *found);
    if (!is_kept) reply = {request.id, kv::Status::unavailable, kNobody, {}};
    return out.send(from, std::move(reply));
  }

  const NodeId self = out.self();
  VectorClock& mine = disk.log.known.row(self);
  Write write{{}, mine, out.now(), op.key, value.value_or(""), !value};
  write.dot = {self, mine.tick(self)};
  ++taken;
  answers.push_back({write.dot.number, from, std::move(reply)});
  apply(write, out);
  disk.log.updates.push_back(std::move(write));
  saved.save(disk, {kSaved}, out);
  if (config.mutation == Config::Mutation::tell_before_sync) tell_news(out);
}

void Server::hear(NodeId from, const Writes& message, Outbox& out) {
  const NodeId self = out.self();
  for (const Write& write : message.writes) {
    const auto& [taker, number] = write.dot;
    disk.log.known.row(from).raise(taker, number);
    disk.log.known.row(taker).raise(taker, number);
    if (!disk.log.is_had_by(self, write.dot) && std::find(early.begin(), early.end(), write) == early.end())
      early.push_back(write);
  }
  if (!take_what_follows(out)) return out.send(from, Receipt{saved.disk.log.had_by(self)});
  if (std::find(owed.begin(), owed.end(), from) == owed.end()) owed.push_back(from);
  saved.save(disk, {kSaved}, out);
}

/// Writes wait until all is there that their leaders had seen. So what a version vector counts has really been seen, also by who
/// took the write after that. False when there was none to take.
bool Server::take_what_follows(Outbox& out) {
  const NodeId self = out.self();
  const auto follows = [&](const Write& w) {
    const VectorClock& mine = disk.log.had_by(self);
    if (config.mutation == Config::Mutation::skip_gaps) return w.dot.number > mine.of(w.dot.replica);
    return w.dot.number == mine.of(w.dot.replica) + 1 && mine.covers(w.knows);
  };
  for (bool news = false;; news = true) {
    const auto next = std::find_if(early.begin(), early.end(), follows);
    if (next == early.end()) return news;
    const Write& write = *next;
    disk.log.known.row(self).raise(write.dot.replica, write.dot.number);
    apply(write, out);
    // Where all tell all, who took a write tells it.
    if (config.topology != Config::Topology::all_to_all) disk.log.updates.push_back(write);
    const auto is_had = [&](const Write& w) { return disk.log.is_had_by(self, w.dot); };
    early.erase(std::remove_if(early.begin(), early.end(), is_had), early.end());
  }
}

void Server::apply(const Write& write, Outbox& out) {
  std::vector<Write>& kept = disk.values[write.key];
  const auto neither_knew = [&](const Write& k) { return !k.knows_of(write) && !write.knows_of(k); };
  if (std::any_of(kept.begin(), kept.end(), neither_knew)) {
    ++conflicts;
    out.note(kConflict, write.dot.number);
  }
  const std::vector<WriteLost> losses = replace(kept, write);
  if (losses.empty()) return;
  given_up += losses.size();
  out.note(kGivenUp, losses.back().loser.dot.number);
  for (const WriteLost& loss : losses) out.emit(loss);
}

/// Adds the write to a key's versions unless one of them wins. Returns the writes that were lost without having been seen.
std::vector<WriteLost> Server::replace(std::vector<Write>& kept, const Write& write) const {
  std::vector<WriteLost> losses;
  const auto give_up = [&](const Write& loser, const Write& winner) {
    if (!winner.knows_of(loser)) losses.push_back({loser, winner});
  };
  const bool one_wins = config.resolve == Resolve::last_writer_wins;
  const auto is_older = [&](const Write& k) {
    if (config.mutation == Config::Mutation::drop_concurrent) return !k.knows_of(write);
    if (config.mutation == Config::Mutation::last_to_arrive && one_wins) return true;
    return one_wins ? wins(write, k) : write.knows_of(k);
  };
  const auto is_newer = [&](const Write& k) { return one_wins ? !is_older(k) : k.knows_of(write); };
  if (const auto newer = std::find_if(kept.begin(), kept.end(), is_newer); newer != kept.end()) {
    give_up(write, *newer);
    return losses;
  }
  for (const Write& k : kept)
    if (is_older(k)) give_up(k, write);
  kept.erase(std::remove_if(kept.begin(), kept.end(), is_older), kept.end());
  const auto by_name = [](const Write& a, const Write& b) { return a.dot < b.dot; };
  kept.insert(std::upper_bound(kept.begin(), kept.end(), write, by_name), write);
  return losses;
}

void Server::written(Outbox& out) {
  saved.written(disk, {kSaved}, out);
  out.emit(ImageSaved{});
  const VectorClock& has = saved.disk.log.had_by(out.self());
  const auto later =
      std::find_if(answers.begin(), answers.end(), [&](const Answer& a) { return a.after > has.of(out.self()); });
  for (auto a = answers.begin(); a != later; ++a) out.send(a->to, std::move(a->reply));
  answers.erase(answers.begin(), later);
  tell_news(out);
  if (saved.writing) return;  // more is on its way to the disk, and goes into the same receipt
  for (const NodeId peer : owed) out.send(peer, Receipt{has});
  owed.clear();
}

/// What may be told: nothing that a crash would undo.
const ServerDisk& Server::tellable() const {
  return config.mutation == Config::Mutation::tell_before_sync ? disk : saved.disk;
}

void Server::tell_news(Outbox& out) {
  const UpdateLog<Write>& log = tellable().log;
  for (const NodeId peer : neighbours(out.self()))
    if (std::vector<Write> news = log.news_for(peer, told); !news.empty()) out.send(peer, Writes{std::move(news)});
  told.merge(log.had_by(out.self()));
}

/// What was told a while ago, and is not confirmed.
void Server::tell_again(Outbox& out) {
  for (const NodeId peer : neighbours(out.self()))
    if (std::vector<Write> overdue = tellable().log.overdue_for(peer, due); !overdue.empty())
      out.send(peer, Writes{std::move(overdue)});
  due = told;
}

}  // namespace netsplit::multi_leader

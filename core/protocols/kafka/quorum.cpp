#include "core/protocols/kafka/quorum.h"

namespace netsplit::kafka {
namespace {

struct BeginQuorumEpoch {
  static constexpr std::string_view kName = "begin quorum epoch";
  raft::Term epoch = 0;
  void describe(Describer& d) const { d.number("epoch", as_number(epoch)); }
  bool operator==(const BeginQuorumEpoch&) const = default;
};

struct QuorumFetchResponse {
  static constexpr std::string_view kName = "quorum fetch response";
  raft::Term epoch = 0;
  QuorumFetch asked;
  bool diverges = false;
  raft::Term common_epoch = 0;  ///< then: the leader's latest epoch up to the follower's, and where it ends
  raft::Index common_end = 0;
  raft::Index high_watermark = 0;
  AppendLog<raft::Entry> entries;
  void describe(Describer& d) const {
    d.number("entries", as_number(entries.size()));
    d.number("high watermark", as_number(high_watermark));
  }
  bool operator==(const QuorumFetchResponse&) const = default;
};

/// How many entries are of this epoch or an earlier one.
raft::Index end_of_epoch(const raft::Log& log, raft::Term epoch) {
  const auto* end = std::partition_point(log.entries.begin(), log.entries.end(),
                                         [&](const raft::Entry& e) { return e.term <= epoch; });
  return static_cast<raft::Index>(end - log.entries.begin());
}

/// Turns what the core would push into what KRaft says.
class Pull final : public raft::Effects {
 public:
  Pull(Quorum& quorum, Turn& turn) : quorum_(quorum), turn_(turn) {}
  Time elapsed() const override { return turn_.now; }
  void cancel(Timer timer) override { turn_.out.cancel(timer); }
  void sync(const raft::Disk& disk, Timer done) override { turn_.out.sync(disk, done); }
  void note(const Label& what, std::uint64_t value) override { turn_.out.note(what, value); }

  void send(NodeId to, Value message) override {
    const raft::Core& core = quorum_.core;
    if (const auto* reply = message.as<raft::AppendReply>()) {
      // The core says so once the entries are durable. It has been told of the leader by a message without any, too.
      const bool announced = reply->match == 0 && quorum_.asked.epoch != core.disk.term;
      if (reply->success && to == core.leader && (announced || quorum_.ask_again == kForever))
        quorum_.fetch(reply->match == 0 ? core.durable_index : reply->match, turn_);
    } else if (const auto* append = message.as<raft::AppendEntries>()) {
      const raft::Peer* peer = core.peer(to);
      if (peer && (peer->match == 0 || turn_.now - peer->heard >= quorum_.fetch_timeout / 2))
        turn_.out.send(to, BeginQuorumEpoch{append->term});
    } else {
      turn_.out.send(to, std::move(message));
    }
  }

  void arm(Timer timer, Duration lo, Duration hi) override {
    const Duration election = quorum_.election_timeout;
    if (!timer.is(raft::kElection))
      turn_.out.arm(timer, lo, hi);
    else if (quorum_.core.leader != kNobody)
      turn_.out.arm(timer, quorum_.fetch_timeout, quorum_.fetch_timeout + election / 2);
    else if (quorum_.core.config.members.size() == 1 && quorum_.core.standing == raft::Standing::follower)
      turn_.out.arm(timer, ms(1));
    else
      turn_.out.arm(timer, election, 2 * election);
  }

 private:
  Quorum& quorum_;
  Turn& turn_;
};

}  // namespace

void Quorum::start(const ControllerConfig& config, const raft::Disk& disk, Turn& turn) {
  election_timeout = config.election_timeout;
  fetch_timeout = config.fetch_timeout;
  raft::Config raft;
  raft.members = config.members;
  raft.heartbeat = fetch_timeout / 2;
  // Of this the core keeps only how long a leader goes on without a majority's fetches: Pull arms the election timer.
  raft.election_timeout_min = raft.election_timeout_max = fetch_timeout * 3 / 2;
  Pull pull(*this, turn);
  core.start(raft, turn.out.self(), disk, pull);
  core.quiet_until = turn.now;
}

void Quorum::fetch(raft::Index offset, Turn& turn) {
  asked = {core.disk.term, offset, core.disk.log.term_at(offset), core.commit};
  ask_again = turn.after(2 * fetch_wait());
  turn.out.send(core.leader, asked);
}

void Quorum::hear_leader(NodeId from, const raft::AppendEntries& entries, Turn& turn) {
  Pull pull(*this, turn);
  core.on_append_entries(from, entries, pull);
  core.persist(pull);
  core.quiet_until = std::min(core.quiet_until, turn.now + fetch_timeout);
}

void Quorum::on_fetch(NodeId from, const QuorumFetch& m, Turn& turn) {
  const raft::Log& log = core.disk.log;
  const bool fits = m.offset <= log.last_index() && log.term_at(m.offset) == m.last_epoch;
  Pull pull(*this, turn);
  core.receive(from, Value::of(raft::AppendReply{m.epoch, true, fits ? m.offset : 0}), pull);
  if (!core.is_leader() || m.epoch != core.disk.term) return;
  std::erase_if(parked, [&](const Parked& p) { return p.voter == from; });
  if (fits) return parked.push_back({from, m, turn.now + fetch_wait()});
  const raft::Index end = end_of_epoch(log, m.last_epoch);
  turn.out.send(from, QuorumFetchResponse{m.epoch, m, true, log.term_at(end), end});
}

bool Quorum::receive(NodeId from, const Value& message, Turn& turn) {
  Pull pull(*this, turn);
  return match(
             message, [&](const QuorumFetch& m) { on_fetch(from, m, turn); },
             [&](const BeginQuorumEpoch& m) { hear_leader(from, {.term = m.epoch}, turn); },
             [&](const QuorumFetchResponse& m) {
               if (m.epoch != core.disk.term || m.asked != asked || core.is_leader()) return;
               if (!m.diverges) {
                 ask_again = kForever;
                 return hear_leader(from, {m.epoch, asked.offset, asked.last_epoch, m.high_watermark, 0, m.entries},
                                    turn);
               }
               hear_leader(from, {.term = m.epoch}, turn);
               fetch(std::min({m.common_end, end_of_epoch(core.disk.log, m.common_epoch), core.durable_index}), turn);
             }) ||
         core.receive(from, message, pull);
}

void Quorum::timeout(Timer timer, Turn& turn) {
  Pull pull(*this, turn);
  core.timeout(timer, pull);
}

void Quorum::propose(Value command, Turn& turn) {
  Pull pull(*this, turn);
  core.propose(std::move(command), pull);
}

void Quorum::advance(Turn& turn) {
  if (core.leader == kNobody || core.is_leader() || asked.epoch != core.disk.term)
    ask_again = kForever;
  else if (turn.passed(ask_again))
    fetch(asked.offset, turn);
  const raft::Log& log = core.disk.log;
  std::erase_if(parked, [&](const Parked& p) {
    if (!core.is_leader() || p.fetch.epoch != core.disk.term) return true;
    const auto count = static_cast<std::size_t>(log.last_index() - p.fetch.offset);
    if (count == 0 && p.fetch.high_watermark >= core.commit && !turn.passed(p.deadline)) return false;
    turn.out.send(p.voter, QuorumFetchResponse{.epoch = core.disk.term,
                                               .asked = p.fetch,
                                               .high_watermark = core.commit,
                                               .entries = log.slice(p.fetch.offset + 1, count)});
    return true;
  });
}

}  // namespace netsplit::kafka

// Who is alive, and the gossip of the notification log and the silences.
#include <algorithm>

#include "core/protocols/alertmanager/server.h"

namespace netsplit::alertmanager {
namespace {

constexpr Label kGossipTimer{"gossip"};
constexpr Label kSettleTimer{"gossip settled"};
constexpr Label kStateSaved{"log and silences on disk"};

constexpr Duration kGossipRound = 1s;
constexpr Duration kDeadAfter = 5s;
constexpr Duration kSettleTime = 10s;
constexpr std::size_t kRoundsOfNews = 3;
constexpr std::uint64_t kRoundsBetweenPulls = 60;

}  // namespace

void Server::join_cluster(Outbox& out) {
  const auto is_peer = [&](NodeId member) { return member != out.self(); };
  if (std::none_of(config.members.begin(), config.members.end(), is_peer)) {
    on_cluster_timer({kSettleTimer}, out);
    return;
  }
  out.arm({kSettleTimer}, kSettleTime);
  gossip_round(out);
}

bool Server::on_cluster_timer(Timer timer, Outbox& out) {
  if (timer.is(kGossipTimer)) gossip_round(out);
  if (timer.is(kSettleTimer)) {
    settled = true;
    for (auto next = groups.begin(); next != groups.end();)
      if (Group& group = (next++)->second; group.flush) wait_for_peers(group, out);
  }
  return timer.is(kGossipTimer) || timer.is(kSettleTimer) || timer.is(kStateSaved);
}

void Server::gossip_round(Outbox& out) {
  std::erase_if(peers, [&](const auto& peer) { return out.elapsed() - peer.second > kDeadAfter; });
  update_position(out.self());
  Gossip gossip;
  gossip.pull = rounds++ % kRoundsBetweenPulls == 0;
  if (gossip.pull) gossip.news = disk;
  for (auto round = news.rbegin(); round != news.rend(); ++round) {
    gossip.news.log.insert(round->log.begin(), round->log.end());
    gossip.news.silences.insert(round->silences.begin(), round->silences.end());
  }
  const Value message = Value::of(std::move(gossip));
  for (const NodeId member : config.members)
    if (member != out.self()) out.send(member, message);
  if (news.size() == kRoundsOfNews) news.erase(news.begin());
  news.emplace_back();
  out.arm({kGossipTimer}, kGossipRound);
}

void Server::on_gossip(NodeId from, const Gossip& gossip, Outbox& out) {
  const bool is_back = peers.insert_or_assign(from, out.elapsed()).second;
  if (is_back) update_position(out.self());
  merge(gossip.news, out);
  if (gossip.pull || is_back) out.send(from, Gossip{disk, !gossip.pull});
}

void Server::update_position(NodeId self) {
  const auto own = std::find(config.members.begin(), config.members.end(), self);
  const auto is_alive = [&](NodeId member) { return peers.contains(member); };
  position = static_cast<std::size_t>(std::count_if(config.members.begin(), own, is_alive));
}

void Server::merge(const SharedState& update, Outbox& out) {
  if (news.empty()) news.emplace_back();
  const bool has_peers = config.members.size() > 1;
  bool changed = false;
  for (const auto& [key, entry] : update.log) {
    const auto own = disk.log.find(key);
    if (entry.expires < out.now() || (own != disk.log.end() && own->second.at >= entry.at)) continue;
    disk.log[key] = entry;
    if (has_peers) news.back().log[key] = entry;
    changed = true;
  }
  for (const auto& [name, silence] : update.silences) {
    const auto own = disk.silences.find(name);
    if (own != disk.silences.end() && own->second.updated >= silence.updated) continue;
    disk.silences[name] = silence;
    if (has_peers) news.back().silences[name] = silence;
    changed = true;
  }
  if (!changed) return;
  std::erase_if(disk.log, [&](const auto& entry) { return entry.second.expires < out.now(); });
  out.sync(disk, {kStateSaved});
}

void Server::publish(const SharedState& update, Outbox& out) {
  merge(update, out);
  for (const auto& [peer, heard] : peers) out.send(peer, Gossip{update});
}

}  // namespace netsplit::alertmanager

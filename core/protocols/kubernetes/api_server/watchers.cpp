#include "core/protocols/kubernetes/api_server/watchers.h"

#include <algorithm>

namespace netsplit::kubernetes {
namespace {

constexpr Duration kLongestWatch = 10min;  // By then the client has opened a new watch, or is gone.
constexpr Label kWatchExpired{"watch too old"};

bool is_filtered_by_node(const Filter& filter, Kind kind) {
  return !filter.node.empty() && (kind == Kind::pod || kind == Kind::node);
}

/// Adds the change to the stream if its filter passes it. So a kubelet sees a pod as added when the pod is bound.
void offer_change(Watchers::Stream& stream, const Change& change) {
  const Filter& filter = stream.watch.filter;
  if (change.revision <= stream.watch.after || !filter.passes(change.object())) return;
  stream.unsent.push_back({filter.passes(*change.before) ? change.before : Ref{}, change.after, change.revision});
}

}  // namespace

void Watchers::reset(Revision at, Outbox& out) {
  for (const auto& [who, stream] : streams)
    out.send(who.first, WatchEvents{.id = stream.watch.id, .end = WatchEvents::End::closed});
  *this = {.incarnation = incarnation, .compacted = at, .revision = at, .expired = expired};
}

void Watchers::publish(const Change& change, Time now) {
  history.push_back({change, now});
  revision = change.revision;
  const auto offer_all = [&](const auto& index, const auto& name) {
    for (auto at = index.lower_bound({name, Who{}}); at != index.end() && at->first == name; ++at) {
      Stream& stream = streams.at(at->second);
      const bool idle = stream.unsent.empty();
      offer_change(stream, change);
      if (idle && !stream.unsent.empty()) due.push_back(at->second);
    }
  };
  const Object& object = change.object();
  offer_all(by_kind, object.key.kind);
  if (object.key.kind == Kind::pod) offer_all(by_node, object.node);
  if (object.key.kind == Kind::node) offer_all(by_node, object.key.name);
}

void Watchers::flush(Duration keep, Outbox& out) {
  for (const Who& who : std::exchange(due, {})) {
    Stream& stream = streams.at(who);
    if (out.elapsed() - stream.began > kLongestWatch)
      close(who);
    else
      send(who, stream, out);
  }
  std::size_t old = 0;
  for (; old < history.size() && out.elapsed() - history[old].at > keep; ++old)
    compacted = history[old].change.revision;
  history.drop_front(old);
}

bool Watchers::receive(NodeId from, const Value& message, bool skip_compacted, Outbox& out) {
  return match(
      message, [&](const Watch& watch) { open(from, watch, skip_compacted, out); },
      [&](const Ping& ping) {
        const auto at = streams.find({from, ping.lane});
        if (at != streams.end() && at->second.watch.id == ping.id) return send(at->first, at->second, out);
        out.send(from, WatchEvents{.id = ping.id, .end = WatchEvents::End::closed});
      });
}

void Watchers::open(NodeId from, const Watch& watch, bool skip_compacted, Outbox& out) {
  const Who who{from, watch.lane};
  if (const auto known = streams.find(who); known != streams.end()) {
    const std::uint64_t id = known->second.watch.id;
    if (id >> 32 == watch.id >> 32 && id >= watch.id) return;  // a duplicate, or older than the open watch
    close(who);
  }
  if (watch.after < compacted && !skip_compacted) {
    ++expired;
    out.note(kWatchExpired, static_cast<std::uint64_t>(watch.after));
    return out.send(from, WatchEvents{.id = watch.id, .end = WatchEvents::End::gone});
  }
  Stream& stream = streams[who] = {watch, out.elapsed()};
  for (std::size_t i = 0; i < kKinds; ++i)
    if (const auto kind = static_cast<Kind>(i);
        (watch.filter.kinds & bit(kind)) && !is_filtered_by_node(watch.filter, kind))
      by_kind.emplace(kind, who);
  if (!watch.filter.node.empty()) by_node.emplace(watch.filter.node, who);
  const auto known = [&](const Past& past) { return past.change.revision <= watch.after; };
  for (const Past* past = std::partition_point(history.begin(), history.end(), known); past != history.end(); ++past)
    offer_change(stream, past->change);
  send(who, stream, out);
}

void Watchers::close(Who who) {
  for (std::size_t i = 0; i < kKinds; ++i) by_kind.erase({static_cast<Kind>(i), who});
  by_node.erase({streams.at(who).watch.filter.node, who});
  streams.erase(who);
}

void Watchers::send(Who who, Stream& stream, Outbox& out) {
  out.send(who.first, WatchEvents{.id = stream.watch.id,
                                  .number = stream.sent++,
                                  .revision = std::max(revision, stream.watch.after),
                                  .changes = std::exchange(stream.unsent, {}),
                                  .incarnation = incarnation});
}

Listed list_of(const Cache& cache, const List& list) {
  Listed listed{.id = list.id, .revision = cache.revision};
  const auto add = [&](const auto& objects) {
    for (const auto& [key, object] : objects)
      if (list.filter.passes(*object)) listed.objects.push_back(object);
  };
  for (std::size_t i = 0; i < kKinds; ++i) {
    const auto kind = static_cast<Kind>(i);
    if ((list.filter.kinds & bit(kind)) == 0) continue;
    if (kind == Kind::pod && cache.indexed && !list.filter.node.empty())
      add(cache.on_node(list.filter.node));
    else
      add(cache.all(kind));
  }
  return listed;
}

}  // namespace netsplit::kubernetes

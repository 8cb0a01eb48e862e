#include "core/protocols/parts/store.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <string>
#include <tuple>
#include <utility>

namespace netsplit::parts {
namespace {

constexpr std::size_t kSessionsShown = 32;

}  // namespace

const Session* SessionTable::find(std::uint64_t id) const {
  const std::uint32_t place = places_.find(id);
  return place == kNoPlace ? nullptr : &sessions_[place];
}

Session* SessionTable::find(std::uint64_t id) { return const_cast<Session*>(std::as_const(*this).find(id)); }

Session& SessionTable::add(std::uint64_t id) {
  assert(!find(id));
  places_.put(id, static_cast<std::uint32_t>(sessions_.size()));
  return sessions_.emplace_back(Session{.id = id});
}

std::uint64_t SessionTable::evict() {
  assert(!sessions_.empty());
  const auto least_used = std::min_element(sessions_.begin(), sessions_.end(), [](const Session& a, const Session& b) {
    return std::tie(a.used, a.id) < std::tie(b.used, b.id);
  });
  const std::uint64_t id = least_used->id;
  places_.put(sessions_.back().id, static_cast<std::uint32_t>(least_used - sessions_.begin()));
  places_.erase(id);
  *least_used = sessions_.back();
  sessions_.pop_back();
  return id;
}

std::vector<std::uint64_t> SessionTable::ids() const {
  std::vector<std::uint64_t> ids(sessions_.size());
  for (std::size_t i = 0; i < ids.size(); ++i) ids[i] = sessions_[i].id;
  std::sort(ids.begin(), ids.end());
  return ids;
}

void SessionTable::hash_into(Hasher& h) const {
  h.add(size());
  for (const std::uint64_t id : ids()) netsplit::hash_into(h, *find(id));
}

bool SessionTable::operator==(const SessionTable& o) const {
  const auto is_there = [&](const Session& s) { return o.find(s.id) && *o.find(s.id) == s; };
  return size() == o.size() && std::all_of(sessions_.begin(), sessions_.end(), is_there);
}

/// Null for one that was open before: whether its request was done then is not known any more (dissertation, 6.3).
Session* Store::open(std::uint64_t id, std::size_t max_sessions) {
  if (ended.contains(id)) return nullptr;
  // All servers let go of the same one, since they go by the log.
  if (sessions.size() >= max_sessions) ended.add(sessions.evict());
  return &sessions.add(id);
}

kv::Reply Store::apply(const kv::Request& request, Index index, std::size_t max_sessions) {
  kv::Reply reply{request.id, kv::Status::ok, kNobody, {}};
  Session* session = sessions.find(request.id.session);
  if (!session && request.opens) session = open(request.id.session, max_sessions);
  if (!session || request.id.number < session->number) {
    reply.status = kv::Status::too_old;
    return reply;
  }
  session->used = index;
  if (request.id.number > session->number) {
    session->number = request.id.number;
    session->result = map.apply(request.op);
  }
  reply.result = session->result;
  return reply;
}

std::uint32_t Store::wire_bytes() const {
  return static_cast<std::uint32_t>(map.bytes() + 32 * sessions.size() + 8 * ended.ids.size());
}

void Store::describe(Describer& d) const {
  map.describe(d);
  d.number("sessions", as_number(sessions.size()));
  if (!ended.ids.empty()) d.number("sessions ended", as_number(ended.ids.size()), {}, Tone::waiting);
  if (d.fields_only()) return;
  static constexpr std::array<std::string_view, 3> kColumns{"session", "request", "index"};
  d.table("session table", kColumns);
  const std::vector<std::uint64_t> ids = sessions.ids();
  for (std::size_t i = 0; i < std::min(ids.size(), kSessionsShown); ++i) {
    const Session& s = *find(ids[i]);
    d.row(std::array{kv::session_name(s.id), std::to_string(s.number), std::to_string(s.used)});
  }
}

}  // namespace netsplit::parts

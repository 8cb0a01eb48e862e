#pragma once
#include "core/contracts/pending_request.h"
#include "core/protocols/clocks/time_store.h"
#include "core/protocols/clocks/time_user.h"

namespace netsplit::clocks {

/// Writes whose time has not surely passed, and what waits for the disk.
inline void report_pending_requests(const TimeStore& store, PendingRequestReader& reader) {
  const auto tell = [&](const TimeStore::Question& question) {
    reader.holds({.asker = question.from, .id = pending_request_id(question.request.id)});
  };
  if (store.waiting) tell(store.waiting->question);
  for (const TimeStore::Question& question : store.queue) tell(question);
  for (const TimeStore::Answer& answer : store.answers)
    reader.holds({.asker = answer.to, .id = pending_request_id(answer.reply.id)});
}

inline void report_pending_requests(const TimeUser& user, PendingRequestReader& reader) {
  if (user.asking) reader.awaits(kNobody, pending_request_id({user.session.id, user.session.number}), false);
}

}  // namespace netsplit::clocks

#pragma once
#include "core/contracts/pending_request.h"
#include "core/protocols/service/attempt_id.h"
#include "core/protocols/service/client.h"
#include "core/protocols/service/load_balancer.h"
#include "core/protocols/service/service.h"

namespace netsplit::service {

/// A store or a queue is asked under the name that the request itself has.
inline void report_pending_requests(const Caller& caller, PendingRequestReader& reader) {
  for (std::uint32_t i = 0; i < caller.slots.size(); ++i) {
    const Caller::Slot& slot = caller.slots[i];
    if (slot.state == Caller::Slot::State::pausing) reader.puts_off();
    if (slot.state != Caller::Slot::State::trying) continue;
    const auto own = pending_request_of(slot.body);
    for (const Caller::Try& attempt : slot.tries)
      if (attempt.server != kNobody)
        reader.awaits(attempt.server, own ? own->id : attempt_id(caller.link, i, attempt.serial), slot.attempts > 1);
  }
}

inline void report_pending_requests(const Workflow& flow, PendingRequestReader& reader) {
  for (const Caller& caller : flow.callers) report_pending_requests(caller, reader);
}

inline void report_pending_requests(const Service& service, PendingRequestReader& reader) {
  using State = Service::Job::State;
  for (const Service::Job& job : service.flow.jobs)
    if (job.state != State::free) reader.holds({.asker = job.from, .id = job.id, .begun = job.state == State::in_work});
  report_pending_requests(service.flow, reader);
}

inline void report_pending_requests(const Client& client, PendingRequestReader& reader) {
  report_pending_requests(client.caller, reader);
}

inline void report_pending_requests(const LoadBalancer& balancer, PendingRequestReader& reader) {
  for (const LoadBalancer::Passed& passed : balancer.passed)
    if (passed.busy) reader.holds({.asker = passed.from, .id = passed.id, .begun = true});
  report_pending_requests(balancer.caller, reader);
}

}  // namespace netsplit::service

#pragma once
#include "core/contracts/pending_request.h"
#include "core/protocols/parts/service/pending_requests.h"
#include "core/protocols/queue/broker.h"
#include "core/protocols/queue/consumer.h"
#include "core/protocols/queue/producer.h"

namespace netsplit::queue {

inline void report_pending_requests(const Broker& broker, PendingRequestReader& reader) {
  reader.keeps(broker.kept - broker.in_flight - broker.delayed);
}

inline void report_pending_requests(const Producer& producer, PendingRequestReader& reader) {
  for (const Producer::Pending& pending : producer.pending)
    reader.awaits(pending.server, pending.message.id, pending.attempts > 1);
}

inline void report_pending_requests(const Consumer& consumer, PendingRequestReader& reader) {
  service::report_pending_requests(consumer.doing.flow, reader);
}

}  // namespace netsplit::queue

#pragma once
#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/kafka/clients/producer_client.h"
#include "core/protocols/parts/service/driver.h"

// The producer of the request steps that publish to one cluster with the same properties. An attempt is one call of send(), and
// with `confirm` also the wait for its future. An attempt that times out does not take its record back: the producer goes on
// until delivery.timeout.ms, so the step's next attempt can write the record a second time.
// Simplified: the step's timeout takes the place of max.block.ms, and a process that ends does not flush.
namespace netsplit::kafka {

struct ProducerDriver {
  /// The records for one topic, which are numbered without gaps.
  struct Stream {
    std::string topic;
    std::uint32_t life = 0;  ///< Random, because the processes of a node share its id. See Records::life.
    std::uint32_t made = 0;
    std::deque<service::DriverCall> blocked;  ///< Attempts that wait in send(), for metadata or for buffer.memory.
    /// By record number: the latest attempt that waits for its acknowledgement.
    std::map<std::uint32_t, std::uint64_t> awaited;
    bool operator==(const Stream&) const = default;
  };

  ProducerClient client;
  DeadlineTimer deadline_timer;
  std::vector<Stream> streams;
  /// By job, then step and part: the number of a record that the job may send again. It keeps its name, so claims see a duplicate.
  std::map<std::pair<std::uint64_t, std::uint32_t>, std::uint32_t> retriable;

  void start(const service::DriverContext& c);
  void begin(const service::DriverCall& call, const service::DriverContext& c);
  void abandon(std::uint64_t id, const service::DriverContext& c);
  void release(std::uint64_t job, const service::DriverContext& c);
  void close(const service::DriverContext& c);
  bool receive(NodeId from, const Value& message, const service::DriverContext& c);
  bool timeout(Timer timer, const service::DriverContext& c);
  void describe(Describer& d) const;
  /// Reports none: a produce request carries batches, and is no request of a contract.
  void report_pending_requests(PendingRequestReader&) const {}
  bool operator==(const ProducerDriver&) const = default;

 private:
  Turn turn_of(const service::DriverContext& c) const { return Turn(c.out, client.common.servers.front()); }
  bool send_blocked(const service::DriverContext& c, Turn& turn);
  void send(Stream& stream, const service::DriverCall& call, const service::DriverContext& c, Turn& turn);
  void take_results(const service::DriverContext& c, Turn& turn);
  void finish(const service::DriverContext& c, Turn& turn);
};

extern const service::DriverKind kProducerDriverKind;

}  // namespace netsplit::kafka

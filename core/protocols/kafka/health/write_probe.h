#pragma once
#include <optional>
#include <string>
#include <vector>

#include "core/protocols/kafka/clients/producer_client.h"
#include "core/protocols/kafka/clients/writers.h"
#include "core/protocols/kafka/health/cluster_view.h"

namespace netsplit::kafka {

/// Watches the writing side of a cluster: topics that are missing, partitions that take no writes, and records and transactions that fail.
class WriteProbe {
 public:
  void add(const TopicWriter& writer);
  void sample(const ClusterView& view, ProbeReport& report);

 private:
  struct Writer {
    NodeId node = kNobody;
    std::string topic;
    bool waits_for_all = true;  ///< acks=all
    std::string transactional_id;
    std::string subject;         ///< "transactional.id billing"
    service::WorkflowHost host;  ///< for a request step; else empty
    Duration ordinary_linger{};
    bool unconfirmed = false;  ///< a step with `confirm: false`
    Time started = kForever;
    bool had_records = false;       ///< in any sample so far
    bool has_written = false;       ///< likewise; for a kafka.producer it is enough that its library has taken a record
    Time waiting_since = kForever;  ///< the first sample with records and without a write
    std::uint64_t transaction = 0;
    Time ending_since = kForever;           ///< the first sample in which that transaction waited for its coordinator
    std::int64_t failed = 0;                ///< records, in the last sample
    std::optional<Time> last_failure = {};  ///< the last sample in which that grew
  };
  struct Watermark {
    Offset offset = kNone;
    Time blocked_since = kForever;  ///< the first sample in which records waited behind it
  };

  Obstacle slow_follower(const ClusterView& view, PartitionId id);
  void check_topic(const ClusterView& view, const Topic& topic, ProbeReport& report);
  void check_writer(const ClusterView& view, Writer& writer, ProbeReport& report);
  static void check_client(const ClusterView& view, Writer& writer, const ProducerClient& client, ProbeReport& report);
  static void check_first_write(const ClusterView& view, Writer& writer, const ProducerClient& client,
                                const std::string& own_cause, ProbeReport& report);
  static void check_transaction_end(const ClusterView& view, Writer& writer, const ProducerClient& client,
                                    ProbeReport& report);
  void check_steps(const ClusterView& view, Writer& writer, ProbeReport& report);
  static void check_unconfirmed(const ClusterView& view, const Writer& writer, const ProducerClient& client,
                                ProbeReport& report);
  void check_transactions(const ClusterView& view, Writer& writer, const ProducerClient& client,
                          ProbeReport& report) const;
  void check_failed_records(const ClusterView& view, Writer& writer, const ProducerClient& client, std::int64_t failed,
                            ProbeReport& report) const;

  std::vector<Writer> writers_;
  std::optional<Time>
      last_failover_;  ///< the last sample in which a partition waited for the end of a broker's session
  std::vector<Watermark> watermarks_;         ///< by partition
  std::vector<service::WorkflowView> views_;  ///< kept so that a sample allocates nothing
};

}  // namespace netsplit::kafka

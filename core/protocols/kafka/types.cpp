#include "core/protocols/kafka/types.h"

#include <array>

namespace netsplit::kafka {

std::string_view name_of(Error error) {
  static constexpr std::array<std::string_view, 31> kNames{"NONE",
                                                           "NETWORK_EXCEPTION",
                                                           "REQUEST_TIMED_OUT",
                                                           "NOT_LEADER_OR_FOLLOWER",
                                                           "FENCED_LEADER_EPOCH",
                                                           "UNKNOWN_LEADER_EPOCH",
                                                           "OFFSET_OUT_OF_RANGE",
                                                           "OFFSET_NOT_AVAILABLE",
                                                           "NOT_ENOUGH_REPLICAS",
                                                           "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
                                                           "OUT_OF_ORDER_SEQUENCE_NUMBER",
                                                           "INVALID_PRODUCER_EPOCH",
                                                           "PRODUCER_FENCED",
                                                           "INVALID_TXN_STATE",
                                                           "CONCURRENT_TRANSACTIONS",
                                                           "TRANSACTION_COORDINATOR_FENCED",
                                                           "COORDINATOR_NOT_AVAILABLE",
                                                           "NOT_COORDINATOR",
                                                           "REBALANCE_IN_PROGRESS",
                                                           "ILLEGAL_GENERATION",
                                                           "UNKNOWN_MEMBER_ID",
                                                           "FENCED_INSTANCE_ID",
                                                           "UNRELEASED_INSTANCE_ID",
                                                           "FENCED_MEMBER_EPOCH",
                                                           "STALE_MEMBER_EPOCH",
                                                           "INCONSISTENT_GROUP_PROTOCOL",
                                                           "UNSTABLE_OFFSET_COMMIT",
                                                           "NOT_CONTROLLER",
                                                           "DUPLICATE_BROKER_REGISTRATION",
                                                           "STALE_BROKER_EPOCH",
                                                           "INVALID_RECORD_STATE"};
  static_assert(kNames.size() == static_cast<std::size_t>(Error::invalid_record_state) + 1);
  return kNames[static_cast<std::size_t>(error)];
}

std::string key_name(std::uint32_t key) { return key == kNoKey ? "no key" : "k" + std::to_string(key); }

void Batch::describe(Describer& d) const {
  d.number("records", count);
  if (producer == kNone) return;
  d.number("producer epoch", producer_epoch);
  d.number("sequence", sequence);
}

}  // namespace netsplit::kafka

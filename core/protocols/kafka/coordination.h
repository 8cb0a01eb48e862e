#pragma once
#include <utility>
#include <vector>

#include "core/protocols/kafka/settings.h"

namespace netsplit::kafka {

/// A coordinator is the leader of a partition of an internal topic, and its state is what that log says. It changes its state at
/// once, and says here what is to be appended. Its replies leave when all that is in the log by then is committed.
struct Coordination {
  Turn& turn;
  const Image& image;
  const BrokerConfig& config;
  Offset end = 0;  ///< of the log, with `records`
  Offset high_watermark = 0;
  std::vector<Value> records;
  std::vector<std::pair<Caller, Value>> replies;

  template <class Record>
  void write(Record record) {
    records.push_back(Value::of(std::move(record)));
    ++end;
  }
  template <class Response>
  void reply(const Caller& to, Response response) {
    replies.emplace_back(to, addressed(to, std::move(response)));
  }
  /// Accepted, or Refused.
  void conclude(const Caller& to, Error error) {
    replies.emplace_back(to, error == Error::none ? addressed(to, Accepted{}) : refusal(to, error));
  }
};

}  // namespace netsplit::kafka

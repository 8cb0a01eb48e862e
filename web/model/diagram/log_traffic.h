#pragma once
#include <cstddef>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "core/checkers/linearizability/store_watch.h"
#include "core/contracts/facts/log.h"
#include "web/model/diagram/replay.h"
#include "web/model/diagram/track.h"

namespace netsplit::diagram {

/// Who has read each log how far, and where clients have sent their requests.
class LogTraffic {
 public:
  struct Reader {
    Track<double> next;
    Track<bool> reads;  ///< False after it has given the log up.
  };
  /// Those who share the reading of one log. A reader without a group is one of its own.
  struct Group {
    std::string log;
    std::string name;
    NodeId loner = kNobody;
    Time since{};
    std::map<NodeId, Reader> readers = {};
    Track<facts::LogAssignment> assignment = {};
  };
  struct Request {
    NodeId to = kNobody;
    Time sent{};
    Time arrives{};
    bool operator==(const Request&) const = default;
  };
  /// One client's reads or writes of one log.
  struct Stream {
    NodeId client = kNobody;
    facts::LogRequest kind;
    Track<Request> requests = {};
  };

  /// The first answer that breaks linearizability.
  struct WrongAnswer {
    NodeId client = kNobody;
    Time at{};
    Time found = kForever;
  };

  explicit LogTraffic(bool checks_answers = false);
  void observe(const Step& step);
  const std::vector<Group>& groups() const { return groups_; }
  const std::vector<Stream>& streams() const { return streams_; }
  const WrongAnswer& wrong_answer() const { return wrong_answer_; }

 private:
  Group& group_of(const std::string& log, const std::string& name, NodeId node, Time now);
  void update_readers(const World& world, NodeId node);
  void add_request(const Packet& packet, const facts::LogRequest& kind, Time now);
  void check_answer(const Recorder& recorder, RecordId id, const Record& record);

  std::vector<Group> groups_;
  std::vector<Stream> streams_;
  std::unique_ptr<checkers::StoreWatch> order_;
  WrongAnswer wrong_answer_;
};

}  // namespace netsplit::diagram

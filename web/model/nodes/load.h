#pragma once
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "core/timeline/timeline.h"
#include "web/model/run/run_index.h"

namespace netsplit {

/// The traffic on each link in the recent past. It depends only on the moment shown, so seeking there gives the same
/// result. While time runs, only the records that enter and leave the window are counted.
class LinkLoad {
 public:
  static constexpr std::size_t kMostNodes = 256;     ///< with more nodes, links cannot be told apart
  static constexpr RecordId kMostRecords = 200'000;  ///< of a busier window only the end is counted
  static constexpr std::size_t kMostBusiest = 160;

  /// In one direction.
  struct Flow {
    std::uint32_t messages = 0;
    std::uint64_t bytes = 0;
  };
  using Ends = std::pair<NodeId, NodeId>;

  void follow(const Timeline& timeline, Duration window, RunIndex::Edition edition);
  /// Zero between nodes that it does not know.
  Flow of(NodeId from, NodeId to) const;
  /// The length of the window.
  Duration covered() const { return covered_; }
  double messages_per_second(Flow f) const { return per_second(f.messages); }
  double bytes_per_second(Flow f) const { return per_second(static_cast<double>(f.bytes)); }
  /// The busiest directions, sorted by their nodes.
  const std::vector<Ends>& busiest() const { return busiest_; }

 private:
  void count(const Recorder& recorder, RecordId from, RecordId to, bool comes);
  void find_busiest();
  double per_second(double amount) const {
    return covered_ > Duration{} ? amount * 1e9 / static_cast<double>(covered_.count()) : 0.0;
  }

  std::vector<Flow> flows_;
  std::vector<Ends> busiest_;
  std::size_t nodes_ = 0;
  RecordId first_ = 0;  ///< the first record in the window
  RecordId end_ = 0;
  Duration covered_{};
  RunIndex::Edition edition_;
};

/// The window for links with this latency: a round duration that is long enough for several messages.
Duration load_window(Duration slowest_latency);
/// The width in pixels of a link with this many bytes a second. Ten times the traffic adds about one pixel.
float load_width(double bytes_per_second);
/// "120 messages/s, 3.4 KB/s"; "nothing" for none.
std::string load_words(const LinkLoad& load, LinkLoad::Flow flow);

}  // namespace netsplit

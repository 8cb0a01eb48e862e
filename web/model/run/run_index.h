#pragma once
#include <cstdint>
#include <map>
#include <span>
#include <vector>

#include "core/base/sketch.h"
#include "core/timeline/timeline.h"

namespace netsplit {

/// Tells users' requests from the operations that a service or a worker makes for them, such as SQL statements. Like health, the page
/// counts only the former.
class UserRequests {
 public:
  UserRequests() = default;
  explicit UserRequests(std::span<const HostSpec> hosts);
  bool includes(const Operation& op) const {
    return index_of(op.client) >= has_steps_.size() || !has_steps_[index_of(op.client)];
  }

 private:
  std::vector<bool> has_steps_;  ///< by node
};

/// A summary of all records for the scrubber, the lists and the plots, gathered once as the run grows: activity and
/// latency over time, the positions of faults and violations, and the message kinds in order of appearance.
class RunIndex {
 public:
  static constexpr std::size_t kBins = 1024;
  struct Bin {
    std::uint32_t events = 0;
    std::uint32_t sent = 0;
    std::uint32_t dropped = 0;
    std::uint32_t ok = 0;  ///< users' requests that ended here, by outcome
    std::uint32_t fail = 0;
    std::uint32_t unknown = 0;
    Sketch latency;  ///< in nanoseconds, of those that ended ok
    void merge(const Bin& o);
  };
  struct Mark {
    Time at{};
    RecordId record = kNoRecord;
    RecordKind kind{};
  };

  struct Election {
    Time at{};
    RecordId record = kNoRecord;
    NodeId winner = kNobody;
  };

  /// Reads the records that came since the last call. `hosts` are those of the run.
  void follow(const Recorder& recorder, std::span<const HostSpec> hosts);
  void follow(const Timeline& timeline) { follow(timeline.recorder(), timeline.world().hosts()); }
  /// The future from this record on was cut off, at this moment of the run.
  void cut_off(const Recorder& recorder, RecordId from, Time at);
  void clear();
  /// Makes this index the successor of one of another run, so that their editions differ.
  void follow_on(const RunIndex& before) { run_ = before.run_ + 1; }

  /// Identifies a run and one of its futures. Other caches of the records use it to find out what to discard.
  struct Edition {
    std::uint32_t run = 0;
    std::size_t cuts = 0;
    bool operator==(const Edition&) const = default;
  };
  Edition edition() const { return {run_, cuts_.size()}; }
  /// The first record that may have changed since that edition; 0 when it was another run.
  RecordId same_until(const Edition& then) const;

  /// bins()[i] counts what happened in [i * bin_width(), (i + 1) * bin_width()).
  std::span<const Bin> bins() const { return bins_; }
  Duration bin_width() const { return width_; }
  const UserRequests& requests() const { return requests_; }
  /// Faults and violations, in order of time.
  std::span<const Mark> marks() const { return marks_; }
  /// In order of time.
  std::span<const Election> elections() const { return elections_; }
  /// A message kind's number, in order of first appearance: its hue. 0 for one that was never sent.
  std::uint64_t kind_number(const Label& kind) const;
  const std::vector<const Label*>& kinds() const { return kinds_; }

 private:
  void count(Bin& bin, const Recorder& recorder, const Record& r) const;
  void take(const Recorder& recorder, RecordId id, const Record& r);
  void widen();

  std::vector<Bin> bins_ = std::vector<Bin>(kBins);
  Duration width_ = us(100);
  UserRequests requests_;
  std::vector<Mark> marks_;
  std::vector<Election> elections_;
  std::vector<const Label*> kinds_;
  RecordId seen_ = 0;
  std::uint32_t run_ = 0;
  std::vector<RecordId> cuts_;
};

/// How clients fared between two moments, to the width of a bin.
struct Served {
  std::uint64_t ok = 0;
  std::uint64_t bad = 0;  ///< requests that failed, or whose outcome is unknown
};
Served served(const RunIndex& index, Time from, Time to);

/// The operation of this id; null when it was thinned out.
const Operation* find_operation(const Recorder& recorder, OpId id);

/// Changes whenever the records change: the run has grown, or it is another future.
std::uint64_t run_stamp(const Timeline& timeline);

/// Whether the scrubber marks this kind: what somebody did to the system, and what broke.
bool is_mark(RecordKind kind);

}  // namespace netsplit

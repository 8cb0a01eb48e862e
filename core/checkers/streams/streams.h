#pragma once
#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/checkers/linearizability/linear_search.h"
#include "core/checkers/streams/stream_history.h"

// Did logs keep what was sent to them, once and in order? The anomalies and their names are those of Jepsen's workload for
// Kafka (jepsen.tests.kafka), which Maelstrom uses too. Offsets give the order, so nothing is searched: the cost is a few
// passes over the steps and one sort of the records. Offsets are only compared, so their size and gaps cost nothing.
namespace netsplit::checkers::streams {

/// What can befall a record.
enum class Harm : std::uint8_t {
  lost,
  duplicated,
  out_of_order,
  read_aborted,
  read_then_gone,
  skipped,
  shared_offset,
  never_sent,
  stuck,  ///< a stuck last stable offset, which from outside can only be suspected
};
inline constexpr std::size_t kHarms = 9;
std::string_view name_of(Harm harm);

/// How it shows in a history. Beside each stand the steps of its witness.
enum class Anomaly : std::uint8_t {
  lost_write,             ///< the send; a poll at or beyond its offset
  duplicate,              ///< the record at one offset; at another
  nonmonotonic_send,      ///< a send; the next one; polls that give the offsets which these lack
  int_nonmonotonic_send,  ///< the same within one operation
  nonmonotonic_poll,      ///< a polled record; the next one
  int_nonmonotonic_poll,  ///< the same within one operation
  aborted_read,           ///< the send; the poll
  precommitted_read,      ///< the send; the poll
  read_cycle,             ///< polls, each followed by the send of its record in the operation of the next poll
  replaced,               ///< a poll; another record at its offset, later
  poll_skip,              ///< a polled record; the next one; the first record between them
  int_poll_skip,          ///< the same within one operation
  inconsistent_offsets,   ///< a record; another at its offset
  unsent_read,            ///< the poll; the send, if one came later
  unseen,                 ///< the send; a poll beyond it, if any. No violation: the record may yet be there.
};
inline constexpr std::size_t kAnomalies = 15;
/// Jepsen's, where it has one.
std::string_view name_of(Anomaly anomaly);
Harm harm_of(Anomaly anomaly);

using Witness = std::vector<std::uint32_t>;

/// All cases of one anomaly.
struct Cases {
  static constexpr std::size_t kMostWitnesses = 3;
  std::size_t count = 0;
  std::vector<Witness> witnesses;  ///< of the first few
};

struct StreamVerdict {
  std::array<Cases, kAnomalies> cases;
  std::size_t acknowledged = 0;  ///< records
  std::size_t polled = 0;        ///< records, each counted once
  std::size_t excused = 0;       ///< polls that skipped or went back where a consumer may

  const Cases& of(Anomaly anomaly) const { return cases[static_cast<std::size_t>(anomaly)]; }
  /// Holds: the history shows no such harm.
  Answer answer(Harm harm) const;
  Answer answer() const;

  /// Counts a case, and keeps its witness if it is among the first.
  void add(Anomaly anomaly, Witness witness);
};

StreamVerdict check_streams(const StreamHistory& history);

/// "sent 3 to key x at offset 7". REQUIRES: the step is a send, or polled.
std::string tell(std::uint32_t step, const StreamHistory& history);
/// Why these steps are that anomaly, in a sentence or two.
std::string tell(Anomaly anomaly, const Witness& witness, const StreamHistory& history);

}  // namespace netsplit::checkers::streams

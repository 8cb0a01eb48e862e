#pragma once
#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/checkers/history/history.h"
#include "core/checkers/linearizability/linearizability.h"

// Histories of transactions over lists that are appended to and registers that are written.
namespace netsplit::checkers {

/// One step of a transaction.
struct TransactionStep {
  enum class Kind : std::uint8_t { read_list, append, read, write };
  Kind kind = Kind::read_list;
  Atom key = kNothing;
  Atom value = kNothing;   ///< appended, written; of a read what was seen
  std::vector<Atom> list;  ///< of a list read, what was seen
  bool seen = true;        ///< false: a read whose answer is not known
  /// A read that stands for a row which a scan did not find. Repeatable read asks nothing of it; check_transactions does not know that.
  bool absent_row = false;
};

struct Transaction {
  enum class End : std::uint8_t { committed, aborted, unknown };
  /// Nobody knows which process it belongs to: it stands in no process's order.
  static constexpr std::uint32_t kNoProcess = 0xffffffff;
  std::uint32_t process = 0;  ///< of TransactionHistory::processes, or kNoProcess
  End end = End::unknown;
  Moment invoked = 0;
  Moment answered = kNever;
  std::uint64_t origin = 0;  ///< the operation's number in a run, the line in a file
  std::vector<TransactionStep> steps;
};

struct TransactionHistory {
  Atoms atoms;
  std::vector<std::string> processes;
  std::vector<Transaction> transactions;  ///< in order of invocation
  bool timed = true;                      ///< false: it is not known when they were under way
  std::map<Atom, Atom> initial;           ///< by key: what a register held before all of them, unless that is nothing
};

/// Why one transaction must come before another.
struct Dependency {
  enum class Kind : std::uint8_t {
    ww,        ///< the other wrote the next version
    wr,        ///< the other read what this one wrote
    rw,        ///< the other wrote the version after the one that this read
    process,   ///< the same process, one after the other
    realtime,  ///< answered before the other was asked
  };
  std::uint32_t from = 0;
  std::uint32_t to = 0;
  Kind kind = Kind::ww;
  Atom key = kNothing;
  Atom value = kNothing;  ///< ww, rw: what the other wrote; wr: what it read
};

/// "ww"
std::string_view name_of(Dependency::Kind kind);
/// "append 1 to x, read y: [1 2]"
std::string tell(const Transaction& transaction, const Atoms& atoms);
/// "T2 read 1 of x, which T1 wrote"
std::string tell(const Dependency& dependency, const Atoms& atoms);
/// "T3": transactions are named by their place in the history, from 1 on.
std::string name_of_transaction(std::uint32_t transaction);

/// What Adya ("Weak Consistency", 1999) calls phenomena, by what they show, and what shows without a cycle (Elle, section 4).
enum class Anomaly : std::uint8_t {
  g0,                   ///< dirty write: a cycle of writes
  g1a,                  ///< aborted read
  g1b,                  ///< intermediate read
  g1c,                  ///< a cycle of writes and reads of them
  internal,             ///< a transaction does not see its own steps
  garbage_read,         ///< nobody wrote what was read
  duplicate_write,      ///< an element is twice in a list
  non_repeatable_read,  ///< a transaction reads a key twice and finds something else (P2)
  incompatible_order,   ///< two reads of a list, neither a prefix of the other
  lost_update,          ///< two read the same version and both write the next
  g_single,             ///< a cycle with one anti-dependency: read skew
  long_fork,            ///< a cycle whose anti-dependencies are never next to each other
  write_skew,           ///< a cycle of anti-dependencies next to each other
  no_order,             ///< each order in which the writes can have been leads to one of these
};
inline constexpr int kAnomalies = 14;
std::string_view name_of(Anomaly anomaly);

/// In ascending strength; snapshot isolation and repeatable read do not compare in general. Of histories without predicates,
/// as these are, repeatable read asks as much as serializability (Adya 1999, section 3.3).
enum class Isolation : std::uint8_t {
  read_uncommitted,
  read_committed,
  repeatable_read,
  snapshot_isolation,
  serializable
};
inline constexpr int kIsolations = 5;
std::string_view name_of(Isolation level);

/// What the order of transactions must keep to besides: nothing, the order in which each process ran its own (what is called
/// strong session), or the order of real time (strong, or strict).
enum class Keeps : std::uint8_t { nothing, processes, time };
inline constexpr int kKeeps = 3;

struct AnomalyFound {
  Anomaly anomaly = Anomaly::g0;
  /// The cycle needs these, too: the level is broken only in its strong session or its strict form.
  bool by_process = false;
  bool by_realtime = false;
  std::vector<std::uint32_t> transactions;      ///< of a cycle in its order; else those concerned
  std::vector<Dependency> cycle;                ///< each from one transaction to the next
  std::string why;                              ///< one sentence with the facts
  Isolation weakest = Isolation::serializable;  ///< of no_order: the weakest level that has none
  bool breaks(Isolation level, Keeps keeps) const;
};

struct LevelAnswer {
  Answer answer = Answer::unknown;
  std::string open;  ///< unknown: what it depends on
};

struct TransactionVerdict {
  std::vector<AnomalyFound> anomalies;  ///< one of each kind, with the shortest cycle found
  /// By isolation level and what it keeps to. `holds` only where an order of all versions was found that the level allows.
  std::array<std::array<LevelAnswer, kKeeps>, kIsolations> levels;
  std::size_t dependencies = 0;

  const LevelAnswer& of(Isolation level, Keeps keeps) const {
    return levels[static_cast<std::size_t>(level)][static_cast<std::size_t>(keeps)];
  }
  /// `strict`: also in the order of real time.
  bool holds(Isolation level, bool strict) const {
    return of(level, strict ? Keeps::time : Keeps::nothing).answer == Answer::holds;
  }
};

/// Infers which transaction must come before which, looks for cycles (Kingsbury and Alvaro, "Elle", VLDB 2020), and where
/// that leaves the order of versions open, searches for one (version_search.h). Takes time in proportion to the history's
/// length where lists say it all; the budget is for each search.
TransactionVerdict check_transactions(const TransactionHistory& history, Budget budget = {});

}  // namespace netsplit::checkers

#pragma once
#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/contracts/facts/log.h"
#include "web/model/diagram/replay.h"
#include "web/model/diagram/track.h"

namespace netsplit::diagram {

/// When each entry came into each copy of each log, and what became of it.
class LogHistory {
 public:
  using Kind = facts::LogCopy::Kind;

  struct Cell {
    enum class Flaw : std::uint8_t { none, repeated, late };
    facts::LogEntry entry;
    Time added{};
    bool was_sent = false;  ///< It came from another copy, and was not written here first.
    Time durable = kForever;
    Time committed = kForever;  ///< When any copy first knew this entry to be committed.
    Time removed = kForever;    ///< Truncated, overwritten or lost in a crash. Compaction does not count.
    Flaw flaw = Flaw::none;
    Track<facts::Handling> handling = {};  ///< Only in a log of jobs.

    bool is_there(Time now) const { return added <= now && now < removed; }
    bool is(const facts::LogEntry& other) const {
      return entry.position == other.position && entry.version == other.version;
    }
  };
  /// The part that a node plays in a log.
  struct Part {
    bool leads = false;
    NodeId source = kNobody;
    std::string_view status = {};
    Tone tone = Tone::plain;
    std::uint64_t term = 0;
    bool operator==(const Part&) const = default;
  };
  struct Copy {
    NodeId node = kNobody;
    Time since{};
    bool is_sender = false;
    std::uint64_t origin = 0;     ///< The first position that the node has reported.
    std::uint64_t settled = 0;    ///< How far it has committed as a leader.
    std::deque<Cell> cells = {};  ///< In the order in which they were added.
    Track<double> end = {};
    Track<double> applied = {};
    Track<Part> part = {};
    Track<double> snapshot = {};

    struct Cells {
      std::deque<Cell>::const_iterator first;
      std::deque<Cell>::const_iterator last;
      auto begin() const { return first; }
      auto end() const { return last; }
    };
    /// The last cells that had been added at that moment: more than a diagram has columns for.
    Cells recent(Time now) const;
    /// The newest of them that is there and fits, or null.
    template <class Fits>
    const Cell* find(Time now, const Fits& fits) const {
      const Cells some = recent(now);
      for (auto cell = std::make_reverse_iterator(some.last); cell.base() != some.first; ++cell)
        if (cell->is_there(now) && fits(*cell)) return &*cell;
      return nullptr;
    }
  };
  /// An entry that was committed or promised, and that the leader does not have.
  struct Loss {
    facts::LogEntry entry;
    Time at{};
    NodeId leader = kNobody;
    bool was_there = false;      ///< That leader had it once.
    bool was_in_memory = false;  ///< But never on its disk.
    Time until = kForever;       ///< When a leader had it again.
  };
  struct Log {
    std::string name;
    std::string alias;
    Kind kind = Kind::replica;
    std::string_view commit_word;
    std::vector<Copy> copies = {};
    Track<double> committed = {};  ///< The position before which all is committed. Empty for a log without commits.
    Track<double> end = {};        ///< Of the longest copy.
    Track<double> needed = {};
    std::vector<Loss> losses = {};
    std::map<std::uint64_t, facts::LogEntry> confirmed = {};  ///< The last committed or promised entries, by position.
    NodeId leader = kNobody;                                  ///< The one with the highest term so far.
    std::uint64_t term = 0;

    /// Of the copies that believe to lead, the one with the highest term. Null if there is none.
    const Copy* leading(Time now) const;
    bool is_called(std::string_view word) const { return word == name || (!alias.empty() && word == alias); }
  };

  void observe(const Step& step);
  /// In place of `observe`: adds a copy without a past to the only log.
  void add_still(NodeId node, const facts::LogCopy& told);
  /// In the order of their first appearance.
  const std::deque<Log>& logs() const { return logs_; }

 private:
  Log& log_of(NodeId node, const facts::LogCopy& told);
  void add_cell(Log& log, Copy& copy, const facts::LogEntry& entry, Time now);
  bool update_cells(Log& log, Copy& copy, const facts::LogCopy& told, Time now);
  void update_copy(Log& log, NodeId node, facts::LogCopy& told, Time now);

  std::deque<Log> logs_;
};

}  // namespace netsplit::diagram

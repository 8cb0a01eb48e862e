#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/describer.h"
#include "core/base/ids.h"

namespace netsplit::facts {

/// How far the work on an entry has come, in a log of jobs.
struct Handling {
  enum class Stage : std::uint8_t { ready, blocked, taken, done, set_aside };
  Stage stage = Stage::ready;
  std::uint32_t tries = 0;
  NodeId holder = kNobody;
  bool operator==(const Handling&) const = default;
};

struct LogEntry {
  std::uint64_t position = 0;
  /// Two entries at one position are the same entry if their versions are equal. Raft: the term.
  std::uint64_t version = 0;
  std::string text;
  std::string short_text;  ///< For a narrow cell; may be empty.
  std::string group;       ///< What its hue stands for: "term 2", or a key. May be empty.
  std::uint64_t hue = 0;   ///< The same for all entries of the group, and counted from 0.
  bool durable = true;
  bool promised = false;  ///< Somebody relies on it, even before it is committed.
  std::uint64_t id = 0;   ///< A queue::MessageId that names it in other logs too; 0 if there is none.
  Handling handling = {};
  std::string short_group = {};  ///< The number of its group, which stands in the cell: "2". May be empty.
  bool operator==(const LogEntry&) const = default;
};

/// A node's copy of a log.
struct LogCopy {
  static constexpr std::uint64_t kMostEntries = 64;
  /// From `table` on, the log belongs to this node alone.
  enum class Kind : std::uint8_t {
    replica,
    sender,  ///< Not a copy: what the node has sent to the copies, and how far that is committed.
    table,
    jobs,     ///< Its entries are handed out.
    effects,  ///< What was done for good. An id that comes twice, or late within its group, is a flaw.
  };

  std::string log;                ///< Its name; empty in a system with one log.
  std::vector<LogEntry> entries;  ///< The last ones, at most kMostEntries, in order.
  std::uint64_t end = 0;          ///< The position of the next entry.
  /// The node knows that all entries before this position are committed. Nothing for a log without commits.
  std::optional<std::uint64_t> committed = {};
  bool leads = false;
  std::uint64_t term = 0;  ///< Of two that lead, the one with the lower term has been replaced.
  Kind kind = Kind::replica;
  /// Reads see only the entries before this position. Nothing if they see all that is committed.
  std::optional<std::uint64_t> applied = {};
  NodeId source = kNobody;                     ///< Where its entries come from, if that is a standing arrangement.
  std::size_t needed = 0;                      ///< The copies that a commit needs, if that is not simply a majority.
  std::string_view commit_word = "committed";  ///< What the system calls it. A literal.
  std::string alias = {};                      ///< The log's name in messages, if they do not know the real one.
  std::string_view status = {};                ///< The node's part in this log, if it has several. A literal.
  Tone tone = Tone::plain;
  std::uint64_t snapshot = 0;  ///< The last position that its snapshot holds; 0 without one.
};

/// How far a node has read a log. Reading deletes nothing.
struct LogReader {
  std::string log;
  std::string group;       ///< Empty: it reads on its own.
  std::uint64_t next = 0;  ///< The first position that it has not read.
};

/// What the coordinator of a group of readers has decided about one log.
struct LogAssignment {
  std::string log;
  std::string group;
  NodeId member = kNobody;
  std::optional<std::uint64_t> saved = {};  ///< Where the next member would begin.
  bool rebalances = false;
  bool operator==(const LogAssignment&) const = default;
};

/// An entry that a message carries. One with an id needs neither its log nor its position.
struct LogTransfer {
  std::string log;
  LogEntry entry;
};

/// A message that asks its receiver to write or to read.
struct LogRequest {
  std::string log;
  bool writes = false;
};

}  // namespace netsplit::facts

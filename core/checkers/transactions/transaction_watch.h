#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/checkers/transactions/transactions.h"
#include "core/contracts/database.h"
#include "core/sim/world.h"

namespace netsplit::checkers {

/// Gathers what the clients of a database see, and makes a history of it. Transactions have the same numbers here and there.
///
/// Two writes are never the same value, whatever their numbers. A transaction that has no Trace, because it is under way or its
/// client crashed, has an unknown end, and has written what others have read of it. As in Jepsen, only the reads of those that are
/// known to be committed count.
class TransactionWatch {
 public:
  /// Both ignore what is no database::Transaction.
  void invoked(OpId op, RecordId id, NodeId client, const Value& operation);
  void completed(OpId op, RecordId id, Outcome outcome, const Value& result);

  bool empty() const { return attempts_.empty(); }
  std::size_t size() const { return attempts_.size(); }
  /// How many have ended.
  std::size_t ended() const { return ended_; }
  /// How many are known to have committed.
  std::size_t commits() const { return commits_.size(); }
  /// Commits are counted from 0, in the order of their answers.
  RecordId answer_to_commit(std::size_t nth) const { return attempts_[commits_[nth]].answered; }
  /// How many of the first commits are serializable in about the order of their answers. If that is all of them, the run is
  /// serializable. If not, it may still be so in another order. Takes one pass over the steps.
  std::size_t serial_commits() const;
  /// How much there is to judge: steps, and the items that they read.
  std::size_t weight() const { return steps_.size() + items_.size(); }
  /// The weakest that any transaction was given.
  std::optional<database::Promise> promise() const { return promise_; }

  struct View {
    bool absent_rows =
        true;  ///< a scan reads as nothing each key of its range that anybody writes and that it did not return
    bool doubtful_lists =
        true;  ///< those that begin with an item of which nobody has told whether it was appended or written
    RecordId until = kNoRecord;  ///< the history as it was known at this record
  };
  struct Made {
    TransactionHistory history;  ///< origins are operations, moments are records; see `plain` for the texts of values
    std::size_t absent_rows = 0;
    bool has_doubtful_lists = false;
    std::string left_out;  ///< why it may hold although the run does not, if so
  };
  Made history(View view, std::span<const HostSpec> hosts) const;
  /// A text about a history, without the marks by which equal numbers differ.
  static std::string plain(std::string_view text);
  /// The same with marks that can be read: "90#4".
  static std::string distinct(std::string_view text);

  /// The number of the transaction that this operation is; FlatTable::kAbsent when it is none.
  std::uint32_t find(OpId op) const;
  /// "move 5 from a1 to a2"
  std::string_view purpose(std::uint32_t transaction) const;
  /// Whether its client has told of any promise.
  bool has_promise(std::uint32_t transaction) const;
  /// The answer to the first committed transaction that read this value; kNoRecord when none did.
  RecordId first_seen(Atom value) const;

  /// What `answer_now` found last, and how many had ended then.
  struct Memo {
    std::string_view claim;
    std::size_t ended = 0;
    Answer answer = Answer::holds;
  };
  mutable Memo memo;

 private:
  static constexpr std::uint32_t kNone = FlatTable::kAbsent;
  struct Attempt {
    OpId op = 0;
    std::uint32_t process = 0;
    RecordId invoked = 0;
    RecordId answered = kNoRecord;
    std::uint32_t first = 0, last = 0;  ///< of steps_
    std::uint32_t purpose = 0;          ///< where it begins in purposes_
    std::uint32_t told = 0;             ///< what it wrote after this step is known only from who read it
    Transaction::End end = Transaction::End::unknown;
  };
  struct Step {
    enum class Kind : std::uint8_t { read, scan, write, append };
    Kind kind;
    std::uint32_t key;   ///< of keys_; scan: its beginning
    std::uint32_t at;    ///< read: the first of items_; scan: its end, of keys_; else of versions_
    std::uint32_t size;  ///< read: items; scan: the reads that follow, one for each row
  };
  struct Key {
    Atom name = kNothing;
    Atom initial = kNothing;
    bool list = false;
    bool is_register = false;
    bool written = false;
    bool full = false;  ///< a list so long that appending does nothing
  };
  struct Version {
    database::Item item;
    Atom atom = kNothing;
    std::uint32_t key = 0;
    RecordId first_seen = kNoRecord;
    bool leads = false;  ///< it was read as the first item of its row
  };
  struct Process {
    NodeId client;
    std::uint32_t lane;
  };
  class Maker;
  class CommitOrder;

  std::uint32_t key_of(std::string_view name);
  std::uint32_t version_of(const database::Item& item, std::uint32_t key);
  void take_read(std::string_view name, const database::Content& content, std::int64_t initial, RecordId id);
  void take(const database::Trace::Step& step, std::uint32_t number, Attempt& attempt);

  Atoms atoms_;
  Atoms names_;  ///< numbers keys_, from 1 on
  std::vector<Key> keys_;
  FlatTable version_of_;           ///< by writer and step
  std::vector<Version> versions_;  ///< in the order of their atoms
  std::vector<Attempt> attempts_;
  std::vector<std::uint32_t> commits_;  ///< of attempts_, in the order of their answers
  std::vector<Step> steps_;
  std::vector<Atom> items_;
  std::string purposes_;
  std::map<std::pair<NodeId, std::uint32_t>, std::uint32_t> process_of_;
  std::vector<Process> processes_;
  std::vector<bool> promised_;  ///< by node
  std::optional<database::Promise> promise_;
  std::size_t ended_ = 0;
};

}  // namespace netsplit::checkers

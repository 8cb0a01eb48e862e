#pragma once
#include <cassert>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/sim/command.h"
#include "web/model/run/prepared_run.h"

namespace netsplit {

/// The reader's changes to a run, for undo and redo. A run is its scenario and its commands, so an entry holds these as
/// they were on the other side of the change.
class UndoStack {
 public:
  static constexpr std::size_t kMost = 200;  ///< older changes cannot be undone
  using Commands = std::vector<PlacedCommand>;
  using Origin = std::shared_ptr<const OpenedScenario>;
  struct Entry {
    Commands commands;  ///< they replace the current commands
    std::string what;
    Origin of;
  };

  /// Records the state before a change, and clears the redo stack.
  void remember(Commands before, std::string what, Origin of = {});
  /// Renames the last entry, for a change that continues. REQUIRES: there is an entry.
  void call_last(std::string what) {
    assert(!done_.empty());
    done_.back().what = std::move(what);
  }
  /// The entry that undoes the last change; nothing when there is none. `now` are the current commands.
  std::optional<Entry> undo(const Commands& now, Origin of = {}) { return pass(done_, undone_, now, std::move(of)); }
  /// The entry that redoes the last undone change.
  std::optional<Entry> redo(const Commands& now, Origin of = {}) { return pass(undone_, done_, now, std::move(of)); }

  /// Both with the next to be taken last.
  const std::vector<Entry>& done() const { return done_; }
  const std::vector<Entry>& undone() const { return undone_; }
  void restore(std::vector<Entry> done, std::vector<Entry> undone) {
    done_ = std::move(done);
    undone_ = std::move(undone);
  }

 private:
  static std::optional<Entry> pass(std::vector<Entry>& from, std::vector<Entry>& to, const Commands& now, Origin of);

  std::vector<Entry> done_;
  std::vector<Entry> undone_;
};

}  // namespace netsplit

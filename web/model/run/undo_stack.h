#pragma once
#include <cassert>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/sim/command.h"

namespace netsplit {

struct OpenedScenario;

/// What was done to a run by hand, one after the other, to be taken back and done again. A run is its scenario and its
/// commands, so a deed is those that there were on its other side.
class UndoStack {
 public:
  static constexpr std::size_t kMost = 200;  ///< older ones stay done
  using Commands = std::vector<PlacedCommand>;
  using Origin = std::shared_ptr<const OpenedScenario>;
  struct Entry {
    Commands commands;  ///< to be followed in place of those that there are
    std::string what;
    Origin of;
  };

  /// Something is about to be done; what was taken back is gone with it.
  void remember(Commands before, std::string what, Origin of = {});
  /// It goes on, and is called something else now. REQUIRES: something was done.
  void call_last(std::string what) {
    assert(!done_.empty());
    done_.back().what = std::move(what);
  }
  /// The last deed, which is taken back by following its commands; nothing when there is none. `now` are those that
  /// there are.
  std::optional<Entry> undo(const Commands& now, Origin of = {}) { return pass(done_, undone_, now, std::move(of)); }
  /// The same for the deed that was taken back last.
  std::optional<Entry> redo(const Commands& now, Origin of = {}) { return pass(undone_, done_, now, std::move(of)); }

 private:
  static std::optional<Entry> pass(std::vector<Entry>& from, std::vector<Entry>& to, const Commands& now, Origin of);

  std::vector<Entry> done_;
  std::vector<Entry> undone_;
};

}  // namespace netsplit
